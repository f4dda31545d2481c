// The values that `--set` gives to environment variables. A printed command has `NAME=${NAME}` in place of a secret.

import { placeholderOf } from '../../../core/base/text/secrets.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Override } from '../../../core/scenario/load.ts';
import { textOf } from '../../../core/scenario/text/tree.ts';
import { valuesIn, variableAt, withValues } from './written-values.ts';

const NO_VALUE = /^(null|~)?$/i;

/** Quotes a variable's value if YAML would refuse or change it, as it would a JSON object, `*a`, `a #b` or a line break. */
export function withLiteralValue(override: Override): Override {
  const { path, value } = override;
  if (NO_VALUE.test(value) || variableAt(path) === undefined || path.includes('.options.')) return override;
  const [first] = valuesIn(override);
  const tree = first?.path === path ? first.tree : null;
  const isQuoted = /^["']/.test(value) && tree?.span.end === value.length;
  const isKept = tree?.kind === 'scalar' && (isQuoted || tree.text === value);
  return isKept ? override : { path, value: JSON.stringify(value) };
}

/**
 * Fills in a placeholder that the shell has not expanded. The run would otherwise use the placeholder as its value.
 *
 * @throws UsageError if the environment lacks the variable
 */
export function withExportedValue(override: Override): Override {
  if (!override.value.includes('${')) return override;
  const value = withValues(override, ({ path, tree }) => {
    const name = variableAt(path);
    if (name === undefined || textOf(tree) !== placeholderOf(name)) return undefined;
    const exported = process.env[name];
    if (exported !== undefined) return exported;
    throw new UsageError(`--set ${path} has a placeholder instead of the value of ${name}.`, howToSupply(name));
  });
  return { ...override, value };
}

export function howToSupply(variable: string): string {
  return `Set the environment variable ${variable} to the value that the run had.`;
}
