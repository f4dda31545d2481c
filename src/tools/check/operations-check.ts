import { nearest } from '../../core/base/text/nearest.ts';
import { checkBank } from '../../core/checkers/check-bank.ts';
import {
  type ConditionVerdict,
  checkHistory,
  conditionNames,
  type HistoryCheckOptions,
  refusalOf,
} from '../../core/checkers/check-history.ts';
import { comparingResults, IgnoredResults } from '../../core/checkers/ignored-results.ts';
import { MalformedHistory } from '../../core/checkers/linearizability/index.ts';
import { transactionModels } from '../../core/checkers/transactions/index.ts';
import { flatCasAdvice, OperationEvents } from '../../core/histories/operation-events.ts';
import type { ParsedEvent } from '../../core/histories/parsed-event.ts';
import { haveKeysInValues, mayReturn } from '../../core/histories/recognise.ts';
import { UsedValues } from '../../core/histories/used-values.ts';
import type { HistoryWarning } from '../../core/histories/warnings.ts';
import type { Balances } from '../../core/models/bank.ts';
import { isRecord } from '../../core/models/json.ts';
import type { Json, Model } from '../../core/models/model.ts';
import { modelNamed } from '../../core/models/registry.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { HistoryEvent } from '../../core/workloads/history.ts';
import { sharedVerdict } from './ambiguity.ts';
import { eventualConditionOf, hintsOf, stateFrom } from './hints.ts';
import { checkIncrements, comparesResults } from './increments.ts';
import { AMBIGUOUS_KEYS, hasKeysThroughout } from './keys.ts';
import { warningsOf, withCauses } from './misreading.ts';
import { CHECKING_REFUSALS, unsuccessfulOperations } from './no-success.ts';
import { reportOf } from './operations-report.ts';
import {
  budgetOf,
  type CheckHooks,
  type CheckOptions,
  choice,
  historyError,
  initialOf,
  memoryOf,
  totalOf,
} from './options.ts';
import { ColumnHistory } from './readers/column-history.ts';
import type { OutcomeReading, Ties } from './readers/normalise/call-order.ts';
import type { HistoryFile } from './readers/normalise/normaliser.ts';
import { type CheckedHistory, Excerpt, type HistoryCounts, pictureOf, shownEvents } from './report/histories/index.ts';
import type { JudgedHistory } from './report/warnings.ts';
import { renumbered, usesClientOrder } from './ties.ts';
import { sortedByTime } from './time-order.ts';
import { unusedOptions } from './unused-options.ts';

/** The limit on the total number of steps across all searches. Reaching this limit takes about ten seconds. */
const DEFAULT_BUDGET = 100_000_000;

/** The minimum memory limit for searches. For long histories, the limit grows with the number of events. */
const LEAST_MEMORY = 160 * 2 ** 20;
const MEMORY_OF_EVENT = 128;

const SHOWN_AS_UNKNOWN =
  'An operation whose record leaves its effect open is shown without a response. The history fails in either case.';

/** Checks a history of non-transactional operations against a model and a list of consistency conditions. */
export class OperationsCheck {
  private readonly asked: Model;
  private model: Model;
  private results: IgnoredResults | null = null;
  private conditions: readonly string[];
  private readonly options: CheckOptions;
  private readonly isGuessed: boolean;
  private readonly history = new ColumnHistory();
  /** If true, each key is checked as a separate object, regardless of the model. */
  private keysAreApart: boolean;
  private readonly remarks: string[] = [];
  private events: OperationEvents | null = null;
  private values: UsedValues | null = null;
  /** The history with its ties ordered, or under the second reading of its outcomes. */
  private readonly replays = new Map<`${Ties} ${OutcomeReading}`, ColumnHistory>();
  private restsOnTies = false;
  private holdsByTimes = true;

