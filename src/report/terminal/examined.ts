import { displayLabel } from '../../core/base/text/names.ts';
import type { Counts } from '../../core/runner/run-result.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { Painter } from '../painter.ts';
import { flow, headingWidth, printable, section, withCommas } from './text.ts';

/** Lists what each check examined in all seeds, such as `linearizable: read 40, write 38`. */
export function examinedLines({ expectations, evidence }: ScenarioResult, painter: Painter, columns: number) {
  const checks = [...expectations, { name: 'main functions', examined: evidence.examined.mainFunctions }];
  const pieces = checks.flatMap(({ name, examined }) =>
    examined === undefined ? [] : printable(`${displayLabel(name)}: ${inWords(examined)}`),
  );
  return section(painter.dim('examined'), flow(pieces, ' · ', columns - headingWidth));
}

function inWords(counts: Counts): string {
  return (
    Object.entries(counts)
      .map(([unit, count]) => `${unit} ${withCommas(count)}`)
      .join(', ') || 'nothing'
  );
}
