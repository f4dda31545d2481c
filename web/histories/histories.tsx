import type { CheckVerdict } from '../../src/features/check/report/histories/checked-history.js';
import type { HistoriesPage } from '../../src/report/page/opening.js';
import { Preformatted } from '../preformatted.js';
import { HistoryDiagram } from './diagram.js';

const words: Readonly<Record<CheckVerdict, string>> = {
  fail: 'fails',
  inconclusive: 'is inconclusive',
  pass: 'holds',
};

/** Shows each checked history as a diagram above its text report. */
export function Histories({ histories }: { readonly histories: HistoriesPage }) {
  return (
    <main class="report histories" aria-busy="false">
      {histories.map(({ file, model, verdict, text, picture }) => (
        <section key={file}>
          <h1 class={`headline ${verdict}`}>
            {file} {words[verdict]} <small>{model}</small>
          </h1>
          {picture !== null && <HistoryDiagram picture={picture} />}
          <Preformatted>{text}</Preformatted>
        </section>
      ))}
    </main>
  );
}
