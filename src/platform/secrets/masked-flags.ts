// A printed command has `--set protocol.env.NAME=${NAME}` in place of a secret, in whatever quotes the secret needed.
import { UsageError } from '../../options/usage-error.js';
import type { Override } from '../../scenario/load.js';
import { textOf } from '../../scenario/text/tree.js';
import { placeholderOf } from '../../text/secrets.js';
import { variableAt, withValues } from './written-values.js';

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
