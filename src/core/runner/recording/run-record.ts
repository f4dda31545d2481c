import type { Microseconds } from '../../sim/message.ts';
import type { HistoryRecorder } from '../../workloads/history-recorder.ts';
import type { LiveRun } from '../live-run.ts';
import type { RunRecord } from '../run-result.ts';
import { maskedHistory } from './program-text.ts';
import type { TraceRecorder } from './trace-recorder.ts';

/** Returns what a run has recorded, if anything. It includes the extra time only if that explains the result. */
export function recordOf({ observers: { trace, history }, extraTime, endUs }: LiveRun): RunRecord | null {
  if (trace === null) return null;
  const hidesExtraTime = extraTime !== null && !extraTime.isShown;
  return recordUntil(hidesExtraTime ? endUs : Number.POSITIVE_INFINITY, trace, history);
}

/** Returns the trace and the history up to a time. Each is built only when it is read. */
function recordUntil(endUs: Microseconds, trace: TraceRecorder, history: HistoryRecorder): RunRecord {
  let events: RunRecord['history'] | undefined;
  const rows = until(endUs, () => trace.rows);
  const { missingFromUs } = trace;
  return {
    ...(missingFromUs !== null && { missingFromUs }),
    get history() {
      events ??= maskedHistory(history.eventsUntil(endUs));
      return events;
    },
    get trace() {
      return rows();
    },
  };
}

function until<Row extends { readonly timeUs?: number }>(
  endUs: Microseconds,
  read: () => readonly Row[],
): () => readonly Row[] {
  if (!Number.isFinite(endUs)) return read;
  let kept: readonly Row[] | undefined;
  return () => {
    kept ??= read().filter(({ timeUs = 0 }) => timeUs <= endUs);
    return kept;
  };
}
