import { UsageError } from '../../../core/options/usage-error.ts';
import type { RunViolation } from '../../../core/runner/scenario-result.ts';
import { parseDuration, parseMoment } from '../../../operations/load/duration.ts';
import { stallStartOf } from '../../../report/diagnosis/stall-start.ts';
import type { TracePart } from '../../../report/traces/trace-format.ts';
import { warn } from '../../output/terminal.ts';
import type { ReplayFlags } from './flags.ts';
import type { Explained, Replayed } from './replayed.ts';

/** The time window that `--around` shows. The window is long enough to include an election and its outcome. */
const BEFORE_US = 500_000;
const AFTER_US = 100_000;
/** A stall is also explained by the attempts to recover that follow its start. */
const AFTER_STALL_US = 500_000;

/** The times and the nodes that the flags ask for. */
export interface Focus {
  readonly fromUs: number | undefined;
  readonly untilUs: number | undefined;
  readonly around: 'violation' | number | null;
  readonly nodes: readonly string[] | undefined;
}

export function focusOf(flags: ReplayFlags): Focus {
  const untilUs = flags.until === undefined ? undefined : parseDuration(flags.until, '--until');
  const around = flags.around === undefined ? null : parseMoment(flags.around, '--around');
  const fromUs = flags.from === undefined ? undefined : parseDuration(flags.from, '--from');
  if ((fromUs ?? 0) > (untilUs ?? Number.POSITIVE_INFINITY)) throw new UsageError('--from is later than --until.');
  return { fromUs, untilUs, around, nodes: flags.node };
}

/** Returns the part of a run to show. `--around violation` means the time at which the violation began. */
export function partOfRun(focus: Focus, { scenario, result, trace }: Replayed, explained: Explained | null): TracePart {
  const { violations } = result;
  if (focus.around !== 'violation') return partOf(focus, violations);
  const shown = explained?.violation ?? violations[0];
  const stall = shown?.kind === 'liveness' ? stallStartOf(trace, shown, scenario.protocol.leaderRole ?? null) : null;
  if (stall) return partOf({ ...focus, around: stall.timeUs }, violations, AFTER_STALL_US);
  // A check at the end of the run may report what happened long before.
  const momentUs = explained?.violation.kind === 'safety' ? explained.diagnosis.argument?.at(-1)?.timeUs : undefined;
  return partOf({ ...focus, around: momentUs ?? focus.around }, violations);
}

export function partOf(
  { fromUs, untilUs, around, nodes }: Focus,
  violations: readonly RunViolation[],
  afterUs = AFTER_US,
): TracePart {
  const near = around === null ? {} : spanAround(around, violations, afterUs, untilUs);
  return { untilUs, ...near, ...(fromUs !== undefined && { fromUs }), nodes, violations };
}

/** Returns the time window to show for `--around`. */
function spanAround(
  around: 'violation' | number,
  violations: readonly RunViolation[],
  afterUs: number,
  untilUs = Number.POSITIVE_INFINITY,
) {
  const [first] = violations;
  if (around === 'violation' && first === undefined) {
    warn('The run has no violation, so the whole run is shown.');
    return {};
  }
  const moment = around === 'violation' ? first!.atUs : around;
  return { fromUs: Math.max(0, moment - BEFORE_US), untilUs: Math.min(untilUs, moment + afterUs) };
}
