import { instant } from '../../base/text/quantities.ts';
import { valueText } from '../../models/exact-json.ts';
import { equalJson } from '../../models/json.ts';
import type { Json, Model } from '../../models/model.ts';
import type { LateResponse } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { ofKey } from '../conditions/operations.ts';
import type { Moment } from '../property.ts';
import { boundsOfSum } from '../sums.ts';
import type { Late, LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty } from './property.ts';

/**
 * The minimum number of consecutive refused reads that counts as a violation. Fewer refusals may be caused by conflicts
 * between the reads themselves.
 */
const REFUSALS = 5;
const LONGEST_VALUE = 80;
const SHOWN_UPDATES = 6;

interface Call {
  readonly client: NodeId;
  readonly f: string;
  readonly key: string;
  readonly value: Json;
  readonly invokedUs: Microseconds;
  /** Null while the operation is in flight. */
  end: { readonly outcome: 'ok' | 'failed' | 'unknown'; readonly atUs: Microseconds } | null;
}

interface Read {
  readonly client: NodeId;
  readonly invokedUs: Microseconds;
  readonly endedUs: Microseconds;
  readonly server: NodeId;
  /** Undefined if the read was refused. */
  readonly value: Json | undefined;
}

/**
 * Checks the reads in the second half of a window, using only the clients' history. A key is checked only if all its
 * updates ended in the first half.
 */
class ReadsConverge implements LivenessMonitor {
  private readonly world: World;
  private readonly model: Model;
  private readonly open = new Map<number, Call>();
  private readonly keys = new Map<string, { readonly updates: Call[]; readonly reads: Read[] }>();
  /** The time at which the first read was invoked after the most recent response to a read. */
  private waitingSinceUs: Microseconds | null = null;
  /** The sender of the message that is being delivered. */
  private server = 0 as NodeId;
  /** The server that most recently received a request from each client. */
  private readonly latestAsked = new Map<NodeId, NodeId>();
  /** For each server, the time of the latest request that it received, and of the latest response. */
  private readonly askedUs = new Map<NodeId, Microseconds>();
  private readonly respondedUs = new Map<NodeId, Microseconds>();

  constructor(world: World, model: Model) {
    this.world = world;
    this.model = model;
  }

  onDeliver(from: NodeId, to: NodeId): void {
    this.server = from;
    const { clients } = this.world;
    if (clients.includes(from)) {
      this.latestAsked.set(from, to);
      this.askedUs.set(to, this.world.now());
    } else if (clients.includes(to)) {
      // Credit the response to both its sender and the server that the client last asked, because one server may
      // respond on behalf of another.
      for (const server of [from, this.latestAsked.get(to) ?? from]) this.respondedUs.set(server, this.world.now());
    }
  }

  onInvoke(client: NodeId, { process, f, key, value }: Observations['invoke']): void {
    const call = { client, f, key, value: value as Json, invokedUs: this.world.now(), end: null };
    this.open.set(process, call);
    if (!this.keys.has(key)) this.keys.set(key, { updates: [], reads: [] });
    if (this.isRead(call)) this.waitingSinceUs ??= call.invokedUs;
    else this.keys.get(key)!.updates.push(call);
  }

  onOk(_client: NodeId, { process, value }: Observations['ok']): void {
    const call = this.close(process, 'ok');
    if (!this.isRead(call)) return;
    this.waitingSinceUs = null;
    this.addRead(call, (value ?? null) as Json);
  }

  onFail(_client: NodeId, { process, refused }: Observations['fail']): void {
    const call = this.close(process, 'failed');
    if (refused && this.isRead(call)) this.waitingSinceUs = null;
    // Record a refused read only if the model would accept it in the initial state. Some models refuse reads
    // themselves, for example a read of a key that does not exist.
    if (refused && this.isRead(call) && this.model.apply(this.model.initial, call).ok) this.addRead(call, undefined);
  }

  onInfo(_client: NodeId, { process, rejected }: Observations['info']): void {
    this.close(process, rejected ? 'failed' : 'unknown');
  }

  onLate(_client: NodeId, { process, outcome }: LateResponse): void {
    this.close(process, outcome === 'ok' ? 'ok' : 'failed');
  }

  begin(): void {}

