import type { HistoriesPage } from '../../src/report/page/opening.ts';
import { historyTotals } from '../../src/report/reporters/histories.ts';
import type { CheckVerdict } from '../../src/tools/check/report/histories/checked-history.ts';
import { viewport } from '../player/viewport.ts';
import { Preformatted } from '../preformatted.tsx';
import { byVerdict, Headline } from '../report/verdict.tsx';
import { HistoryDiagram } from './diagram.tsx';

/** Below this window width, the report has shorter lines. */
const WIDE_FROM = 860;

const words: Readonly<Record<CheckVerdict, string>> = {
  fail: 'fails',
  inconclusive: 'is inconclusive',
  pass: 'holds',
};

/** Shows each checked history as a diagram above its text report, worst first. */
export function Histories({ histories }: { readonly histories: HistoriesPage }) {
  const isNarrow = viewport.value.width < WIDE_FROM;
  const ordered = histories.toSorted(byVerdict);
  const areSeveral = ordered.length > 1;
  const Heading = areSeveral ? 'h2' : 'h1';
  return (
    <main class="report histories" aria-busy="false">
      {areSeveral && (
        <Headline verdict={ordered[0]!.verdict} title={historyTotals(ordered.map(({ verdict }) => verdict))} />
      )}
      {ordered.map(({ file, model, verdict, text, narrowText, picture }) => (
        <section key={file}>
          <Heading class={`headline ${verdict}`}>
            {file} {words[verdict]} <small>{model}</small>
          </Heading>
          {picture !== null && <HistoryDiagram picture={picture} />}
          <Preformatted class={isNarrow ? 'narrow' : 'wide'}>{isNarrow ? narrowText : text}</Preformatted>
        </section>
      ))}
    </main>
  );
}
