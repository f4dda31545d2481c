import { dedicatedConditions } from '../../core/checkers/conditions/registry.ts';
import type { TransactionModel } from '../../core/checkers/transactions/index.ts';
import { flatCasAdvice } from '../../core/histories/operation-events.ts';
import type { ParsedEvent } from '../../core/histories/parsed-event.ts';
import {
  appendsToLists,
  areTransactions,
  hasOperations,
  haveKeysInValues,
  malformedOperation,
  misspeltOperation,
  recogniseModel,
} from '../../core/histories/recognise.ts';
import type { Model } from '../../core/models/model.ts';
import { models } from '../../core/models/registry.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { OperationsCheck } from './operations-check.ts';
import type { CheckOptions } from './options.ts';
import { TransactionsCheck } from './transactions-check.ts';

/** The model of a history, and the condition that is checked by default. */
export interface AskedModel {
  readonly model: Model | TransactionModel;
  readonly condition: string;
}

/** @throws UsageError if an option does not apply to the model */
export function checkOf(
  { model, condition }: AskedModel,
  options: CheckOptions,
  isGuessed = false,
): OperationsCheck | TransactionsCheck {
  return typeof model === 'string'
    ? new TransactionsCheck(model, options)
    : new OperationsCheck(model, condition, options, isGuessed);
}

/**
 * Infers the model from the first operations. A queue may not guarantee any order, so ordering is not checked by
 * default.
 */
export function inferModel(
  first: readonly ParsedEvent[],
  file: string,
  options: CheckOptions,
  lineOf: (event: number) => number,
): AskedModel {
  if (areTransactions(first)) return { model: appendsToLists(first) ? 'list-append' : 'rw-register', condition: '' };
  const dedicated = dedicatedConditions.find((each) => hasOperations(each.model, first));
  if (dedicated !== undefined) return dedicated;
  const independent = options.independent ?? haveKeysInValues(first);
  const model = recogniseModel(first, independent);
  if (model !== null)
    return { model, condition: model.firstInFirstOut === undefined ? 'linearizable' : 'every-element' };
  const placeOf = (event: number) => `${file === '-' ? 'standard input' : file}:${lineOf(event)}`;
  const typo = misspeltOperation(first);
  if (typo !== null)
    throw new UsageError(
      `${placeOf(typo.event)}: No model has an operation '${first[typo.event]!.f}'.`,
      `Did you mean '${typo.meant}'?`,
    );
  const malformed = malformedOperation(first, independent);
  if (malformed !== null)
    throw new UsageError(
      `${placeOf(malformed.event)}: ${malformed.problem}${flatCasAdvice(first[malformed.event]!)}.`,
      'If the operation is right, name a file with your own model in --model.',
    );
  const names = [...new Set(first.map(({ f }) => f))].slice(0, 10).join(', ');
  throw new UsageError(
    `No built-in model supports the operations in ${file}: ${names}.`,
    `Choose one with --model: ${models.map(({ name }) => name).join(', ')}, or a file of your own.`,
  );
}
