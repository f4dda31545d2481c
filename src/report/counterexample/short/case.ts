import type { FaultEpisode, TraceRow } from '../../../core/runner/scenario-result.ts';
import { Senders } from '../../diagnosis/senders.ts';
import type { RelevantStep } from '../../diagnosis/slice.ts';
import { type Step, stepsOf, triggerOf } from '../../diagnosis/step.ts';
import { Topics } from '../../diagnosis/topics.ts';
import type { ValueStory } from '../../diagnosis/value-history.ts';
import type { Reasons } from '../../narration/reasons.ts';
import { type DescribedRow, describeOnDemand, wordsOf } from '../counterexample.ts';
import type { Words } from '../narrate.ts';
import type { Notation } from '../notation.ts';

/** What is known about a violation. An argument selects from this, and derives nothing a second time. */
export interface Case {
  readonly steps: readonly Step[];
  readonly senders: Senders;
  readonly words: Words;
  readonly reasons: Reasons;
  /** The causal slice, nearest to the violation first. */
  readonly relevant: readonly RelevantStep[];
  readonly topics: Topics;
  /** The nodes that the violation names. */
  readonly nodes: readonly string[];
  /** The faults that the violation is known to need. */
  readonly needed: readonly (FaultEpisode & { readonly size?: readonly string[] })[];
  /** True if the run is known to fail without any other fault. */
  readonly needsNoOthers: boolean;
  /** The value that was lost, stale or duplicated, if there is one. */
  readonly value: ValueStory | null;
  readonly isStall: boolean;
}

/** Returns what a trace shows up to a time, before anything is known about a violation. */
export function caseOf(trace: readonly TraceRow[], role: string | null, untilUs: number, notation?: Notation): Case {
  const steps = stepsOf(describeOnDemand(trace, role, untilUs, notation));
  const reasons = notation?.reasons?.(trace.filter(({ timeUs }) => timeUs <= untilUs)) ?? new Map();
  const unknown = { relevant: [], nodes: [], needed: [], needsNoOthers: false, value: null, isStall: false };
  const words = wordsOf(trace, role, notation);
  return { ...unknown, steps, senders: new Senders(steps), words, reasons, topics: new Topics({ message: '' }) };
}

/** A step, with the rows for which it was chosen. */
export interface Point {
  readonly step: Step;
  readonly focus: readonly TraceRow[];
  /** Set to tell what the step reports, writes and sends, because any of it may be the mistake. */
  readonly isWhole?: boolean | undefined;
  /** The message that the step receives or sends, if the step was chosen for that. */
  readonly message?: DescribedRow | undefined;
}

/** Returns the server's step that sent the reply which a client receives. */
export function answererOf(step: Step, senders: Senders): Step | null {
  const trigger = triggerOf(step);
  const isReply = trigger.kind === 'deliver' && step.rows.some(({ row }) => ['ok', 'fail', 'late'].includes(row.kind));
  return isReply ? senders.of(trigger) : null;
}
