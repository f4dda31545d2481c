/** A row of a trace. */
interface TracedEvent {
  readonly timeUs: number;
  readonly kind: string;
  readonly node: string | null;
  readonly [field: string]: unknown;
}

/** The kinds of trace rows that record a disk write. */
export const DISK_WRITES: ReadonlySet<string> = new Set(['cell', 'map', 'append', 'truncate', 'compact']);
const NONE = { durable: [], lost: [] } as const;

/** Reads the events of a trace and reports when each disk write becomes durable or is lost in a crash. */
export class DurableWrites {
  private readonly pending = new Map<string | null, TracedEvent[]>();

  /** The writes of all nodes that are not durable yet. */
  get unsynced(): readonly TracedEvent[] {
    return [...this.pending.values()].flat();
  }

  unsyncedOf(node: string): readonly TracedEvent[] {
    return this.pending.get(node) ?? [];
  }

  /** Stops following some of a node's unsynced writes. */
  forget(node: string, matches: (write: TracedEvent) => boolean): void {
    const others = this.unsyncedOf(node).filter((write) => !matches(write));
    this.pending.set(node, others);
  }

  /** Returns the earlier writes that become durable or are lost because of this event. */
  onEvent(event: TracedEvent): Readonly<Record<'durable' | 'lost', readonly TracedEvent[]>> {
    const { kind, node } = event;
    if (kind !== 'durable' && kind !== 'crash' && !DISK_WRITES.has(kind)) return NONE;
    const pending = this.pending.getOrInsert(node, []);
    if (kind === 'durable') return { durable: pending.splice(0, Number(event.writes)), lost: [] };
    if (kind === 'crash') {
      // A torn crash keeps a prefix of the unsynced writes.
      const durable = pending.splice(0, Math.max(0, pending.length - Number(event.lostWrites)));
      return { durable, lost: pending.splice(0) };
    }
    pending.push(event);
    return NONE;
  }
}
