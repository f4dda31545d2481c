import type { ThresholdPlot } from '../../src/report/threshold.ts';
import { Badge } from './verdict.tsx';
import { WideTable } from './wide-table.tsx';

/** The answer of `find`, and the values that the search tried. */
export function Threshold({ answer, reason, confirmation, headings, rows }: ThresholdPlot) {
  return (
    <section class="panel threshold">
      <h2>{answer}</h2>
      <p>
        {reason} {confirmation}
      </p>
      <WideTable label={answer}>
        <thead>
          <tr>
            <th>{headings[0]}</th>
            <th>{headings[1]}</th>
            <td />
            <th class="words">verdict</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ value, verdict, figure, length, remark }) => (
            <tr key={value}>
              <td>{value}</td>
              <td>{figure}</td>
              <td class="plot">
                <div class={verdict} style={{ width: `${100 * length}%` }} />
              </td>
              <td class="words">
                <Badge verdict={verdict} /> {remark !== verdict && remark}
              </td>
            </tr>
          ))}
        </tbody>
      </WideTable>
    </section>
  );
}
