import type { Changes } from '../jobs/subject.ts';
import { withExportedValue, withLiteralValue } from '../store/secrets/variable-flags.ts';
import { parseOverride } from './parse-override.ts';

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
  return {
    overrides: overrides.map(withLiteralValue).map(withExportedValue),
    bug: bug ?? null,
    variant: variant ?? null,
  };
}
