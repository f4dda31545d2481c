import { withoutSecrets } from '../../core/base/text/secrets.ts';
import type { Diagnostic } from '../../core/runner/scenario-result.ts';
import { isShownAfterPass } from '../../report/reporters/gate.ts';
import { diagnosticText } from '../../report/terminal/verdict.ts';

export function printWarning(text: string): void {
  console.warn(withoutSecrets(text));
}

/** The `onWarning` of a test that calls `printRemarks`, which would repeat the warnings. */
export function leaveToRemarks(): void {}

/** A passing test prints what a passing gate does: its warnings, and the notes that say why something did not fail it. */
export function printRemarks(name: string, diagnostics: readonly Diagnostic[]): void {
  for (const diagnostic of diagnostics.filter(isShownAfterPass)) {
    const label = diagnostic.severity === 'note' ? 'note: ' : '';
    printWarning(`${name}: ${label}${diagnosticText(diagnostic)}`);
  }
}
