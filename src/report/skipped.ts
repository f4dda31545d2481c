import type { Scenario } from '../core/scenario/scenario.ts';
import { labelOf } from './label.ts';
import type { Painter } from './painter.ts';
import type { ReportSuite } from './reporters/command-report.ts';
import { hang, printable, wrap } from './terminal/text.ts';

/** Returns `skipped`, followed by the reason if there is one. */
export function skipText({ skip }: Scenario): string {
  return printable(skip?.reason == null ? 'skipped' : `skipped: ${skip.reason}`);
}

/** Returns one line per skipped scenario, such as `– SKIP  lock[crash]: the reason`. */
export function skippedLines(skipped: readonly Scenario[], painter: Painter, columns: number): readonly string[] {
  return skipped.flatMap((scenario) => {
    const text = `${labelOf(scenario)}${scenario.skip?.reason == null ? '' : `: ${printable(scenario.skip.reason)}`}`;
    return hang(`${painter.warn('– SKIP')}  `, wrap(text, columns - 8));
  });
}

/** Reports an argument that matches no scenario file as an inconclusive test case. */
export function unmatchedSuite(argument: string): ReportSuite {
  const message = 'no scenario file matches';
  return {
    name: argument,
    file: argument,
    cases: [{ name: 'every seed', verdict: 'inconclusive', message, text: '' }],
  };
}
