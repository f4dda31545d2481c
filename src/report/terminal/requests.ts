import { figure } from '../../core/base/text/quantities.ts';
import { NO_FAULT } from '../../core/metrics/metric.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { withCommas } from './text.ts';

interface Totals {
  readonly answered: number;
  readonly failed: number;
  /** The answers per second and the fraction that failed, as they are printed. */
  readonly rate: string;
  readonly share: string;
}

function requestTotalsOf({ evidence }: ScenarioResult, entries: Iterable<string>): Totals | null {
  const counts = [...entries].flatMap((entry) => evidence.requests.get(entry) ?? []);
  const sumOf = (key: 'answered' | 'failed' | 'timeUs') => counts.reduce((sum, each) => sum + each[key], 0);
  const [answered, failed, timeUs] = [sumOf('answered'), sumOf('failed'), sumOf('timeUs')];
  if (timeUs === 0) return null;
  const rate = figure((answered * 1_000_000) / timeUs, '1/s');
  return { answered, failed, rate, share: figure(failed / Math.max(1, answered + failed), 'share') };
}

function inWords({ answered, failed, rate, share }: Totals): string {
  return `${withCommas(answered)} ok (${rate}), ${withCommas(failed)} failed${failed > 0 ? ` (${share})` : ''}`;
}

/** What became of the requests during some faults and their recoveries in all seeds, and of those without faults. */
export function requestSentences(result: ScenarioResult, entries: ReadonlySet<string>): readonly string[] {
  const own = requestTotalsOf(result, entries);
  if (own === null) return [];
  const usual = requestTotalsOf(result, [NO_FAULT]);
  if (usual === null || usual.answered + usual.failed === 0) return [`requests ${inWords(own)}`];
  const failures = own.failed + usual.failed > 0 ? `, ${usual.share}` : '';
  return [`requests ${inWords(own)}; without faults ${usual.rate}${failures}`];
}

/** Without a fault, no table would say that requests have failed. */
export function faultlessRequestsInWords(result: ScenarioResult): string | null {
  const totals = requestTotalsOf(result, [NO_FAULT]);
  return result.evidence.fired.size === 0 && totals?.failed ? inWords(totals) : null;
}
