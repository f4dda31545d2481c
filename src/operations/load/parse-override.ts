import { UsageError } from '../../core/options/usage-error.ts';
import type { Override } from '../../core/scenario/load.ts';

/** Parses one `--set`. The value may contain `=`. */
export function parseOverride(text: string): Override {
  const at = text.indexOf('=');
  if (at <= 0) {
    throw new UsageError(`--set takes path=value, not '${text}'.`, 'For example: --set network.loss=5% --set nodes=3');
  }
  // Messages name an entry as `faults[0]`, so a user may copy that form.
  const path = text
    .slice(0, at)
    .trim()
    .replace(/^(faults|nemesis)\[(\d+)\]/, '$1.$2');
  return { path, value: text.slice(at + 1).trim() };
}
