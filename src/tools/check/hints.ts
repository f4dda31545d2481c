import { quotedText } from '../../core/base/text/commands.ts';
import { type ConditionVerdict, checkHistory } from '../../core/checkers/check-history.ts';
import { mayReturn } from '../../core/histories/recognise.ts';
import { canonicalText } from '../../core/models/json.ts';
import type { Json, Model } from '../../core/models/model.ts';
import { modelNamed } from '../../core/models/registry.ts';
import type { HistoryEvent } from '../../core/workloads/history.ts';
import type { CheckOptions } from './options.ts';
import type { ColumnHistory } from './readers/column-history.ts';

interface Checked {
  readonly history: ColumnHistory;
  readonly model: Model;
  readonly judgements: readonly ConditionVerdict[];
  readonly options: CheckOptions;
}

/** Returns hints about options that the user may have forgotten. */
export function hintsOf(checked: Checked): readonly string[] {
  const { judgements } = checked;
  const isRefuted = judgements.some(({ condition, verdict }) => condition === 'linearizable' && verdict === 'fail');
  const hints = isRefuted ? [initialHint(checked), pairsHint(checked), orderHint(checked), eventualHint(checked)] : [];
  return [...hints, ...judgements.map(({ linearizability }) => effortHint(linearizability))].filter(
    (hint) => hint !== null,
  );
}

/** The maximum number of initial values to try, and the search budget for each. */
const MOST_CANDIDATES = 3;
const CANDIDATE_BUDGET = 5_000_000;

/**
 * Suggests an initial value for the model. Candidates are values that a read returned before any write completed, and
 * values that no client wrote. A value that any write has, even a failed or later one, is never suggested, because
 * reading it is more likely to be the violation.
 */
function initialHint({ history, model, options }: Checked): string | null {
  if (options.initial !== undefined || options.independent) return null;
  const written = writtenValues(history, model);
  const beforeWrites = new Set<string>();
  const candidates = new Set<string>();
  let hasWrite = false;
  let hasCompletedWrite = false;
  for (let index = 0; index < history.length && candidates.size < MOST_CANDIDATES; index++) {
    const { type, f, value } = history.at(index) as HistoryEvent;
    if (!model.operations[f]!.readOnly) {
      hasWrite = true;
      hasCompletedWrite ||= type === 'ok';
    } else if (type === 'ok' && value !== undefined) {
      const text = canonicalText(value as Json);
      if (!hasWrite) beforeWrites.add(text);
      if ((!hasCompletedWrite || model.initial === null) && !written.has(text)) candidates.add(text);
    }
  }
  const explains = (text: string) => {
    const initial = JSON.parse(text) as Json;
    if (!mayReturn(model, initial)) return false;
    return (
      checkHistory(history, { ...model, initial }, 'linearizable', { budget: CANDIDATE_BUDGET }).verdict === 'pass'
    );
  };
  const [first] = beforeWrites;
  const initial = beforeWrites.size === 1 ? first : [...candidates].find(explains);
  if (initial === undefined || initial === canonicalText(model.initial) || written.has(initial)) return null;
  // A read may return only a part of the state, which `--initial` would refuse.
  if (!mayReturn(model, stateFrom(JSON.parse(initial), model))) return null;
  const when = beforeWrites.size === 1 ? 'before the first write' : 'that no write explains';
  return `A read returned ${initial} ${when}. If that was the initial value of the ${model.name}, use --initial ${quotedText(initial)}.`;
}

/** Returns the state for a value of `--initial`, which is written as the result of a read. */
export function stateFrom(initial: Json, model: Model): Json {
  const read = Object.keys(model.operations).find((f) => model.operations[f]!.readOnly) ?? '';
  return model.observed?.(read, initial) ?? initial;
}

function writtenValues(history: ColumnHistory, model: Model): ReadonlySet<string> {
  const written = new Set<string>();
  for (let index = 0; index < history.length; index++) {
    const { f, value } = history.at(index) as HistoryEvent;
    if (model.operations[f]!.readOnly) continue;
    written.add(canonicalText((f === 'cas' && Array.isArray(value) ? value[1] : value) ?? null));
  }
  return written;
}

/**
 * Returns the consistency condition that Jepsen uses for an eventually consistent object of this model, or null if
 * there is none.
 */
export function eventualConditionOf(model: Model): string | null {
  if (model === modelNamed('set')) return 'set-full';
  return model === modelNamed('counter') ? 'counter-bounds' : null;
}

function eventualHint({ history, model, options }: Checked): string | null {
  const condition = options.condition === undefined ? eventualConditionOf(model) : null;
  if (condition === null || checkHistory(history, model, condition, {}).verdict !== 'pass') return null;
  return (
    `The history passes --condition ${condition}. ` +
    `Use that condition if the ${model.name} is only eventually consistent.`
  );
}

function pairsHint({ history, options, model }: Checked): string | null {
  if (options.independent || !model.perKey) return null;
  const firsts = new Set<string>();
  for (let index = 0; index < history.length; index++) {
    const { type, f, value, key } = history.at(index) as HistoryEvent;
    // Some operations, such as cas, take a pair as their normal argument.
    const takesPair = (model.problemWith?.({ f, key, value: 0 }) ?? null) !== null;
    if (type !== 'invoke' || value === null || value === undefined || takesPair) continue;
    if (key !== '' || !Array.isArray(value) || value.length !== 2) return null;
    firsts.add(canonicalText(value[0] as Json));
  }
  if (firsts.size === 0) return null;
  return 'The values look like pairs [key value]. To check each key separately, use --independent.';
}

function orderHint({ history, model, options }: Checked): string | null {
  if (model.firstInFirstOut === undefined || options.condition !== undefined) return null;
  if (checkHistory(history, model, 'every-element', {}).verdict !== 'pass') return null;
  return 'Every value came out once, but not in FIFO order. If the queue promises no order, use --condition every-element.';
}

/** If a search gave up, suggests which limit to raise. */
function effortHint(linearizability: ConditionVerdict['linearizability']): string | null {
  const reasons = new Set(linearizability?.undecided.map(({ why }) => why));
  if (reasons.has('memory'))
    return 'The search may finish with more memory: try --memory 2GB with NODE_OPTIONS=--max-old-space-size=4096.';
  return reasons.has('steps')
    ? 'The search may finish with more steps: try a --budget that is ten times as large.'
    : null;
}
