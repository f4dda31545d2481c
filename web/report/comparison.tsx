import { useContext } from 'preact/hooks';
import type { ComparedRow, ComparisonPage } from '../../src/report/page/comparison-page.ts';
import type { GateRow } from '../../src/report/reporters/command-report.ts';
import { Preformatted } from '../preformatted.tsx';
import { Badge, byVerdict, Headline } from './verdict.tsx';
import { ScenarioIndex, SeedButton, Sweep, WatchedFigure } from './watch.tsx';
import { WideTable } from './wide-table.tsx';

const width = 180;
const height = 40;
const HEADINGS = ['before', 'after', 'change', 'interval', 'outcome'];
const CHANGE_COLUMN = HEADINGS.indexOf('change');

/** The report of `compare`. */
export function ComparisonReport({ comparison }: { readonly comparison: ComparisonPage }) {
  const { verdict, summary } = comparison;
  return (
    <main class="report" aria-busy="false">
      <Headline verdict={verdict} title={summary} />
      <Comparison comparison={comparison} />
    </main>
  );
}

export function Comparison({ comparison: { scenarios, legend, accept } }: { readonly comparison: ComparisonPage }) {
  const sweep = useContext(Sweep);
  const placed = scenarios.map((scenario, key) => {
    const isSame = ({ label, file }: Pick<GateRow, 'label' | 'file'>) =>
      label === scenario.label && file === scenario.file;
    // In the report of a sweep, a scenario has the same verdict in every part.
    const { verdict } = sweep?.rows?.find(isSame) ?? scenario;
    return { ...scenario, verdict, key, index: sweep?.scenarios.findIndex(isSame) ?? -1 };
  });
  return (
    <section class="comparison">
      {placed.toSorted(byVerdict).map(({ key, index, ...scenario }) => (
        <ScenarioIndex key={key} value={index}>
          <Compared {...scenario} />
        </ScenarioIndex>
      ))}
      <p class="footnote">{legend}</p>
      {accept !== undefined && <Preformatted>{accept}</Preformatted>}
    </section>
  );
}

function Compared(scenario: ComparisonPage['scenarios'][number]) {
  const { label, verdict, scope, isOpen, main = [], related = [], remarks, worstSeed, seeds, metrics } = scenario;
  const { viewCommands } = scenario;
  const canPlay = useContext(Sweep) !== null;
  return (
    <details class="scenario" open={isOpen}>
      <summary>
        <Badge verdict={verdict} />
        <strong>{label}</strong>
        <span class="why">{scope}</span>
      </summary>
      {main.length > 0 && <Changes label={`The main change in ${label}`} metrics={main} />}
      {related.map((line) => (
        <p key={line} class="aside">
          {line}
        </p>
      ))}
      {remarks.map(({ severity, message, replay }) => (
        <div key={message} class={`remark ${severity}`}>
          {message}
          {replay !== null && <Preformatted class="commands">Reproduce: {replay}</Preformatted>}
        </div>
      ))}
      {worstSeed.length > 0 && <Preformatted class="commands">{worstSeed.join('\n')}</Preformatted>}
      {seeds.length > 0 && canPlay && (
        <p class="seed-buttons">
          {seeds.map(({ why, ...sighting }) => (
            <SeedButton key={sighting.seed} sighting={sighting}>
              {why}
            </SeedButton>
          ))}
        </p>
      )}
      {viewCommands.length > 0 && !canPlay && (
        <>
          <p class="aside">To watch the seeds behind these changes, run this where you ran the new sweep:</p>
          <Preformatted class="commands">{viewCommands.join('\n')}</Preformatted>
        </>
      )}
      {metrics.length > 0 && (
        <div class="folds">
          <details>
            <summary>All metrics</summary>
            <Changes label={`All metrics of ${label}`} metrics={metrics} />
          </details>
        </div>
      )}
    </details>
  );
}

function Changes({ label, metrics }: { readonly label: string; readonly metrics: readonly ComparedRow[] }) {
  return (
    <WideTable label={label}>
      <thead>
        <tr>
          <th class="words">metric</th>
          {HEADINGS.map((heading) => (
            <th key={heading}>{heading}</th>
          ))}
          <th>
            seeds <span class="seeds-before">▲ before</span> <span class="seeds-after">▼ after</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {metrics.map((metric) => (
          <tr key={metric.name} class={metric.outcome}>
            <th class="words">{metric.name}</th>
            {metric.cells.map((cell, column) => (
              <td key={column}>
                {column === CHANGE_COLUMN ? <WatchedFigure sighting={metric.worst}>{cell}</WatchedFigure> : cell}
              </td>
            ))}
            <td>
              <Distributions {...metric} />
            </td>
          </tr>
        ))}
      </tbody>
    </WideTable>
  );
}

/**
 * Draws two histograms on a shared axis, with the baseline above the axis and the new report below it. Bar heights are
 * fractions of the seeds.
 */
function Distributions({ name, histogram, limits: [from, to] }: ComparedRow) {
  if (histogram.from === histogram.to) return <small>{from} in every seed</small>;
  const sides = (['before', 'after'] as const).map((side) => {
    const seeds = histogram[side].reduce((sum, count) => sum + count, 0);
    return { side, fractions: histogram[side].map((count) => count / seeds) };
  });
  const most = Math.max(...sides.flatMap(({ fractions }) => fractions));
  const step = width / histogram.before.length;
  return (
    <figure>
      <small>{from}</small>
      <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} role="img">
        <title>{`${name}: the seeds of both reports, from ${from} to ${to}`}</title>
        <rect class="seeds-axis" y={height / 2 - 0.5} width={width} height={1} />
        {sides.flatMap(({ side, fractions }) =>
          fractions.map((fraction, bin) => {
            const tall = fraction === 0 ? 0 : Math.max(1, (fraction / most) * (height / 2 - 2));
            const y = side === 'before' ? height / 2 - 1 - tall : height / 2 + 1;
            return (
              <rect key={side + bin} class={`seeds-${side}`} x={bin * step} y={y} width={step - 1} height={tall} />
            );
          }),
        )}
      </svg>
      <small>{to}</small>
    </figure>
  );
}
