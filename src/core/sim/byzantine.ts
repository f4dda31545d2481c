import type { Core } from './core.ts';
import type { Liar } from './lie.ts';
import type { Message, Microseconds, NodeId } from './message.ts';
import type { Machine } from './process/machine.ts';
import { type RandomStream, randomStream } from './random/random.ts';
import type { Signatures } from './signatures.ts';

/** The Byzantine behavior that every protocol supports: the node receives messages but sends none. */
export const SILENT = 'silent';

/**
 * The state of a Byzantine node. `names` lists its active behaviors, with one entry per fault that enabled a behavior.
 */
interface Lying {
  readonly liar: Liar;
  readonly names: string[];
  sinceUs: Microseconds;
}

/** Injects Byzantine faults by rewriting outgoing messages. The sending node is unaware of the change. */
export class Lies {
  private readonly core: Core;
  private readonly seed: string;
  private readonly servers: readonly NodeId[];
  private readonly signatures: Signatures;
  private readonly lying = new Map<NodeId, Lying>();

  constructor(core: Core, seed: string, servers: readonly NodeId[], signatures: Signatures) {
    this.core = core;
    this.seed = seed;
    this.servers = servers;
    this.signatures = signatures;
  }

  begin(node: NodeId, names: readonly string[]): void {
    const machine = this.core.machines[node]!;
    if (names.some((name) => name !== SILENT)) machine.hasLied = true;
    const known = this.lying.get(node) ?? { liar: this.liarOf(machine), names: [], sinceUs: 0 };
    if (known.names.length === 0) known.sinceUs = this.core.time;
    known.names.push(...names);
    this.lying.set(node, known);
    this.core.setByzantine(true);
  }

  end(node: NodeId, names: readonly string[]): void {
    const active = this.lying.get(node)!.names;
    for (const name of names) active.splice(active.indexOf(name), 1);
    this.core.setByzantine([...this.lying.values()].some((lying) => lying.names.length > 0));
  }

  /** Returns the time at which the node became Byzantine, or null if it is not Byzantine now. */
  lyingSince(node: NodeId): Microseconds | null {
    const lying = this.lying.get(node);
    return lying === undefined || lying.names.length === 0 ? null : lying.sinceUs;
  }

  private liarOf({ id, name }: Machine): Liar {
    const random: RandomStream = randomStream(this.seed, `lies of ${name}`);
    const peers = this.servers.filter((node) => node !== id);
    return { id, peers, random, sign: (content) => this.signatures.sign(id, content) };
  }

  /** Applies the sender's Byzantine behaviors, if any, and returns the message that is actually sent. */
  rewrite(from: NodeId, to: NodeId, message: Message): Message | null {
    const lying = this.lying.get(from);
    if (lying === undefined || from === to) return message;
    let sent: Message | null = message;
    for (const name of lying.names) {
      if (sent !== null)
        sent = name === SILENT ? null : this.core.machines[from]!.plan.lies![name]!(sent, to, lying.liar);
    }
    if (sent !== message) this.core.tookEffect('lie-told', sent === null ? undefined : message);
    return sent;
  }
}
