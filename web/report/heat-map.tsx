import { useSignal } from '@preact/signals';
import type { ScenarioPage } from '../../src/report/page/sweep-page.js';

/**
 * Shows the variants or matrix of a file with one cell per scenario. A darker cell means a worse metric value, and a
 * red cell means a failure.
 */
export function HeatMap({ family }: { readonly family: readonly ScenarioPage[] }) {
  const names = [...new Set(family.flatMap(({ metrics }) => metrics.map(({ name }) => name)))];
  const asked = family.flatMap(({ expectations }) => expectations.filter(({ kind }) => kind === 'metric'));
  const missed = asked.find(({ verdict }) => verdict === 'fail') ?? asked[0];
  const chosen = useSignal(names.find((name) => missed?.name.split('.')[0] === name) ?? names[0] ?? '');
  const columns = [...new Set(family.map(({ axes }) => axes.at(-1)!.value))];
  const rowOf = ({ axes }: ScenarioPage) =>
    axes
      .slice(0, -1)
      .map(({ path, value }) => (path === 'variant' ? value : `${path}=${value}`))
      .join(', ');
  const rows = [...new Set(family.map(rowOf))];
  const values = family.flatMap(({ metrics }) => metrics.find(({ name }) => name === chosen.value)?.p99 ?? []);
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return (
    <section class="family">
      <h2>
        {family[0]!.name}
        <label>
          {' '}
          p99 of{' '}
          <select
            value={chosen.value}
            onChange={(event) => {
              chosen.value = event.currentTarget.value;
            }}
          >
            {names.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      </h2>
      <table>
        <thead>
          <tr>
            <th>{family[0]!.axes.at(-1)!.path}</th>
            {columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row}>
              <th>{row}</th>
              {columns.map((column) => {
                const scenario = family.find((each) => rowOf(each) === row && each.axes.at(-1)!.value === column);
                if (scenario === undefined) return <td key={column} />;
                const metric = scenario.metrics.find(({ name }) => name === chosen.value);
                // A measurement that was unfinished at the end of the run counts as the worst value.
                const heat =
                  metric?.p99 == null
                    ? Number(metric !== undefined)
                    : (metric.p99 - least) / Math.max(1e-9, most - least);
                return (
                  <td key={column} class={scenario.verdict} style={{ '--heat': `${Math.round(heat * 45)}%` }}>
                    {scenario.verdict === 'pass' ? '' : scenario.verdict === 'fail' ? '✖ ' : '◌ '}
                    {metric?.figures[2] ?? '–'}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
