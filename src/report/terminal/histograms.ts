import { fixed, shareRoundedDown, shareRoundedUp, timeUnit } from '../../core/base/text/quantities.ts';
import { histogramOf } from '../../core/metrics/statistics/histogram.ts';
import { wilsonInterval } from '../../core/metrics/statistics/intervals.ts';
import { whyCensored } from '../../core/metrics/statistics/statistics.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { Painter } from '../painter.ts';
import { headingWidth, left, plural, right, section, widest, withCommas, wrap } from './text.ts';
import { seedsBeyondBounds } from './verdict.ts';

/**
 * The minimum number of samples for a histogram. With fewer samples, a histogram adds nothing to the table of
 * percentiles.
 */
const samplesAtLeast = 8;
const binsAtMost = 10;
/** Block characters that draw bars to a precision of one eighth of a column. */
const eighths = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'] as const;
const barWidth = 40;

/** Estimates the failure rate over all possible seeds, as a 95 % Wilson confidence interval. */
export function certaintyLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const { seeds } = result;
  if (seeds.run < 2) return [];
  const failed = seeds.failed + seedsBeyondBounds(result);
  const what = failed > seeds.failed ? 'failed or were outside a bound' : 'failed';
  const { low, high } = wilsonInterval(failed, seeds.run);
  const most = shareRoundedUp(high);
  const range = failed === 0 ? `at most ${most}` : `${shareRoundedDown(low)} to ${most}`;
  const counted = `${withCommas(failed)} of ${plural(seeds.run, 'seed')} ${what}`;
  const text = `${counted}: failure rate ${range} (95 % confidence)`;
  return section(painter.dim('confidence'), wrap(text, columns - headingWidth));
}

/** Returns a histogram for each duration metric. */
export function histograms(
  { metrics, evidence }: ScenarioResult,
  painter: Painter,
  columns: number,
): readonly (readonly string[])[] {
  const names = Object.keys(metrics).filter((name) => {
    const { unit, count, min, max } = metrics[name]!;
    // Skip metrics that never vary. Also skip aliases, which would duplicate another histogram.
    return unit === 'ms' && count >= samplesAtLeast && min !== max && evidence.samples.meaningOf(name) === name;
  });
  return names.map((name) => {
    const { bins, censored } = histogramOf(evidence.samples.of(name).counted(), binsAtMost);
    const { scale, suffix } = timeUnit((bins.at(-1)?.from ?? 0) / 1_000, (bins.at(-1)?.to ?? 0) / 1_000);
    const decimals = decimalsOf(((bins[0]!.to - bins[0]!.from) / 1_000) * scale);
    const limit = (us: number) => fixed((us / 1_000) * scale, decimals);
    const labels = bins.map(({ from, to }) => `${limit(from)}..${limit(to)} ${suffix}`);
    const counts = bins.map(({ count }) => withCommas(count));
    const [labelWidth, countWidth] = [widest(labels), widest(counts)];
    const room = Math.min(barWidth, columns - labelWidth - countWidth - 6);
    const most = Math.max(...bins.map(({ count }) => count));
    return [
      `${painter.bold(name)} ${painter.dim(`(${plural(metrics[name]!.count, 'sample')})`)}`,
      ...bins.map(({ count }, index) => {
        return `  ${right(labels[index]!, labelWidth)}  ${left(bar(count / most, room), room)}  ${right(counts[index]!, countWidth)}`;
      }),
      ...(censored === 0 ? [] : [painter.warn(`  ${withCommas(censored)} ${whyCensored(metrics[name]!)}`)]),
    ];
  });
}

/** Returns the number of decimals needed to distinguish the edges of bins of this width. */
function decimalsOf(width: number): number {
  const enough = [0, 1, 2, 3].find((decimals) => Math.abs(width - Number(width.toFixed(decimals))) < 1e-9);
  return enough ?? 3;
}

/** Draws a histogram bar. A non-zero value always gets a visible bar. */
function bar(share: number, width: number): string {
  const length = Math.round(share * width * 8);
  const drawn = share > 0 ? Math.max(1, length) : 0;
  return '█'.repeat(Math.floor(drawn / 8)) + eighths[drawn % 8]!;
}
