import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { nearest } from '../../../core/base/text/nearest.ts';
import { transactionModels } from '../../../core/checkers/transactions/index.ts';
import { valueText } from '../../../core/models/exact-json.ts';
import { isRecord } from '../../../core/models/json.ts';
import type { Effect, Json, Model } from '../../../core/models/model.ts';
import { isBuiltIn, modelWith } from '../../../core/models/origin.ts';
import { modelNamed, models } from '../../../core/models/registry.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { importUserFile } from '../../../operations/load/custom-protocol.ts';

/**
 * Loads the model that `--model` names, either a built-in one or the default export of a file.
 * @throws UsageError if it does not exist or is not a valid model
 */
export async function loadModel(name: string): Promise<Model> {
  if (isPath(name)) return loadOwn(name);
  const model = modelNamed(name);
  if (model !== undefined) return model;
  const names = [...models.map((each) => each.name), ...transactionModels];
  const meant = nearest(name, names);
  const hint =
    meant === null ? `Models: ${names.join(', ')}, or a file of your own: ./my-model.js` : `Did you mean '${meant}'?`;
  throw new UsageError(`Unknown model '${name}'.`, hint);
}

export function isPath(name: string): boolean {
  return /[\\/]/.test(name) || /\.[cm]?[jt]s$/.test(name);
}

async function loadOwn(path: string): Promise<Model> {
  const file = resolve(path);
  if (!existsSync(file)) throw new UsageError(`No such model file: ${path}`);
  let model: unknown;
  try {
    model = (await importUserFile(path, file)).default;
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
  const problem = problemWith(model);
  if (problem !== null) throw new UsageError(`${path} is not a model: ${problem}.`, shape);
  return guarded(model as Model, path);
}

const shape =
  'It needs: export default { name, about, initial, operations: { f: { about, readOnly } }, perKey, apply(state, { f, key, value }) { return { state, ok, value } } }';

function problemWith(model: unknown): string | null {
  if (typeof model !== 'object' || model === null) return 'its default export is not an object';
  const { name, initial, operations, perKey, apply } = model as Partial<Record<keyof Model, unknown>>;
  if (typeof name !== 'string' || name === '') return 'it has no `name`';
  if (initial === undefined) return 'it has no `initial` state';
  if (typeof perKey !== 'boolean') return '`perKey` is not true or false';
  if (typeof apply !== 'function') return '`apply` is not a function';
  if (!isRecord(operations) || Object.keys(operations).length === 0) return 'it has no `operations`';
  const vague = Object.entries(operations).find(
    ([, definition]) => !isRecord(definition) || typeof definition.readOnly !== 'boolean',
  );
  return vague === undefined ? null : `operations.${vague[0]} does not say whether it is \`readOnly\``;
}

/** Wraps a model so that its errors and malformed effects become usage errors. */
function guarded(model: Model, path: string): Model {
  if (isBuiltIn(model)) return model;
  const guard = (state: Json, operation: Parameters<Model['apply']>[1], effect: unknown): Effect<Json> => {
    const { ok, state: next, value = null } = (isRecord(effect) ? effect : {}) as Partial<Effect<Json>>;
    if (typeof ok !== 'boolean' || next === undefined)
      throw new UsageError(
        `${path}: apply(${valueText(state)}, ${JSON.stringify(operation)}) returned ${valueText(effect)}, expected { state, ok, value }.`,
      );
    return { state: next, ok, value };
  };
  return modelWith(model, {
    apply(state, operation) {
      let effect: unknown;
      try {
        effect = model.apply(state, operation);
      } catch (error) {
        const call = `apply(${valueText(state)}, ${JSON.stringify(operation)})`;
        throw new UsageError(`${path}: ${call} threw ${String(error)}.`);
      }
      return guard(state, operation, effect);
    },
  });
}
