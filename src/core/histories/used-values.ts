import { counter } from '../models/counter.ts';
import type { Json, Model } from '../models/model.ts';
import { isBuiltIn } from '../models/origin.ts';
import { models } from '../models/registry.ts';
import type { HistoryEvent } from '../workloads/history.ts';
import { isInformative, isStatusText } from './outcomes.ts';
import { shown, type Warnings } from './warnings.ts';

interface EventTraits {
  readonly isRead: boolean;
  /** Whether the event is a read whose missing result means "unknown". */
  readonly isUnknownNil: boolean;
  /** Whether the record has a field for the result. Jepsen's events repeat the argument instead. */
  readonly hasResultField: boolean;
}

/** The first number that an increment of a counter returned. */
export interface FirstTotal {
  readonly value: number;
  readonly line: number;
}

/** Compares the values that the events of a file have with those that the model uses. */
export class UsedValues {
  /** Whether any write has an argument other than null, or undefined if there is no write. */
  hasArguments: boolean | undefined;
  /** Whether any successful read has a result other than null, or undefined if there is no such read. */
  hasResults: boolean | undefined;
  /** Only for these models is it known which operations have an argument or a result. */
  readonly isBuiltIn: boolean;
  /** Null unless the increments of a counter have results to check. */
  firstTotal: FirstTotal | null = null;
  private readonly model: Model;
  private readonly warnings: Warnings;
  private readonly invocations = new Map<number, HistoryEvent>();

  constructor(model: Model, warnings: Warnings) {
    this.model = model;
    this.warnings = warnings;
    this.isBuiltIn = models.some(({ operations }) => operations === model.operations);
  }

  see(event: HistoryEvent, line: number, { isRead, isUnknownNil, hasResultField }: EventTraits): void {
    const { process, type, f, key, value } = event;
    const returnsValue = isRead || f === this.model.firstInFirstOut?.takes;
    if (type === 'invoke') {
      this.invocations.set(process, event);
      if (!returnsValue) this.hasArguments ||= value != null;
    }
    const invocation = type === 'ok' ? this.invocations.get(process) : undefined;
    if (invocation === undefined) return;
    if (key !== '' && key !== invocation.key)
      this.warnings.addDoubt(
        'other-key',
        line,
        `The key ${shown(key)} was ignored, because the invocation does not have it. Give both events the same key.`,
      );
    const isOfCounter = this.model.apply === counter.apply && isBuiltIn(this.model);
    if (returnsValue) {
      if (!isUnknownNil) this.seeRead(event, invocation.value, line);
    } else if (!isOfCounter || typeof value !== 'number') this.seeWrite(event, invocation.value, line);
    else if (hasResultField || value !== invocation.value) this.firstTotal ??= { value, line };
  }

  /** A read with the outcome false is dropped, which hides a lost write if false meant "not found". */
  seeBareFailure(f: string, line: number): void {
    if (!this.model.operations[f]?.readOnly && f !== this.model.firstInFirstOut?.takes) return;
    this.warnings.addDoubt(
      'not-found',
      line,
      `This '${f}' was taken as rejected, because its outcome is false. If it found nothing, write true. Otherwise write fail, or add an 'error'.`,
    );
  }

  private seeRead({ f, value }: HistoryEvent, argument: unknown, line: number): void {
    this.hasResults ||= value != null;
    if (value === undefined)
      this.warnings.addDoubt(
        'no-result',
        line,
        `This '${f}' was not checked, because its response has no field 'value'. If it returned nothing, write null.`,
      );
    else if (this.isBuiltIn && argument && argument !== value && (value === null || isStatusText(value)))
      this.warnings.addDoubt(
        'two-results',
        line,
        `This '${f}' was taken to return ${shown(value)}, and its value ${shown(argument)} was ignored. Give the result in only one field.`,
      );
  }

  private seeWrite({ f, value }: HistoryEvent, argument: unknown, line: number): void {
    const { model } = this;
    // `IgnoredResults` covers users' models.
    if (!this.isBuiltIn || !isInformative(value, argument) || !isBuiltIn(model)) return;
    if (!Object.hasOwn(model.operations, f) || model.observed?.(f, value as Json) !== undefined) return;
    const message = `The result ${shown(value)} was ignored, because '${f}' returns nothing in a ${model.name}. If the operation was rejected, give it the outcome fail.`;
    // The number that a plain write returns is a revision. That of a `cas` depends on the state.
    if (typeof value === 'number' && model.operations[f]!.overwrites) this.warnings.add('unused-result', line, message);
    else this.warnings.addDoubt('unused-result', line, message);
  }
}
