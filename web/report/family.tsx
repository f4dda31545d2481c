import type { FamilyPage } from '../../src/report/page/family-page.ts';
import type { ScenarioPage } from '../../src/report/page/sweep-page.ts';
import { Badge, Glyph } from './verdict.tsx';
import { ScenarioIndex, WatchedFigure } from './watch.tsx';
import { WideTable } from './wide-table.tsx';

/** Compares the variants and the matrix of a file, with one column for each scenario. */
export function Family({
  family,
  scenarios,
}: {
  readonly family: FamilyPage;
  readonly scenarios: readonly ScenarioPage[];
}) {
  const { name, about, facts, members, sightings, axes, rows, notes, conclusion } = family;
  const regressions = members.map((member) => scenarios[member]!.regression);
  return (
    <section class="panel family">
      <h2>
        {name} <small>{facts}</small>
      </h2>
      {about !== null && <p class="aside">{about}</p>}
      <WideTable label={name}>
        <thead>
          {axes.map((axis) => (
            <tr key={axis.name}>
              <th class="words">{axis.name}</th>
              {axis.cells.map(({ text }, column) => (
                <th key={column}>{text}</th>
              ))}
            </tr>
          ))}
        </thead>
        <tbody>
          <tr>
            <th class="words">verdict</th>
            {members.map((member) => (
              <td key={member}>
                <Badge verdict={(scenarios[member]!.regression ?? scenarios[member]!).verdict} />
              </td>
            ))}
          </tr>
          <tr>
            <th class="words">seeds</th>
            {members.map((member) => (
              <td key={member} class="count">
                {scenarios[member]!.seeds}
              </td>
            ))}
          </tr>
          {regressions.some((each) => each !== undefined) && (
            <tr>
              <th class="words">against the baseline</th>
              {regressions.map((regression, column) => (
                <td key={column} title={regression?.reason}>
                  {regression && (regression.verdict === 'fail' ? 'worse' : 'undecided')}
                </td>
              ))}
            </tr>
          )}
          {rows.map((row, index) => (
            <tr key={row.name}>
              <th class="words">{row.name}</th>
              {row.cells.map((cell, column) => (
                <td key={column} class={cell.verdict === 'fail' ? 'fail' : undefined}>
                  {cell.verdict !== undefined && <Glyph verdict={cell.verdict} />}{' '}
                  <ScenarioIndex value={members[column]!}>
                    <WatchedFigure sighting={sightings[index]![column] ?? undefined}>{cell.text}</WatchedFigure>
                  </ScenarioIndex>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </WideTable>
      {conclusion && <p>{conclusion}</p>}
      {notes.map((note) => (
        <p key={note} class="footnote">
          {note}
        </p>
      ))}
    </section>
  );
}
