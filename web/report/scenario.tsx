import type { ComponentChildren } from 'preact';
import { plural, withCommas } from '../../src/core/base/text/quantities.ts';
import type { ScenarioPage, SweepPage } from '../../src/report/page/sweep-page.ts';
import { reportedRun } from '../player/linked-run.ts';
import { Preformatted } from '../preformatted.tsx';
import { CheckItems, Checks } from './checks.tsx';
import { Failure } from './failure.tsx';
import { Figures, Table } from './figures.tsx';
import { Threshold } from './threshold.tsx';
import { Badge } from './verdict.tsx';
import { ScenarioIndex, SeedButton } from './watch.tsx';

interface Props {
  readonly scenario: ScenarioPage;
  readonly sweep: SweepPage;
}

/** Shows one of several scenarios as a line that expands to its results. */
export function FoldedScenario({ scenario, sweep, isOpen }: Props & { readonly isOpen: boolean }) {
  const { label, verdict, regression, seeds, cause, threshold, summary, diagnostics } = scenario;
  const warnings = diagnostics.filter(({ severity }) => severity === 'warning').length;
  const reasons = [
    seeds,
    cause,
    threshold?.answer ?? '',
    regression ? `against the baseline: ${regression.reason}` : '',
  ];
  return (
    <details class="scenario" id={`scenario-${sweep.scenarios.indexOf(scenario)}`} open={isOpen}>
      <summary>
        <Badge verdict={regression?.verdict ?? verdict} />
        <strong>{label}</strong>
        <span class="why">
          {reasons.filter((reason) => reason !== '').join(', ')}
          {warnings > 0 && <span class="inconclusive"> · {plural(warnings, 'warning')}</span>}
        </span>
        {!scenario.foldsFigures && <small>{summary.join(' · ')}</small>}
      </summary>
      <Introduction {...scenario} />
      <Results scenario={scenario} sweep={sweep} />
    </details>
  );
}

/** Says what the verdict rests on, and what ran. */
export function Introduction({ verdict, regression, outcome, failedSeeds, about, facts }: ScenarioPage) {
  const passed = regression ? 'Its own checks held in ' : 'Passed in ';
  const start = verdict === 'pass' ? passed : failedSeeds > 0 ? 'Failed in ' : '';
  return (
    <div class="introduction">
      <p class="outcome">{start + outcome}</p>
      {about !== null && <p>{about}</p>}
      <p class="aside">{facts.join(' · ')}</p>
    </div>
  );
}

/** Whatever decided the verdict comes first: a seed's violation, or else the checks that the sweep did not pass. */
export function Results({ scenario, sweep }: Props) {
  const { verdict, threshold, failure, figures, foldsFigures, allChecks, allMetrics } = scenario;
  const seeds = <Seeds scenario={scenario} sweep={sweep} />;
  const example = failure === null ? seeds : <Failure failure={failure}>{seeds}</Failure>;
  const hasViolation = failure?.violation != null;
  return (
    <ScenarioIndex value={sweep.scenarios.indexOf(scenario)}>
      {threshold && <Threshold {...threshold} />}
      {hasViolation && example}
      {verdict !== 'pass' && <Checks {...scenario} />}
      {!foldsFigures && <Figures {...figures} />}
      {verdict === 'pass' && <Checks {...scenario} />}
      {!hasViolation && example}
      <div class="folds">
        {foldsFigures && figures.service.length + figures.tables.length > 0 && (
          <Fold title="Figures">
            <Figures {...figures} />
          </Fold>
        )}
        {failure !== null && failure.details !== '' && (
          <Fold title="Full diagnosis">
            <Preformatted>{failure.details}</Preformatted>
          </Fold>
        )}
        {allChecks.length > 0 && (
          <Fold title="All checks">
            <ul class="checks">
              <CheckItems checks={allChecks} />
            </ul>
          </Fold>
        )}
        {allMetrics.rows.length > 0 && (
          <Fold title={allMetrics.title}>
            <Table {...allMetrics} />
          </Fold>
        )}
      </div>
    </ScenarioIndex>
  );
}

function Fold({ title, children }: { readonly title: string; readonly children: ComponentChildren }) {
  return (
    <details>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

/** The buttons that open seeds in the player. */
function Seeds({ scenario, sweep }: Props) {
  const { toWatch, notable, failedSeeds } = scenario;
  const canPlay = ({ seed }: { readonly seed: number }) =>
    reportedRun(sweep, sweep.scenarios.indexOf(scenario), seed) !== null;
  const playable = toWatch.filter(canPlay);
  if (playable.length === 0) return null;
  const areAlike = playable.every(({ violated }) => violated === playable[0]!.violated);
  // Under this caption, a seed must be one that has failed.
  const others = failedSeeds > 0 ? [] : notable.filter(canPlay);
  return (
    <p class="seed-buttons">
      <span>{failedSeeds > 0 ? 'Watch it fail' : 'Watch a run'}</span>
      {playable.map(({ seed, violated }) => (
        <SeedButton key={seed} sighting={{ seed }}>
          {!areAlike && violated}
        </SeedButton>
      ))}
      {failedSeeds > playable.length && <small>and {withCommas(failedSeeds - playable.length)} more</small>}
      {others.map(({ why, ...sighting }) => (
        <SeedButton key={why + sighting.seed} sighting={sighting}>
          {why}
        </SeedButton>
      ))}
    </p>
  );
}
