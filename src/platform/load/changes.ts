import type { Changes } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import type { Override } from '../../scenario/load.js';

/** Changes to a scenario, as given by `--set`, `--bug` and `--variant`. */
export interface ChangeOptions {
  /** Fields by dotted path: `{ 'network.loss': '5%' }`, or `['network.loss=5%']` as on the command line. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | readonly string[] | undefined;
  /** A planted bug to run instead of the correct protocol. */
  readonly bug?: string | undefined;
  /** Selects one variant of the file. */
  readonly variant?: string | undefined;
}

export function parseChanges({ set = [], bug, variant }: ChangeOptions): Changes {
  const overrides = Array.isArray(set)
    ? set.map(parseOverride)
    : Object.entries(set).map(([path, value]) => ({ path, value: String(value) }));
  return { overrides, bug: bug ?? null, variant: variant ?? null };
}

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
