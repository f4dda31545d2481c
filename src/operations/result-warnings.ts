import { withoutSecrets } from '../core/base/text/secrets.js';
import type { ScenarioResult } from '../core/runner/result.js';
import { labelOf } from '../report/label.js';
import { diagnosticText } from '../report/terminal/verdict.js';
import type { OnWarning } from './options.js';

/** Passes on the warnings that the runs have caused. The loader has already passed on those about the file. */
export function passOnWarnings(results: readonly ScenarioResult[], onWarning: OnWarning | undefined): void {
  for (const { scenario, diagnostics } of results) {
    const warnings = diagnostics.filter(({ severity, isFromLoader }) => severity === 'warning' && !isFromLoader);
    for (const warning of warnings) onWarning?.(withoutSecrets(`${labelOf(scenario)}: ${diagnosticText(warning)}`));
  }
}