  /**
   * @param condition the default condition
   * @param isGuessed whether the model was inferred
   * @throws UsageError if an option does not apply to the model
   */
  constructor(model: Model, condition: string, options: CheckOptions, isGuessed = false) {
    this.isGuessed = isGuessed;
    refuseLevel(model, options);
    this.asked = model;
    this.options = options;
    this.keysAreApart = options.independent ?? false;
    this.model = startingWith(initialOf(options), model);
    this.conditions = conditionsOf(options.condition ?? [condition], model);
    for (const option of ['total', 'allowOverdraft'] as const) {
      if (options[option] === undefined || options[option] === false || model === modelNamed('bank')) continue;
      const name = option === 'total' ? '--total' : '--allow-overdraft';
      throw new UsageError(`${name} applies only to the bank model, not to a ${model.name}.`);
    }
    // Reports invalid options before a long history is read.
    this.judgingOptions();
    choice('--nil', options.nil, ['observed', 'unknown']);
  }

  /** Starts reading a history, given its first events. */
  begin(first: readonly ParsedEvent[], source: HistoryFile): OperationEvents {
    const { options } = this;
    this.history.nameOf = source.nameOf;
    const independent = this.keysAreApart || haveKeysInValues(first);
    if (independent && !this.keysAreApart)
      this.remarks.push('The values are pairs [key value], so each key is checked separately, as with --independent.');
    this.keysAreApart = independent;
    const nil = choice('--nil', options.nil, ['observed', 'unknown']) ?? 'observed';
    this.values = new UsedValues(this.model, source.warnings);
    this.events = new OperationEvents({ model: this.model, independent, nil }, this.history, this.values);
    return this.events;
  }

  /** @throws UsageError if the history is malformed */
  judge(file: string, source: HistoryFile, hooks: CheckHooks): JudgedHistory {
    const { checked, picture } = this.check(file, source, hooks);
    return reportOf(checked, picture);
  }

  /** Returns the number of events, and the results from which `reportOf` builds the report. */
  check(file: string, source: HistoryFile, { onProgress, withPicture }: CheckHooks) {
    const { history, asked } = this;
    this.results = new IgnoredResults(comparingResults(this.model, history));
    this.model = this.results.model;
    this.refuseMissingValues(file, source);
    this.waiveOrder();
    if (this.isGuessed) this.refuseOtherReads(file);
    const finalReads = this.expectEventualConsistency() ? { finalReads: this.events!.finalReads } : {};
    const options = { ...this.judgingOptions(), ...finalReads };
    const judgements = this.conditions.map((name) => {
      if (history.length === 0) return nothingIn(source, name);
      onProgress?.({ phase: 'check', condition: name, search: null });
      const onTurn: HistoryCheckOptions['onTurn'] = (search) =>
        onProgress?.({ phase: 'check', condition: name, search });
      return this.judgeReadings(file, source, name, { ...options, onTurn });
    });
    const hasPassed = judgements.every(({ verdict }) => verdict === 'pass');
    if (hasPassed && source.clock.contradiction !== null) this.holdsByTimes = this.passesByTimes(file, source, options);
    const hasFailed = judgements.some(({ verdict }) => verdict === 'fail');
    // Both readings have the same events in the same order, and differ only in outcomes.
    const reported =
      hasFailed && source.ambiguousOutcomes?.isSecondWeaker ? this.replayed(source, 'concurrent', 'second') : history;
    if (reported !== history) this.remarks.push(SHOWN_AS_UNKNOWN);
    const hints = hintsOf({ history: reported, model: this.model, judgements, options: this.options });
    const counts = countsOf(history, source);
    const checked: CheckedHistory = {
      ...{ file, format: source.format, model: asked.name },
      excerpt: new Excerpt(reported, shownEvents(judgements)),
      lineOf: (event) => history.lineOf(event),
      counts,
      judgements,
      remarks: [...this.remarks, ...unusedOptions(this.options, this.conditions, this.model), ...hints],
      warnings: this.warnings(source, judgements, counts),
      onlyClient: source.onlyClient,
      inferredOutcome: source.fields.inferredOutcome,
    };
    const picture = withPicture ? pictureOf(reported, judgements, checked.lineOf) : null;
    return { checked, picture, events: history.length };
  }

