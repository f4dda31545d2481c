import type { CheckVerdict } from '../../src/features/check/report/histories/checked-history.js';
import type { HistoriesPage } from '../../src/report/page/opening.js';
import { viewport } from '../player/viewport.js';
import { Preformatted } from '../preformatted.js';
import { HistoryDiagram } from './diagram.js';

/** Below this window width, the report has shorter lines. */
const WIDE_FROM = 860;

const words: Readonly<Record<CheckVerdict, string>> = {
  fail: 'fails',
  inconclusive: 'is inconclusive',
  pass: 'holds',
};

/** Shows each checked history as a diagram above its text report. */
export function Histories({ histories }: { readonly histories: HistoriesPage }) {
  const isNarrow = viewport.value.width < WIDE_FROM;
  return (
    <main class="report histories" aria-busy="false">
      {histories.map(({ file, model, verdict, text, narrowText, picture }) => (
        <section key={file}>
          <h1 class={`headline ${verdict}`}>
            {file} {words[verdict]} <small>{model}</small>
          </h1>
          {picture !== null && <HistoryDiagram picture={picture} />}
          <Preformatted class={isNarrow ? 'narrow' : 'wide'}>{isNarrow ? narrowText : text}</Preformatted>
        </section>
      ))}
    </main>
  );
}
