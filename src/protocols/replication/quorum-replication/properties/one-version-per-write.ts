import type { Moment, PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Claim, Store } from '../messages.ts';
import type { QuorumOptions } from '../options.ts';
import type { Entry } from '../versions.ts';

/** A two-way mapping between the version numbers and sequence numbers of one session's writes to one key. */
interface Writes {
  readonly sequences: Map<number, number>;
  readonly numbers: Map<number, number>;
}

/**
 * Checks that a write's version is chosen only by the coordinator that was granted that right, and that writes and
 * versions correspond one to one.
 */
class OneVersionPerWrite implements Listener {
  private readonly context: PropertyContext;
  private readonly writes = new Map<string | number, Map<number, Writes>>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Store') return;
    const { key, operation, entry } = message as Store;
    const { session, sequence, number } = entry;
    if (this.writesOf(key, session).numbers.get(sequence) === number) return;
    this.note(from, key, entry);
    const { world, options } = this.context;
    const needed = majorityOf(Math.min((options as QuorumOptions).replicas, world.servers.length));
    const leaving = world.servers.filter((node) => {
      const claim = world.diskOf(node).map<Claim, number>('claims').get(session);
      // If the session has started a later write, the replica has overwritten its claim record, so assume that the
      // replica granted the claim to this coordinator.
      if (claim === undefined || claim.sequence !== sequence) return (claim?.sequence ?? 0) > sequence;
      return claim.coordinator === from && claim.operation === operation;
    });
    if (leaving.length >= needed) return;
    this.report(
      from,
      `${world.nameOf(from)} chose version ${number} of ${key} for ${commandName({ session, sequence })}, ` +
        `but only ${leaving.length} of the required ${needed} replicas had granted it the right to choose.`,
    );
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    if (name === 'registers' && value !== undefined) this.note(node, key, value as Entry);
  }

  private note(node: NodeId, key: string | number, { number, session, sequence }: Entry): void {
    const { sequences, numbers } = this.writesOf(key, session);
    const write = commandName({ session, sequence });
    const known = numbers.get(sequence) ?? number;
    const earlier = sequences.get(number) ?? sequence;
    numbers.set(sequence, known);
    sequences.set(number, earlier);
    const { world } = this.context;
    if (known !== number) {
      this.report(
        node,
        `${write} wrote version ${known} of ${key}, ` +
          `but ${world.nameOf(node)} stored the same write as version ${number}.`,
      );
    }
    if (earlier !== sequence) {
      const other = commandName({ session, sequence: earlier });
      this.report(node, `${write} and ${other} both wrote version ${number} of ${key}.`);
    }
  }

  private writesOf(key: string | number, session: number): Writes {
    const sessions = this.writes.getOrInsertComputed(key, () => new Map<number, Writes>());
    return sessions.getOrInsertComputed(session, () => ({ sequences: new Map(), numbers: new Map() }));
  }

  private report(node: NodeId, message: string): void {
    const now: Moment = { node, atUs: this.context.world.now() };
    this.context.violate([node], message, now.atUs, () => [now]);
  }
}

export const oneVersionPerWrite: PropertyDefinition = {
  name: 'one-version-per-write',
  about:
    'Each write has exactly one version, regardless of how often it is retried. A coordinator may choose that version only if a majority of the replicas has granted it the right to do so.',
  source: 'Lynch & Shvartsman, "Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts", 1997',
  create: (context) => new OneVersionPerWrite(context),
};
