import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { canonicalText } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { TakenUpdate } from '../update-log.ts';

/** The maximum number of values whose timestamps are remembered. The oldest values are evicted first. */
const REMEMBERED = 1000;

/**
 * Compares the timestamp of each write with those of the values that its client has read or written under the same key.
 */
class WritesFollowReads implements Pick<Listener, 'onInvoke' | 'onOk'>, Hears<'takes:update', TakenUpdate> {
  private readonly context: PropertyContext;
  /** The pending operation of each session. */
  private readonly open = new Map<number, Observations['invoke']>();
  /** The highest timestamp that each session has observed for each key. */
  private readonly known = new Map<string, number>();
  /**
   * The earliest timestamp with which each value was written to each key. If several nodes accepted a write, the client
   * may have seen only the earliest copy.
   */
  private readonly times = new Map<string, number>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onInvoke(_client: NodeId, operation: Observations['invoke']): void {
    this.open.set(operation.process, operation);
  }

  onTakesUpdate(node: NodeId, { session, sequence, operation, time }: TakenUpdate): void {
    if (this.context.model?.name !== 'register') return;
    const { key } = operation;
    const name = nameOf(key, operation.value);
    if (this.times.size === REMEMBERED) this.times.delete(this.times.keys().next().value!);
    this.times.set(name, Math.min(time, this.times.get(name) ?? time));
    const known = this.known.get(`${session} ${key}`);
    // Check only the session's pending operation, because an operation that the client abandoned may be applied late
    // with its old timestamp.
    if (known === undefined || time > known || this.open.get(session)?.sequence !== sequence) return;
    const { world } = this.context;
    const now = { node, atUs: world.now() };
    this.context.violate(
      [node],
      `${world.nameOf(node)} assigned timestamp ${time} to a write of ${key}, but the client had already seen timestamp ${known}. The new write is therefore treated as older.`,
      now.atUs,
      () => [now],
    );
  }

  /** A late response needs no check, because its session has ended and writes nothing more. */
  onOk(_client: NodeId, { process, value }: Observations['ok']): void {
    const { f, key, value: asked } = this.open.get(process)!;
    // Stop checking the completed operation, because a node that received an earlier attempt may still apply it again.
    this.open.delete(process);
    const time = this.times.get(nameOf(key, f === 'read' ? value : asked));
    if (time === undefined) return;
    const name = `${process} ${key}`;
    this.known.set(name, Math.max(time, this.known.get(name) ?? time));
  }
}

function nameOf(key: string, value: unknown): string {
  return `${key} ${canonicalText((value ?? null) as Json)}`;
}

export const writesFollowReads: PropertyDefinition = {
  name: 'writes-follow-reads',
  about:
    'A write to a register gets a higher timestamp than any value that its client has read or written in that register.',
  source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994',
  create: (context) => new WritesFollowReads(context),
};
