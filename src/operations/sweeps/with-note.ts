import type { Diagnostic, ScenarioResult } from '../../core/runner/result.js';
import { scenarioVerdict, worstVerdict } from '../../core/verdicts/verdicts.js';

export function withNote(result: ScenarioResult, note: Diagnostic | undefined): ScenarioResult {
  if (note === undefined) return result;
  const noted = { ...result, diagnostics: [...result.diagnostics, note] };
  return { ...noted, verdict: worstVerdict([result.verdict, scenarioVerdict(noted)]) };
}