  /** Without values, every write would store null and every read would return it. */
  private refuseMissingValues(file: string, source: HistoryFile): void {
    const { isBuiltIn, hasArguments, hasResults } = this.values!;
    if (!isBuiltIn || source.fields.supplies('value')) return;
    // An increment has a default argument.
    const lacksArguments = hasArguments === false && this.asked !== modelNamed('counter');
    const lacksResults = hasResults === false && !source.fields.supplies('output');
    if (!lacksArguments && !lacksResults) return;
    const message = `${file}: a ${this.model.name} needs the values that were ${lacksArguments ? 'written' : 'read'}, but no field gives them.`;
    throw withCauses(new UsageError(message, "Name that field 'value'."), source);
  }

  private warnings(
    source: HistoryFile,
    judgements: readonly ConditionVerdict[],
    counts: HistoryCounts,
  ): readonly HistoryWarning[] {
    if (source.format === null) return [];
    const hasPassed = judgements.every(({ verdict }) => verdict === 'pass');
    for (const [f, line] of source.bareFailures) this.values!.seeBareFailure(this.events!.nameInModel(f), line);
    const { firstTotal } = this.values!;
    if (firstTotal !== null && !this.conditions.some(comparesResults))
      source.warnings.addDoubt(
        'unused-result',
        firstTotal.line,
        `The result ${firstTotal.value} was ignored, because only linearizable and sequential check the results of increments.`,
      );
    for (const { event, message } of this.results!.in(this.history))
      source.warnings.add(message, this.history.lineOf(event), message);
    if (this.ignoresKeys && counts.keys > 1 && !hasKeysThroughout(this.history))
      source.warnings.addDoubt(
        'keys',
        null,
        `The keys were ignored, because a ${this.model.name} is one object. To check each key separately, use --independent.`,
      );
    const conflicting = judgements.flatMap(({ linearizability }) => linearizability?.coreEvents ?? []);
    const misreadings = warningsOf(source, {
      conflictingLines: new Set(conflicting.map((event) => this.history.lineOf(event))),
      hasPassed,
      needsClientOrder: this.conditions.some(usesClientOrder),
      restsOnTies: this.restsOnTies,
      holdsByTimes: this.holdsByTimes,
    });
    if (!hasPassed) return misreadings;
    const checksRefusals =
      this.options.fail === 'observed' && this.conditions.some((name) => CHECKING_REFUSALS.includes(name));
    return [...misreadings, ...unsuccessfulOperations(this.history, this.model, checksRefusals)];
  }

  /**
   * Rejects a read that contradicts the inferred model. Such a contradiction is possible if the model was inferred from
   * initial operations that contained no reads.
   */
  private refuseOtherReads(file: string): void {
    const { history, model } = this;
    for (let index = 0; index < history.length; index++) {
      const { type, f, value } = history.at(index) as HistoryEvent;
      if (type !== 'ok' || value === undefined || value === null || !model.operations[f]?.readOnly) continue;
      if (mayReturn(model, value as Json)) return;
      const message = `'${f}' returned ${JSON.stringify(value).slice(0, 60)}, which does not fit the model ${model.name} that was inferred from the earlier operations`;
      throw historyError(file, history.lineOf(index), `${message}; choose one with --model`);
    }
  }

  /**
   * If a test drains its queue, checks only that every element was dequeued. A test of queue ordering would not need to
   * drain the queue.
   */
  private waiveOrder(): void {
    if (!this.events!.hasDrains || this.options.condition !== undefined || this.conditions[0] !== 'linearizable')
      return;
    this.conditions = ['every-element'];
    this.remarks.push(
      'This test drains its queue, so the check requires only that every element was dequeued, in any order. Use --condition linearizable to check the order too.',
    );
  }

