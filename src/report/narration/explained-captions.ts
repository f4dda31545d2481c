import type { Reason } from '../../core/protocol/narration/reasons.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { isWorkedExample, type TraceSetting } from '../traces/trace-setting.ts';
import { type Draft, noteOf } from './caption.ts';
import { type Reasons, reasonsOf, TONES } from './reasons.ts';

/** After each fault, the summary of a worked example lists this many decisions of each kind for each server. */
const EXAMPLE_ROUNDS = 8;

/** The kinds of rows that record a decision in any protocol. */
const DECISIONS: ReadonlySet<string> = new Set(['role', 'suspect', 'trust', 'paxos:learn', 'transaction:decided']);

/** A handler takes no time, so this identifies its rows. */
const momentOf = ({ node, timeUs }: TraceRow) => `${node} ${timeUs}`;

/** Adds the reasons for decisions to the captions of a trace, one row at a time. */
export class ExplainedCaptions {
  private readonly reasons: Reasons;
  /** The handlers of a worked example that have a reason, which says more than their marks. */
  private readonly explained: ReadonlySet<string>;
  private readonly isExample: boolean;
  private readonly tellsSteps: boolean;
  /** The number of decisions of one kind after which further ones are details. */
  private readonly quota: number;
  private readonly counts = new Map<string, number>();

  constructor(trace: readonly TraceRow[], setting: TraceSetting) {
    const repeats: TraceRow[] = [];
    this.reasons = reasonsOf(trace, setting, (row) => repeats.push(row));
    this.isExample = isWorkedExample(setting);
    this.explained = new Set(this.isExample ? [...this.reasons.keys(), ...repeats].map(momentOf) : []);
    this.tellsSteps = setting.tellsSteps === true;
    this.quota = setting.nodes.length * (this.isExample ? EXAMPLE_ROUNDS : 1);
  }

  /** Adds the reason to the caption that reports the same action, or else gives it a caption of its own. */
  of(row: TraceRow, drafts: readonly Draft[]): readonly Draft[] {
    if (row.kind === 'fault' || (this.tellsSteps && row.kind === 'crash')) this.counts.clear();
    const reason = this.reasons.get(row);
    if (reason === undefined) return this.isExample ? this.withoutReason(row, drafts) : drafts;
    const { action, because, importance } = reason;
    const text = `${row.node} ${action}`;
    const weight = this.weigh(reason);
    const same = drafts.find((draft) => draft.text === text || draft.text.startsWith(`${text}: `));
    if (same === undefined) {
      if (weight === null) return drafts;
      const own: Draft = { text, note: because, tone: TONES[importance], weight, kind: 'step' };
      // The other caption of a suspicion counts the nodes that share it, including this one.
      return row.kind === 'suspect' ? [own, ...drafts] : [...drafts, own];
    }
    // The note of a normal step is a less exact form of the reason.
    const note = same.kind === 'step' ? (because ?? same.note ?? null) : noteOf(because, same.note ?? null);
    const tone = importance === 'breach' ? TONES.breach : same.tone;
    const explained = { ...same, note, tone, weight: weight !== null && weight > same.weight ? weight : same.weight };
    return drafts.map((draft) => (draft === same ? explained : draft));
  }

  /** A worked example lists a decision even if no explainer knows its reason. */
  private withoutReason(row: TraceRow, drafts: readonly Draft[]): readonly Draft[] {
    const isDecision = DECISIONS.has(row.kind) || (row.kind === 'mark' && !this.explained.has(momentOf(row)));
    if (!isDecision) return drafts;
    const weight = this.weigh({ kind: `${row.kind} ${row.name}`, importance: 'step' })!;
    return drafts.map((draft) => (draft.weight < weight ? { ...draft, weight } : draft));
  }

  /** Returns null for a decision that needs no caption of its own. */
  private weigh({ kind, importance }: Pick<Reason, 'kind' | 'importance'>): Draft['weight'] | null {
    if (!this.isExample && (importance === 'routine' || (importance === 'step' && !this.tellsSteps))) return null;
    const count = (this.counts.get(kind) ?? 0) + 1;
    this.counts.set(kind, count);
    if (count > this.quota) return 1;
    return importance === 'breach' ? 3 : 2;
  }
}
