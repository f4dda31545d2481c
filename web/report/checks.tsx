import type { CheckRow, ScenarioPage } from '../../src/report/page/sweep-page.ts';
import { Glyph } from './verdict.tsx';
import { WatchedFigure, WithSeeds } from './watch.tsx';

/** The checks, the account of what was not checked, and the warnings. */
export function Checks({ checks, passed, diagnostics }: ScenarioPage) {
  if (checks.length + passed.length + diagnostics.length === 0) return null;
  return (
    <section class="panel">
      <h2>Checks</h2>
      <ul class="checks">
        <CheckItems checks={checks} />
        {passed.map(({ heading, names }) => (
          <li key={heading}>
            <Glyph verdict="pass" />
            <span>
              <span class="aside">{heading} </span>
              {names.join(', ')}
            </span>
          </li>
        ))}
        {diagnostics.map(({ severity, text }) => (
          <li key={text}>
            <Glyph verdict={severity === 'fail' ? 'fail' : 'inconclusive'} />
            <span class={severity === 'note' ? 'aside' : undefined}>
              <WithSeeds text={text} />
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function CheckItems({ checks }: { readonly checks: readonly CheckRow[] }) {
  return checks.map(({ kind, verdict, text, outcome, sighting }, index) => (
    <li key={index}>
      <Glyph verdict={verdict} />
      <span>
        {kind !== 'metric' && <span class="aside">{kind === 'violated' ? 'expected to violate' : kind} </span>}
        {text}
      </span>
      <span class={verdict === 'fail' ? 'fail' : 'aside'}>
        <WatchedFigure sighting={sighting}>{outcome}</WatchedFigure>
      </span>
    </li>
  ));
}