  /**
   * Maelstrom's broadcast, g-set and counter workloads require only eventual consistency. A history from one of these
   * workloads can be recognised by its broadcasts or final reads.
   *
   * @returns whether the default condition checks only eventual consistency
   */
  private expectEventualConsistency(): boolean {
    const { hasBroadcasts, finalReads } = this.events!;
    const condition = eventualConditionOf(this.asked);
    if (condition === null || this.options.condition !== undefined) return false;
    if (this.isGuessed && (hasBroadcasts || finalReads.size > 0)) {
      this.conditions = [condition];
      this.remarks.push(
        `This looks like a test of eventual consistency, so it is checked with ${condition}. Use --condition linearizable for a stricter check.`,
      );
    }
    return this.conditions[0] === condition;
  }

  /** A verdict stands only if it holds under each reading of the outcomes and of the keys. */
  private judgeReadings(
    file: string,
    source: HistoryFile,
    name: string,
    options: HistoryCheckOptions,
  ): ConditionVerdict {
    const judgeOutcomes = (how: HistoryCheckOptions) => {
      const judge = (reading: OutcomeReading) => this.judgeWithTies(file, source, name, reading, how);
      return sharedVerdict(source.ambiguousOutcomes, judge('first'), () => judge('second'));
    };
    const judgement = judgeOutcomes(options);
    if (judgement.verdict === 'inconclusive' || !this.ignoresKeys || !hasKeysThroughout(this.history)) return judgement;
    return sharedVerdict(AMBIGUOUS_KEYS, judgeOutcomes({ ...options, perKey: true }), () => judgement);
  }

  private get ignoresKeys(): boolean {
    return this.values!.isBuiltIn && !this.model.perKey && !this.keysAreApart;
  }

  /** Operations with equal times are concurrent, except in a condition that uses the order of each client. */
  private judgeWithTies(
    file: string,
    source: HistoryFile,
    name: string,
    reading: OutcomeReading,
    options: HistoryCheckOptions,
  ): ConditionVerdict {
    const tied = reading === 'first' ? this.history : this.replayed(source, 'concurrent', reading);
    const withoutTies = () => this.replayed(source, 'consecutive', reading);
    const judge = (history: ColumnHistory) => this.judgeOne(file, source, history, name, options);
    if (!source.hasTies) return judge(tied);
    if (usesClientOrder(name) && source.fields.supplies('process')) {
      const untied = withoutTies();
      const inOrder = judge(untied);
      if (inOrder.verdict !== 'inconclusive') return renumbered(inOrder, untied, tied);
      // The search is fast only if the history is linearizable, which it may no longer be once its ties are ordered.
      const relaxed = judge(tied);
      if (relaxed.verdict === 'pass')
        source.warnings.addDoubt(
          'tied-order',
          null,
          `The search could not decide ${name} in each client's order, so operations with equal times count as concurrent. Record the times with more digits.`,
        );
      return relaxed;
    }
    const judgement = judge(tied);
    this.restsOnTies ||= judgement.verdict === 'pass' && judge(withoutTies()).verdict === 'fail';
    return judgement;
  }

  /** Whether the conditions also hold if the events are taken in the order of their times. */
  private passesByTimes(file: string, source: HistoryFile, options: HistoryCheckOptions): boolean {
    // The events of a drain, and of a record with a start and an end, have no position among the times.
    if (this.events!.hasDrains || source.calls !== null) return false;
    const { history, finalReads } = sortedByTime(this.history, source, options.finalReads);
    const sorted = { ...options, ...(finalReads && { finalReads }) };
    return this.conditions.every((name) => this.judgeOne(file, source, history, name, sorted).verdict === 'pass');
  }

  private replayed(source: HistoryFile, ties: Ties, reading: OutcomeReading): ColumnHistory {
    return this.replays.getOrInsertComputed(`${ties} ${reading}`, () => {
      const history = new ColumnHistory();
      history.nameOf = source.nameOf;
      source.replay(new OperationEvents(this.events!.meaning, history), ties, reading);
      return history;
    });
  }

