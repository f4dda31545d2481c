import type { FiguresPage, FigureTable, Remark } from '../../src/report/page/figures-page.ts';
import { DistributionChart } from './distribution.tsx';
import { ResponsesChart } from './responses.tsx';
import { WatchedFigure } from './watch.tsx';
import { WideTable } from './wide-table.tsx';

/** The figures of the terminal's report, and the distributions of the durations. */
export function Figures({ service, responses, distributions, tables, remarks }: FiguresPage) {
  return (
    <>
      {service.length > 0 && (
        <dl class="tiles">
          {service.map(({ name, value, remark, isAlarming, sighting }) => (
            <div key={name} class="panel">
              <dt>{name}</dt>
              <dd>
                <strong class={isAlarming ? 'inconclusive' : undefined}>
                  <WatchedFigure sighting={sighting}>{value}</WatchedFigure>
                </strong>{' '}
                <small>{remark}</small>
              </dd>
            </div>
          ))}
        </dl>
      )}
      {responses && <ResponsesChart {...responses} />}
      <div class="panels">
        {distributions.map((distribution) => (
          <DistributionChart key={distribution.name} {...distribution} />
        ))}
        {tables.map((table) => (
          <section key={table.title} class="panel">
            <h2>
              {table.title} <small>{table.scope}</small>
            </h2>
            <Table {...table} />
          </section>
        ))}
      </div>
      {remarks.map((remark) => (
        <Sentence key={remark.text} {...remark} />
      ))}
    </>
  );
}

function Sentence({ subject, text, sighting }: Remark) {
  const [figure, ...explanation] = text.split(/(?=: )/);
  return (
    <p class="remark">
      {subject !== '' && <b>{subject}: </b>}
      <WatchedFigure sighting={sighting}>{figure}</WatchedFigure>
      {explanation}
    </p>
  );
}

export function Table({ title, headings, rows, notes }: FigureTable) {
  return (
    <>
      {rows.length > 0 && (
        <WideTable label={title}>
          <thead>
            <tr>
              <th class="words">metric</th>
              {headings.map((heading) => (
                <th key={heading}>{heading}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ name, about, cells }) => (
              <tr key={name}>
                <th class="words metric">
                  {name} <small>{about}</small>
                </th>
                {cells.map(({ text, sighting }, column) => (
                  <td key={headings[column]}>
                    <WatchedFigure sighting={sighting}>{text}</WatchedFigure>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </WideTable>
      )}
      {notes.map((note) => (
        <p key={note} class="footnote">
          {note}
        </p>
      ))}
    </>
  );
}
