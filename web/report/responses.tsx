import { duration, figure } from '../../src/core/base/text/quantities.ts';
import type { Responses } from '../../src/report/counterexample/responses.ts';

/** Heights in pixels. Horizontal positions are percentages, so the text keeps its size at any width. */
const HEIGHT = 150;
const BASELINE = 116;
const TALLEST_BAR = 96;
const LINE_HEIGHT = 15;
const BAR_SHARE = 0.86;

/** The rate of answers over the time of a run, with the faults marked below. */
export function ResponsesChart({ rates, lengthUs, markers, legend }: Responses) {
  const at = (slice: number) => `${(100 * slice) / rates.length}%`;
  const peak = Math.max(...rates);
  return (
    <section class="panel responses">
      <h2>
        Responses <small>mean of all seeds</small>
      </h2>
      <svg width="100%" height={HEIGHT} role="img" aria-label={`Responses per second, from 0 to ${duration(lengthUs)}`}>
        <line class="rule" x2="100%" y1={BASELINE - TALLEST_BAR} y2={BASELINE - TALLEST_BAR} />
        <text y={BASELINE - TALLEST_BAR} dy={-4}>
          {figure(peak, '1/s')}
        </text>
        {rates.map((rate, slice) => {
          const height = (TALLEST_BAR * rate) / peak;
          return (
            <rect key={slice} class="bin" x={at(slice)} y={BASELINE - height} width={at(BAR_SHARE)} height={height}>
              <title>{figure(rate, '1/s')}</title>
            </rect>
          );
        })}
        <line class="axis" x2="100%" y1={BASELINE} y2={BASELINE} />
        {markers.map(({ glyph, cell, text }) => (
          <text key={text} x={at(cell! + BAR_SHARE / 2)} y={BASELINE + LINE_HEIGHT} text-anchor="middle">
            {glyph}
          </text>
        ))}
        <text y={BASELINE + 2 * LINE_HEIGHT}>0</text>
        <text x="100%" y={BASELINE + 2 * LINE_HEIGHT} text-anchor="end">
          {duration(lengthUs)}
        </text>
      </svg>
      {legend.length > 0 && <p class="footnote">{legend.join(' · ')}</p>}
    </section>
  );
}
