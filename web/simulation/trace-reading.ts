import { faultNamed } from '../../src/core/faults/traits.ts';
import type { RunViolation, TraceRow } from '../../src/core/runner/scenario-result.ts';
import { wordsOf } from '../../src/report/counterexample/counterexample.ts';
import { notationOf } from '../../src/report/counterexample/notation.ts';
import { stallStartOf } from '../../src/report/diagnosis/stall-start.ts';
import type { ShownPeriod } from '../../src/report/measured-periods.ts';
import { captionsOf } from '../../src/report/narration/captions.ts';
import type { TraceSetting } from '../../src/report/traces/trace-setting.ts';
import { type FaultBand, isOfNode, type Link } from '../animation.ts';
import { columnsOf } from './columns.ts';
import { comparedEntries, deliveryBehind } from './compared.ts';
import { answersOf, operationsOf } from './operations.ts';

interface Outcome {
  readonly violations: readonly RunViolation[];
  readonly periods: readonly ShownPeriod[];
  /** The index of each node in `Animation.actors`. */
  readonly numberOf: ReadonlyMap<string, number>;
  readonly endUs: number;
  /** False for a lesson, whose text refers to the captions of `replay --summary`. */
  readonly tellsSteps?: boolean;
}

/** Returns the fields of an `Animation` that follow from the trace, whether the run was simulated here or recorded. */
export function readingOf(rows: readonly TraceRow[], setting: TraceSetting, outcome: Outcome) {
  const { violations, periods, numberOf, endUs, tellsSteps = true } = outcome;
  const { protocol } = setting;
  const words = wordsOf(rows, protocol.leaderRole, notationOf(setting));
  const columns = columnsOf(rows, numberOf);
  return {
    ...columns,
    title: setting.name,
    protocol: protocol.name,
    // Any program may announce a leader. If no node announces any role, the protocol is assumed to have no leader.
    leaderRole: rows.some(({ kind }) => kind === 'role') ? words.leaderRole : null,
    epochWord: words.epoch,
    isDetector: protocol.isDetector === true,
    chapters: captionsOf(rows, { ...setting, tellsSteps }, violations).map((caption) => ({
      ...caption,
      nodes: caption.nodes.map((name) => numberOf.get(name) ?? -1),
      compared: caption.weight > 1 && caption.kind !== 'violation' ? comparedEntries(rows, caption.row) : [],
      cause: isOfNode(caption) ? columns.passage[deliveryBehind(rows, caption.row)] : undefined,
    })),
    violations: violations.map((violation) => {
      const { property, message, kind, atUs, logIndex } = violation;
      const stalledUs = kind === 'liveness' ? stallStartOf(rows, violation, words.leaderRole).timeUs : undefined;
      return { property, message, timeUs: atUs, stalledUs, logIndex };
    }),
    operations: operationsOf(rows, violations, numberOf),
    answers: answersOf(rows, endUs),
    periods,
    kept: { rows, setting, words, violations, periods },
  };
}

/**
 * Returns the links that a fault cuts or degrades.
 *
 * @param start the trace row at which the fault starts
 * @param modifiers the fault's settings, if they are known
 */
export function linksOf(
  start: TraceRow | undefined,
  numberOf: ReadonlyMap<string, number>,
  modifiers: Readonly<Record<string, unknown>> = {},
): Pick<FaultBand, 'cut' | 'degraded'> {
  const pairs = (start?.cut ?? []) as readonly (readonly [string, string])[];
  const links = pairs.map(([from, to]): Link => [numberOf.get(from)!, numberOf.get(to)!]);
  const fault = faultNamed(String(start?.verb));
  const isCut = fault?.cutsLinks === true || fault?.losesEverything?.(modifiers) === true;
  return isCut ? { cut: links, degraded: [] } : { cut: [], degraded: links };
}
