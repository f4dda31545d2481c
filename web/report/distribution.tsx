import { duration, plural } from '../../src/core/base/text/quantities.ts';
import type { Distribution } from '../../src/report/page/distribution.ts';
import { Glyph } from './verdict.tsx';

/** Heights in pixels. Horizontal positions are percentages, so the text keeps its size at any width. */
const HEIGHT = 236;
const BASELINE = 214;
const TALLEST_BAR = 164;
const LOWEST_BAR = 2;
const LABEL_HEIGHT = 15;
const TICKS_AT_MOST = 6;
/** The numbers of bins between two ticks that give round times. */
const TICK_STEPS = [1, 2, 5, 10, 20];
const BAR_SHARE = 0.86;

/** A histogram of a duration. Each bound is a line, and the side beyond it is shaded. */
export function DistributionChart({ name, samples, unfinished, bins, bounds }: Distribution) {
  const endUs = bins.at(-1)!.to;
  const at = (us: number) => `${(100 * us) / endUs}%`;
  const most = Math.max(...bins.map(({ count }) => count));
  const tickStep = TICK_STEPS.find((step) => bins.length / step <= TICKS_AT_MOST)!;
  // The label of a tick near the end would leave the picture.
  const ticks = bins.filter((_, index) => index % tickStep === 0 && bins.length - index >= tickStep / 2);
  const limits = bounds.flatMap(({ limits: own, verdict }) => own.map((limit) => ({ ...limit, verdict })));
  return (
    <section class="panel distribution">
      <h2>
        {name} <small>{plural(samples, 'sample')}</small>
      </h2>
      <svg
        width="100%"
        height={HEIGHT}
        role="img"
        aria-label={`The distribution of ${name}, from 0 to ${duration(endUs)}`}
      >
        {limits.map(({ us, isUpper }, index) => (
          <rect
            key={index}
            class="beyond"
            x={isUpper ? at(us) : 0}
            width={at(isUpper ? endUs - us : us)}
            height={BASELINE}
          />
        ))}
        <line class="rule" x2="100%" y1={BASELINE - TALLEST_BAR} y2={BASELINE - TALLEST_BAR} />
        <text y={BASELINE - TALLEST_BAR} dy={-4}>
          {plural(most, 'sample')}
        </text>
        {bins
          .filter(({ count }) => count > 0)
          .map(({ from, to, count }) => {
            const height = Math.max(LOWEST_BAR, (TALLEST_BAR * count) / most);
            return (
              <rect
                key={from}
                class="bin"
                x={at(from)}
                y={BASELINE - height}
                width={at((to - from) * BAR_SHARE)}
                height={height}
                rx={1.5}
              >
                <title>{`${duration(from)} to ${duration(to)}: ${plural(count, 'sample')}`}</title>
              </rect>
            );
          })}
        <line class="axis" x2="100%" y1={BASELINE} y2={BASELINE} />
        {ticks.map(({ from }) => (
          <g key={from}>
            <line class="axis" x1={at(from)} x2={at(from)} y1={BASELINE} y2={BASELINE + 4} />
            <text x={at(from)} y={HEIGHT - 4} text-anchor={from === 0 ? 'start' : 'middle'}>
              {from === 0 ? 0 : duration(from)}
            </text>
          </g>
        ))}
        {limits.map(({ us, isUpper, verdict }, index) => {
          const isLabelLeft = us > endUs / 2;
          return (
            <g key={index} class={`bound ${verdict}`}>
              <line x1={at(us)} x2={at(us)} y2={BASELINE} />
              <text
                x={at(us)}
                dx={isLabelLeft ? -6 : 6}
                y={LABEL_HEIGHT * (index + 1)}
                text-anchor={isLabelLeft ? 'end' : 'start'}
              >
                {`${isUpper ? 'at most' : 'at least'} ${duration(Math.round(us))}`}
              </text>
            </g>
          );
        })}
      </svg>
      {bounds.map(({ text, outcome, verdict }) => (
        <p key={text} class="footnote">
          <Glyph verdict={verdict} /> {text}
          {outcome !== '' && `: ${outcome}`}
        </p>
      ))}
      {unfinished > 0 && (
        <p class="footnote">Not drawn: {plural(unfinished, 'sample')} unfinished at the end of the run.</p>
      )}
    </section>
  );
}
