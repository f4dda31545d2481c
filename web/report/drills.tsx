import { Fragment } from 'preact';
import type { DrillsPage } from '../../src/report/page/drills-page.ts';
import type { ScenarioPage } from '../../src/report/page/sweep-page.ts';
import { Glyph } from './verdict.tsx';
import { ScenarioIndex, WatchedFigure } from './watch.tsx';
import { WideTable } from './wide-table.tsx';

interface DrillsProps {
  readonly drills: DrillsPage;
  readonly scenarios: readonly ScenarioPage[];
}

/** Lists the drills of a file, the worst first. The name of each opens its worst seed. */
export function Drills({ drills, scenarios }: DrillsProps) {
  const { name, about, facts, tables, notes, conclusion } = drills;
  return (
    <section class="panel drills">
      <h2>
        {name} <small>{facts}</small>
      </h2>
      {about !== null && <p class="aside">{about}</p>}
      {tables.map((table) => (
        <Fragment key={table.title}>
          {table.title !== null && <h3>{table.title}</h3>}
          {table.weakPoints !== null && <p class="weak-points">{table.weakPoints}</p>}
          <Table table={table} drills={drills} scenarios={scenarios} />
        </Fragment>
      ))}
      {conclusion && <p>{conclusion}</p>}
      {notes.map((note) => (
        <p key={note} class="footnote">
          {note}
        </p>
      ))}
    </section>
  );
}

function Table({ table, drills, scenarios }: DrillsProps & { readonly table: DrillsPage['tables'][number] }) {
  const { name, columns, members, worstSeeds } = drills;
  return (
    <WideTable label={table.title ?? name}>
      <thead>
        <tr>
          <th class="words">drill</th>
          <th class="words">outcome</th>
          {columns.map(({ title, statistic }) => (
            <th key={title + statistic}>
              {title} <small>{statistic}</small>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map(({ member, name: drill, outcome, why, cells }) => {
          const scenario = scenarios[members[member]!]!;
          return (
            <tr key={drill}>
              <th class="words drill">
                <span class="drill-name">
                  <Glyph verdict={(scenario.regression ?? scenario).verdict} />
                  <ScenarioIndex value={members[member]!}>
                    <WatchedFigure sighting={worstSeeds[member] ?? undefined}>{drill}</WatchedFigure>
                  </ScenarioIndex>
                </span>
              </th>
              <td class="words outcome">
                {outcome}
                {why !== null && <small class="drill-reason">{why}</small>}
              </td>
              {cells.map(({ verdict, text }, column) => (
                <td key={column} class={verdict === 'fail' ? 'fail' : undefined}>
                  {verdict !== undefined && <Glyph verdict={verdict} />} {text}
                </td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </WideTable>
  );
}
