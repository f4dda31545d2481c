import type { Diagnostic, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { scenarioVerdict, worstVerdict } from '../../core/verdicts/verdicts.ts';

export function withNote(result: ScenarioResult, note: Diagnostic | undefined): ScenarioResult {
  if (note === undefined) return result;
  const noted = { ...result, diagnostics: [...result.diagnostics, note] };
  return { ...noted, verdict: worstVerdict([result.verdict, scenarioVerdict(noted)]) };
}
