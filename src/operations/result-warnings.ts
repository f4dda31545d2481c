import { withoutSecrets } from '../core/base/text/secrets.ts';
import type { ScenarioResult } from '../core/runner/scenario-result.ts';
import { labelOf } from '../report/label.ts';
import { diagnosticText } from '../report/terminal/verdict.ts';
import type { OnWarning } from './options.ts';

/** Passes on the warnings that the runs have caused. The loader has already passed on those about the file. */
export function passOnWarnings(results: readonly ScenarioResult[], onWarning: OnWarning | undefined): void {
  for (const { scenario, diagnostics } of results) {
    const warnings = diagnostics.filter(({ severity, isFromLoader }) => severity === 'warning' && !isFromLoader);
    for (const warning of warnings) onWarning?.(withoutSecrets(`${labelOf(scenario)}: ${diagnosticText(warning)}`));
  }
}
