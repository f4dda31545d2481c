import type { MetricPage, ScenarioPage, SweepPage } from '../../src/report/page/sweep-page.js';
import { reportedRun } from '../player/linked-run.js';
import { open } from '../player/simulator.js';
import { Preformatted } from '../preformatted.js';
import { Histogram } from './histogram.js';

interface Props {
  readonly scenario: ScenarioPage;
  readonly sweep: SweepPage;
  readonly isOnly: boolean;
}

export const glyphs = { pass: '✔', fail: '✖', inconclusive: '◌', 'not-judged': '·' } as const;

/** Shows one scenario as a summary line that expands to the full results. */
export function Scenario({ scenario, sweep, isOnly }: Props) {
  const { label, about, verdict, seeds, toWatch, counterexample, expectations, diagnostics, metrics } = scenario;
  const overall = scenario.regression?.verdict ?? verdict;
  const runOf = (seed: number) => reportedRun(sweep, sweep.scenarios.indexOf(scenario), seed);
  const playable = toWatch.filter(({ seed }) => runOf(seed) !== null);
  return (
    <details
      class={`scenario ${overall}`}
      id={`scenario-${sweep.scenarios.indexOf(scenario)}`}
      open={
        isOnly ||
        scenario.threshold !== undefined ||
        verdict !== 'pass' ||
        diagnostics.some(({ severity }) => severity === 'warning')
      }
    >
      <summary>
        <b>{glyphs[overall]}</b>
        <strong>{label}</strong>
        <span class="why">{scenario.regression ? `Against the baseline: ${scenario.regression.reason}` : about}</span>
        <small>{scenario.summary.join(' · ')}</small>
        <span class="share" title={`${seeds.passed} of ${seeds.run} seeds passed the per-run checks`}>
          <meter min={0} max={Math.max(1, seeds.run)} value={seeds.passed} />
          {seeds.passed} of {seeds.run}
        </span>
      </summary>
      {scenario.threshold && <Threshold {...scenario.threshold} />}
      {playable.length > 0 && (
        <p class="watch">
          {verdict === 'fail' ? 'Watch it fail: ' : 'Watch it: '}
          {playable.map(({ seed, violated }, index) => (
            <button type="button" key={seed} onClick={() => open(runOf(seed)!, false)}>
              ▶ seed {seed} {violated !== (playable[index - 1]?.violated ?? null) && <small>{violated}</small>}
            </button>
          ))}
          {seeds.failed > playable.length && <small>and {seeds.failed - playable.length} more</small>}
        </p>
      )}
      {counterexample !== '' && <Preformatted>{counterexample}</Preformatted>}
      <div class="findings">
        <ul>
          {diagnostics.map(({ severity, text }) => (
            <li key={text} class={severity === 'fail' ? 'fail' : 'inconclusive'}>
              <b>{severity === 'fail' ? glyphs.fail : glyphs.inconclusive}</b> {text}
            </li>
          ))}
          {expectations.map((each) => (
            <li key={`${each.kind} ${each.name}`} class={each.verdict}>
              <b>{glyphs[each.verdict]}</b> {each.kind} <strong>{each.name}</strong> <small>{each.detail}</small>
            </li>
          ))}
        </ul>
        <Metrics metrics={metrics} />
      </div>
    </details>
  );
}

function Threshold({ answer, reason, headings, rows }: NonNullable<ScenarioPage['threshold']>) {
  return (
    <section class="threshold">
      <h2>{answer}</h2>
      <p>{reason}</p>
      <table>
        <thead>
          <tr>
            {headings.map((heading) => (
              <th key={heading}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ value, verdict, figure, length, remark }) => (
            <tr key={value} class={verdict}>
              <td>{value}</td>
              <td>{figure}</td>
              <td class="plot">
                <div style={{ width: `${100 * length}%` }} />
              </td>
              <td>
                <b>{`${glyphs[verdict]} ${verdict}`}</b> {remark}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Metrics({ metrics }: { readonly metrics: readonly MetricPage[] }) {
  if (metrics.length === 0) return null;
  return (
    <table>
      <thead>
        <tr>
          <th>metric</th>
          {['p50', 'p90', 'p99', 'max'].map((name) => (
            <th key={name}>{name}</th>
          ))}
          <th>all samples</th>
        </tr>
      </thead>
      <tbody>
        {metrics.map(({ name, figures, bins, samples }) => (
          <tr key={name}>
            <th>{name}</th>
            {figures.map((figure, index) => (
              <td key={['p50', 'p90', 'p99', 'max'][index]}>{figure}</td>
            ))}
            <td>{bins.length > 1 && <Histogram name={name} bins={bins} samples={samples} />}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
