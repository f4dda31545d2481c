import type { ScenarioPage, SweepPage } from '../../src/report/page/sweep-page.js';
import { Preformatted } from '../preformatted.js';
import { Comparison } from './comparison.js';
import { HeatMap } from './heat-map.js';
import { Scenario } from './scenario.js';

const ranks = { fail: 0, inconclusive: 1, pass: 2 } as const;

/** The report of a sweep, with failures first. */
export function Report({ sweep }: { readonly sweep: SweepPage }) {
  const { scenarios, version, comparison, skipped = [] } = sweep;
  const ordered = scenarios.toSorted((a, b) => ranks[a.verdict] - ranks[b.verdict]);
  return (
    <main class="report" aria-busy="false">
      <h1 class={`headline ${sweep.verdict}`}>{headline(sweep)}</h1>
      {sweep.hunt !== undefined && (
        <details open={sweep.verdict !== 'pass'}>
          <summary>Hunt</summary>
          <Preformatted>{sweep.hunt}</Preformatted>
        </details>
      )}
      {comparison !== null && (
        <>
          <h2>{comparison.summary}</h2>
          <Comparison comparison={comparison} />
          <h2>This sweep</h2>
        </>
      )}
      {familiesOf(scenarios).map((family) => (
        <HeatMap key={family[0]!.source + family[0]!.name} family={family} />
      ))}
      {ordered.map((scenario) => (
        <Scenario key={scenarios.indexOf(scenario)} scenario={scenario} sweep={sweep} isOnly={scenarios.length === 1} />
      ))}
      {skipped.length > 0 && (
        <ul aria-label="Skipped scenarios">
          {skipped.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
      <p class="by">splitbrain {version}</p>
    </main>
  );
}

function headline({ verdict, totals, scenarios, skipped = [] }: SweepPage): string {
  if (scenarios.length !== 1 || skipped.length > 0) return `${verdict.toUpperCase()}: ${totals}`;
  const { label, seeds } = scenarios[0]!;
  const ran = `${seeds.run.toLocaleString('en')} ${seeds.run === 1 ? 'seed' : 'seeds'}`;
  return `${verdict.toUpperCase()}: ${label} (${ran})`;
}

/** Groups the scenarios that one file expands to through its variants and matrix. */
function familiesOf(scenarios: readonly ScenarioPage[]): readonly (readonly ScenarioPage[])[] {
  const families = Map.groupBy(
    scenarios.filter(({ axes }) => axes.length > 0),
    ({ source, name }) => `${source} ${name}`,
  );
  return [...families.values()].filter(({ length }) => length > 1);
}
