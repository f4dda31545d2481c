import { Fragment } from 'preact';
import type { ScenarioPage, SweepPage } from '../../src/report/page/sweep-page.js';
import { Preformatted } from '../preformatted.js';
import { Comparison } from './comparison.js';
import { HeatMap } from './heat-map.js';
import { glyphs, Scenario } from './scenario.js';

const ranks = { fail: 0, inconclusive: 1, pass: 2 } as const;

function byVerdict(a: Pick<SweepPage, 'verdict'>, b: Pick<SweepPage, 'verdict'>): number {
  return ranks[a.verdict] - ranks[b.verdict];
}

/** The report of a sweep, with failures first. */
export function Report({ sweep }: { readonly sweep: SweepPage }) {
  const { scenarios, version, comparison, hunt, rows } = sweep;
  const parts = [
    hunt && {
      verdict: hunt.verdict,
      content: hunt.text.trim() !== '' && (
        <details key="hunt" class="hunt" open={hunt.verdict !== 'pass'}>
          <summary>Hunt</summary>
          <Preformatted>{hunt.text}</Preformatted>
        </details>
      ),
    },
    { verdict: scenarios.toSorted(byVerdict)[0]?.verdict ?? 'pass', content: <Scenarios key="sweep" sweep={sweep} /> },
    comparison && {
      verdict: comparison.verdict,
      content: (
        <Fragment key="comparison">
          <h2>{comparison.summary}</h2>
          <Comparison comparison={comparison} />
        </Fragment>
      ),
    },
  ].filter((part) => part !== undefined && part !== null);
  return (
    <main class="report" aria-busy="false">
      <h1 class={`headline ${sweep.verdict}`}>{headline(sweep)}</h1>
      {rows !== undefined && <Verdicts rows={rows} />}
      {parts.toSorted(byVerdict).map(({ content }) => content)}
      <p class="by">splitbrain {version}</p>
    </main>
  );
}

function Verdicts({ rows }: { readonly rows: NonNullable<SweepPage['rows']> }) {
  return (
    <table class="verdicts">
      <tr>
        <th>verdict</th>
        <th>scenario</th>
        <th>result</th>
      </tr>
      {rows.map(({ verdict, label, file, reason }) => (
        <tr key={`${file} ${label}`}>
          <td class={verdict}>{`${glyphs[verdict]} ${verdict}`}</td>
          <td>{label}</td>
          <td>{reason}</td>
        </tr>
      ))}
    </table>
  );
}

function Scenarios({ sweep }: { readonly sweep: SweepPage }) {
  const { scenarios, rows, skipped = [] } = sweep;
  const ordered = scenarios.toSorted((a, b) => byVerdict(a.regression ?? a, b.regression ?? b));
  return (
    <>
      {rows !== undefined && <h2>This sweep</h2>}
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
    </>
  );
}

function headline({ verdict, totals, scenarios, rows, skipped = [] }: SweepPage): string {
  if (rows !== undefined || scenarios.length !== 1 || skipped.length > 0) return `${verdict.toUpperCase()}: ${totals}`;
  const { label, seeds } = scenarios[0]!;
  const ran = `${seeds.run.toLocaleString('en')} ${seeds.run === 1 ? 'seed' : 'seeds'}`;
  return `${verdict.toUpperCase()}: ${label} (${ran})`;
}

/** Groups the scenarios that one file expands to through its variants and matrix. */
function familiesOf(scenarios: readonly ScenarioPage[]): readonly (readonly ScenarioPage[])[] {
  const families = Map.groupBy(
    // The cells of a search ran with different values, so their metrics are not comparable.
    scenarios.filter(({ axes, threshold }) => axes.length > 0 && threshold === undefined),
    ({ source, name }) => `${source} ${name}`,
  );
  return [...families.values()].filter(({ length }) => length > 1);
}
