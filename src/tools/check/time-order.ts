import type { Instant } from '../../core/histories/parsed-event.ts';
import { ColumnHistory } from './readers/column-history.ts';
import type { HistoryFile } from './readers/normalise/normaliser.ts';
import { compareInstants } from './readers/normalise/times.ts';

/**
 * Sorts the events by their times. Each process keeps its own order, and so does a tie.
 *
 * @param finalReads the positions of some events, which are returned for the new order
 */
export function sortedByTime(byLines: ColumnHistory, { clock }: HistoryFile, finalReads?: ReadonlySet<number>) {
  const latest = new Map<number, Instant>();
  const times = Array.from({ length: byLines.length }, (_, event) => {
    const { process } = byLines.at(event)!;
    const [own, previous] = [clock.timeOf(event), latest.get(process)];
    latest.set(process, previous !== undefined && compareInstants(own, previous) < 0 ? previous : own);
    return latest.get(process)!;
  });
  const order = [...times.keys()].sort((a, b) => compareInstants(times[a]!, times[b]!) || a - b);
  const history = new ColumnHistory();
  history.nameOf = byLines.nameOf;
  for (const event of order) history.append(byLines.at(event)!, byLines.lineOf(event));
  const moved = finalReads && new Set(order.flatMap((event, position) => (finalReads.has(event) ? position : [])));
  return { history, finalReads: moved };
}
