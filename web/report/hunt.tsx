import { useLayoutEffect } from 'preact/hooks';
import type { FindingPage, HuntPage } from '../../src/report/page/hunt-page.ts';
import { findingKey } from '../player/linked-run.ts';
import { Preformatted } from '../preformatted.tsx';
import { Explanation } from './failure.tsx';
import { leaveReport, restorePlace } from './place.ts';
import { Badge, Headline } from './verdict.tsx';

/** The report of `hunt`. */
export function HuntReport({ hunt }: { readonly hunt: HuntPage }) {
  useLayoutEffect(restorePlace, []);
  return (
    <main class="report" aria-busy="false">
      <Headline verdict={hunt.verdict} title={hunt.title} />
      <Hunt hunt={hunt} />
    </main>
  );
}

export function Hunt({ hunt: { findings, text } }: { readonly hunt: HuntPage }) {
  return (
    <>
      {findings.map((finding, index) => (
        <Finding key={index} finding={finding} index={index} />
      ))}
      <div class="folds">
        <details open={findings.length === 0}>
          <summary>Full report of the hunt</summary>
          <Preformatted>{text}</Preformatted>
        </details>
      </div>
    </>
  );
}

function Finding({ finding, index }: { readonly finding: FindingPage; readonly index: number }) {
  const { title, verdict, message, facts, failure, command, run } = finding;
  return (
    <section class={verdict === 'fail' ? 'panel finding violation' : 'panel finding'}>
      <h2>
        {verdict !== null && <Badge verdict={verdict} />} {title}
      </h2>
      {/* The diagram shows the saved scenario, whose nodes and values may differ from those of the seed. */}
      <p class="statement">{failure?.violation?.message ?? message}</p>
      {facts.length > 0 && <p class="aside">{facts.join(' · ')}</p>}
      {failure !== null && <Explanation {...failure} />}
      {typeof run === 'string' ? (
        <p class="aside">The page cannot play this finding. {run}</p>
      ) : (
        <p class="seed-buttons">
          <button type="button" aria-label={`Play ${title}`} onClick={() => leaveReport({ run: findingKey(index) })}>
            ▶ Play
          </button>
        </p>
      )}
      {command !== null && <Preformatted class="commands">{command}</Preformatted>}
    </section>
  );
}
