import { entryOf } from '../../collections/maps.js';
import type { PicturedEvent } from './picture.js';

const WRITES: ReadonlySet<string> = new Set(['cell', 'map', 'append', 'truncate', 'compact']);
const NONE = { durable: [], lost: [] } as const;

/** Reads the events of a trace and reports when each disk write becomes durable or is lost in a crash. */
export class DurableWrites {
  private readonly pending = new Map<string | null, PicturedEvent[]>();

  /** The writes of all nodes that are not durable yet. */
  get unsynced(): readonly PicturedEvent[] {
    return [...this.pending.values()].flat();
  }

  /** Returns the earlier writes that become durable or are lost because of this event. */
  onEvent(event: PicturedEvent): Readonly<Record<'durable' | 'lost', readonly PicturedEvent[]>> {
    const { kind, node } = event;
    if (kind !== 'durable' && kind !== 'crash' && !WRITES.has(kind)) return NONE;
    const pending = entryOf(this.pending, node, () => []);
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