  /** Reports a malformed history with the line of the first invalid event. */
  private judgeOne(
    file: string,
    source: HistoryFile,
    history: ColumnHistory,
    name: string,
    options: HistoryCheckOptions,
  ): ConditionVerdict {
    const { model } = this;
    const { firstTotal } = this.values!;
    try {
      if (firstTotal !== null && comparesResults(name))
        return checkIncrements(history, model, name, options, firstTotal);
      if (this.asked !== modelNamed('bank')) return checkHistory(history, model, name, options);
      return checkBank(history, model === this.asked ? null : (model.initial as Balances), name, options);
    } catch (error) {
      if (!(error instanceof MalformedHistory)) throw error;
      const event = history.at(error.event)!;
      const advice = Object.hasOwn(model.operations, event.f) ? flatCasAdvice(event) : '';
      throw withCauses(historyError(file, history.lineOf(error.event), error.message + advice), source);
    }
  }

  private judgingOptions() {
    const { options, history } = this;
    const total = totalOf(options);
    return {
      ...(this.keysAreApart ? { perKey: true } : {}),
      refusals: choice('--fail', options.fail, ['dropped', 'observed']) ?? 'dropped',
      budget: budgetOf(options, DEFAULT_BUDGET),
      memory: memoryOf(options) ?? Math.max(LEAST_MEMORY, MEMORY_OF_EVENT * history.length),
      witness: options.witness ?? false,
      ...(total === undefined ? {} : { total }),
      allowOverdraft: options.allowOverdraft ?? false,
    };
  }
}

/** The result for a history without operations. */
function nothingIn({ format }: HistoryFile, condition: string): ConditionVerdict {
  const detail = format === null ? 'the file is empty' : 'the file has no client operations';
  return { condition, verdict: 'inconclusive', detail, events: [], linearizability: null };
}

/** The same model with a different initial value. */
function startingWith(initial: Json | undefined, model: Model): Model {
  if (initial === undefined) return model;
  const state = stateFrom(initial, model);
  const shape = (value: Json) => (Array.isArray(value) ? 'a list' : isRecord(value) ? 'a map' : `a ${typeof value}`);
  if (model.initial !== null && shape(state) !== shape(model.initial))
    throw new UsageError(`--initial: a ${model.name} holds ${shape(model.initial)}, not ${JSON.stringify(initial)}.`);
  return { ...model, initial: state };
}

function refuseLevel(model: Model, { level }: CheckOptions): void {
  if (level === undefined) return;
  throw new UsageError(
    `--level applies only to transactional models (${transactionModels.join(', ')}), not to '${model.name}'.`,
    `To check this model against another condition, use --condition ${conditionNames.slice(1).join(', ')}.`,
  );
}

function conditionsOf(texts: readonly string[], model: Model): readonly string[] {
  for (const text of texts) {
    if (!conditionNames.includes(text)) {
      const meant = nearest(text, conditionNames);
      const hint = meant === null ? `Conditions: ${conditionNames.join(', ')}.` : `Did you mean '${meant}'?`;
      throw new UsageError(`Unknown condition '${text}'.`, hint);
    }
    const why = refusalOf(text, model);
    if (why !== null) throw new UsageError(`The condition '${text}' does not apply to a ${model.name}: ${why}.`);
  }
  return [...new Set(texts)];
}

function countsOf(history: ColumnHistory, { ignored, calls, fields }: HistoryFile): HistoryCounts {
  const counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  const owners = fields.supplies('process') ? calls : null;
  const processes = new Set<number>();
  const keys = new Set<string>();
  for (let index = 0; index < history.length; index++) {
    const { type, process, key } = history.at(index) as HistoryEvent;
    counts[type]++;
    processes.add(owners?.ownerOf(process) ?? process);
    if (type === 'invoke') keys.add(key);
  }
  const { invoke, ok, fail, info } = counts;
  return { ok, fail, info, open: invoke - ok - fail - info, processes: processes.size, keys: keys.size, ignored };
}
