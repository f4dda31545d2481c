import { Fragment } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { SweepPage } from '../../src/report/page/sweep-page.ts';
import { Comparison } from './comparison.tsx';
import { Drills } from './drills.tsx';
import { Family } from './family.tsx';
import { Hunt } from './hunt.tsx';
import { restorePlace } from './place.ts';
import { FoldedScenario, Introduction, Results } from './scenario.tsx';
import { Badge, byVerdict, Headline } from './verdict.tsx';
import { Sweep } from './watch.tsx';
import { WideTable } from './wide-table.tsx';

/** The report of a sweep. It begins with the verdict, and continues with whatever decided it. */
export function Report({ sweep }: { readonly sweep: SweepPage }) {
  const { verdict, scenarios, version, isOneScenario } = sweep;
  const [first] = scenarios;
  useLayoutEffect(restorePlace, []);
  return (
    <Sweep value={sweep}>
      <main class="report" aria-busy="false">
        {isOneScenario ? (
          <>
            <Headline verdict={verdict} title={first!.label}>
              <Introduction {...first!} />
            </Headline>
            <Results scenario={first!} sweep={sweep} />
          </>
        ) : (
          <Parts sweep={sweep} />
        )}
        <p class="footnote">splitbrain {version}</p>
      </main>
    </Sweep>
  );
}

/** The scenarios, the hunt and the comparison with a baseline, worst first. */
function Parts({ sweep }: { readonly sweep: SweepPage }) {
  const { scenarios, comparison, hunt, rows } = sweep;
  const parts = [
    hunt && {
      verdict: hunt.verdict,
      content: (
        <Fragment key="hunt">
          <h2>{hunt.title}</h2>
          <Hunt hunt={hunt} />
        </Fragment>
      ),
    },
    { verdict: scenarios.toSorted(byVerdict)[0]?.verdict ?? 'pass', content: <Scenarios key="sweep" sweep={sweep} /> },
    comparison && {
      verdict: comparison.verdict,
      content: (
        <Fragment key="comparison">
          <h2>Against the baseline</h2>
          <Comparison comparison={comparison} />
        </Fragment>
      ),
    },
  ].filter((part) => part !== undefined && part !== null);
  return (
    <>
      <Headline verdict={sweep.verdict} title={sweep.totals} />
      {rows !== undefined && <Verdicts rows={rows} />}
      {parts.toSorted(byVerdict).map(({ content }) => content)}
    </>
  );
}

function Verdicts({ rows }: { readonly rows: NonNullable<SweepPage['rows']> }) {
  return (
    <div class="panel verdicts">
      <WideTable label="Verdicts">
        <thead>
          <tr>
            <th>verdict</th>
            <th>scenario</th>
            <th>result</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ verdict, label, file, reason }) => (
            <tr key={`${file} ${label}`}>
              <td>
                <Badge verdict={verdict} />
              </td>
              <td>{label}</td>
              <td>{reason}</td>
            </tr>
          ))}
        </tbody>
      </WideTable>
    </div>
  );
}

function Scenarios({ sweep }: { readonly sweep: SweepPage }) {
  const { scenarios, families, drills, rows, skipped = [] } = sweep;
  const ordered = scenarios.toSorted((a, b) => byVerdict(a.regression ?? a, b.regression ?? b));
  const worst = ordered.find(({ verdict }) => verdict !== 'pass');
  return (
    <>
      {rows !== undefined && <h2>This sweep</h2>}
      {drills.map((each) => (
        <Drills key={each.members[0]} drills={each} scenarios={scenarios} />
      ))}
      {families.map((family) => (
        <Family key={family.members[0]} family={family} scenarios={scenarios} />
      ))}
      <div class="scenarios">
        {ordered.map((scenario) => (
          <FoldedScenario
            key={scenarios.indexOf(scenario)}
            scenario={scenario}
            sweep={sweep}
            isOpen={scenario === worst}
          />
        ))}
      </div>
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