  end({ fromUs, toUs }: Window): WindowOutcome {
    const middleUs = (fromUs + toUs) / 2;
    if (this.waitingSinceUs !== null && this.waitingSinceUs <= middleUs)
      return late([], `no read has had a response since ${instant(this.waitingSinceUs)}.`);
    let settledUs: Microseconds | null = null;
    for (const [key, { updates, reads }] of this.keys) {
      const late = reads.filter(({ invokedUs }) => invokedUs >= middleUs);
      if (updates.some(({ end }) => end === null || end.atUs > middleUs)) continue;
      const values = late.filter(({ value }) => value !== undefined);
      const problem = this.refusal(key, late) ?? this.alternation(key, values) ?? this.lostUpdate(values, updates);
      if (problem !== null) return problem;
      const last = values.at(-1);
      if (last === undefined) continue;
      const differing = reads.findLastIndex(({ value }) => value !== undefined && !equalJson(value, last.value!));
      settledUs = Math.max(settledUs ?? fromUs, reads[differing + 1]?.endedUs ?? toUs);
    }
    // The property cannot pass if a running server received a request and never responded, because the reads show
    // nothing about that server's state.
    const isSilent = ([server, askedUs]: readonly [NodeId, Microseconds]) =>
      askedUs >= fromUs && this.world.isUp(server) && (this.respondedUs.get(server) ?? -1) < fromUs;
    if (settledUs === null || [...this.askedUs].some(isSilent)) return { kind: 'idle' };
    return { kind: 'met', tookUs: settledUs - fromUs };
  }

  private refusal(key: string, reads: readonly Read[]): Late | null {
    if (reads.length < REFUSALS || reads.some(({ value }) => value !== undefined)) return null;
    const since = instant(reads[0]!.invokedUs);
    return late(
      reads,
      `all ${reads.length} reads${ofKey(key)} since ${since} were refused, although no client writes.`,
    );
  }

  /**
   * Returns a violation if successive reads of a key return to an earlier value. A change to a new value is legal,
   * because an update with an unknown outcome may take effect at any time.
   */
  private alternation(key: string, reads: readonly Read[]): Late | null {
    const changes: Read[] = [];
    for (const read of reads) {
      const previous = changes.at(-1);
      if (previous !== undefined && (read.invokedUs < previous.endedUs || equalJson(previous.value!, read.value!)))
        continue;
      if (previous !== undefined && changes.some(({ value }) => equalJson(value!, read.value!))) {
        const both = `${this.describe(previous)}, and ${this.describe(read)}`;
        const message = `reads${ofKey(key)} still disagree after the last write: ${both}.`;
        return { ...late([previous, read], message), evidence: [previous, read].map(responseTo) };
      }
      changes.push(read);
    }
    return null;
  }

  private lostUpdate(reads: readonly Read[], updates: readonly Call[]): Late | null {
    const last = reads.at(-1);
    if (this.model.name !== 'counter' || typeof last?.value !== 'number') return null;
    const [least, most] = boundsOfSum(
      updates
        .filter(({ end }) => end!.outcome !== 'failed')
        .map(({ value, end }) => ({ step: Number(value ?? 1), isDone: end!.outcome === 'ok' })),
    );
    if (last.value >= least && last.value <= most) return null;
    const sum = least === most ? least : `between ${least} and ${most}`;
    const acknowledged = updates.flatMap(({ client, end }) =>
      end!.outcome === 'ok' ? [{ node: client, atUs: end!.atUs }] : [],
    );
    const evidence = [...acknowledged.slice(-SHOWN_UPDATES), responseTo(last)];
    return { ...late([last], `${this.describe(last)}, but the increments add up to ${sum}.`), evidence };
  }

  private describe({ server, value, endedUs }: Read): string {
    const text = valueText(value);
    const shown = text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}…` : text;
    return `${this.world.nameOf(server)} returned ${shown} at ${instant(endedUs)}`;
  }

  private isRead({ f }: Call): boolean {
    return this.model.operations[f]?.readOnly === true;
  }

  private close(process: number, outcome: NonNullable<Call['end']>['outcome']): Call {
    const call = this.open.get(process)!;
    if (outcome !== 'unknown') this.open.delete(process);
    call.end = { outcome, atUs: this.world.now() };
    return call;
  }

  private addRead({ client, key, invokedUs }: Call, value: Json | undefined): void {
    this.keys.get(key)!.reads.push({ client, invokedUs, endedUs: this.world.now(), server: this.server, value });
  }
}

function responseTo({ client, endedUs }: Read): Moment {
  return { node: client, atUs: endedUs };
}

function late(reads: readonly Read[], message: string): Late {
  return { kind: 'late', nodes: [...new Set(reads.map(({ server }) => server))], message };
}

export const readsConverge: LivenessProperty = {
  name: 'reads-converge',
  about:
    'once clients have stopped writing, reads in the second half of the window succeed and agree, and a counter includes every acknowledged increment',
  source: 'Vogels, "Eventually Consistent", 2009',
  needsClients: true,
  awaitsNoMessage: true,
  whyIdle:
    "a server that is up never responded, or no key was read after its last write had ended (this needs 'clients.finalReads: true')",
  create: ({ world, model }) => new ReadsConverge(world, model!),
};
