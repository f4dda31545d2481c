import type { ComponentChildren } from 'preact';
import type { ExpectationResult, Verdict } from '../../src/core/runner/scenario-result.ts';

type CheckVerdict = ExpectationResult['verdict'];

const GLYPHS = { pass: '✔', fail: '✖', inconclusive: '◌', 'not-judged': '–' } as const;
const RANKS = { fail: 0, inconclusive: 1, pass: 2 } as const;

export function byVerdict(a: { readonly verdict: Verdict }, b: { readonly verdict: Verdict }): number {
  return RANKS[a.verdict] - RANKS[b.verdict];
}

export function Glyph({ verdict }: { readonly verdict: CheckVerdict }) {
  return (
    <span class={`glyph ${verdict}`} role="img" aria-label={verdict === 'not-judged' ? 'no verdict' : verdict}>
      {GLYPHS[verdict]}
    </span>
  );
}

export function Badge({ verdict }: { readonly verdict: Verdict }) {
  return <b class={`badge ${verdict}`}>{`${GLYPHS[verdict]} ${verdict.toUpperCase()}`}</b>;
}

interface HeadlineProps {
  readonly verdict: Verdict;
  readonly title: string;
  readonly children?: ComponentChildren;
}

/** The beginning of every report: the verdict, and what it is about. */
export function Headline({ verdict, title, children }: HeadlineProps) {
  return (
    <div class="masthead">
      <h1>
        <Badge verdict={verdict} /> <span>{title}</span>
      </h1>
      {children}
    </div>
  );
}
