import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { plainPainter } from '../../../src/report/painter.ts';
import { checkLesson } from '../../../src/tools/lessons/check-lesson.ts';
import { withoutAnswers } from '../../../src/tools/lessons/lesson.ts';
import { blockLines } from '../../../src/tools/lessons/lesson-text.ts';
import { readLesson } from '../../../src/tools/lessons/read-lesson.ts';
import { sized } from '../../size.ts';

/** A valid lesson. Each test breaks one part of it. */
const right = `# Who leads?

Three servers.

## One asks

\`\`\`yaml
scenario: one-asks
protocol: { use: raft, electionTimeout: 300ms }
options: { n2: { electionTimeout: 150ms } }
nodes: 3
clients: 1
network: { latency: 10ms }
disk: { sync: 0 }
run: { for: 1s, settle: 500ms, seed: 1 }
\`\`\`

[n2 asks](# "n2 candidate in term 1"). Who will lead?

- [x] n2
- [ ] n1

[n2 leads](# "n2 leader of term 1") [20 ms](#later) later, after [190 ms](#first-leader-time.max), and [stays](#not "n2 steps down").

## Your turn

\`\`\`yaml
scenario: quick
protocol:
  use: raft
  electionTimeout: 600..900ms # ?
nodes: 3
clients: 1
run: { for: 1s, settle: 500ms, seeds: 1..3 }
expect:
  metrics: { first-leader-time.max: { atMost: 400ms } }
\`\`\`

<!-- ? 150..300ms -->
`;

/** Returns the problems of the lesson after one replacement. */
function wrong(text: string, instead: string): readonly string[] {
  expect(right).toContain(text);
  const { lesson, mistakes } = readLesson(
    'test',
    right.replace(text, () => instead),
  );
  const said = mistakes.length > 0 ? mistakes : checkLesson(lesson, 'test.md').filter(({ holds }) => !holds);
  return said.map(({ line, text: what }) => `${line}: ${what}`);
}

describe('the lesson checker', () => {
  it('finds no problems in a valid lesson', () => {
    expect(wrong('Three servers.', 'Three servers, and one leader.')).toEqual([]);
  });

  it.each([
    ['a moment that does not come', 'n2 leader of', 'n1 leader of', /^23: "n1 leader of term 1" never happens/],
    ['a moment that has been', 'n2 leader of term 1', 'n2 votes for itself', /happens at 0.17\d s, not after/],
    ['a wrong time between two moments', '[20 ms]', '[30 ms]', /^23: 30 ms.*the actual value is 20\.\d ms/],
    ['a wrong figure', '[190 ms]', '[19 ms]', /^23: 19 ms {2}first-leader-time.max: the actual value is 19\d\.\d ms/],
    [
      'what does happen',
      '#not "n2 steps down"',
      '#not "succeeds after"',
      /succeeds after {2}must not happen in this interval, but it happens/,
    ],
    ['a time that nothing checks', 'Who will lead?', 'Who will lead after 30 ms?', /^5: '30 ms' is not checked/],
    [
      'a question at no moment',
      '[n2 asks](# "n2 candidate in term 1")',
      'n2 asks',
      /link a moment before the question/,
    ],
    [
      'many seeds where one run is told',
      'seed: 1 }',
      'seeds: 5 }',
      /^8: a lesson shows a single run.*run: { seed: 1 }/,
    ],
    ['a mistake in a scenario, at its line', 'nodes: 3\nclients: 1\nnetwork', 'nods: 3\nnetwork', /test\.md:11:1/],
    [
      'an exercise that is solved already',
      '600..900ms # ?',
      '150..200ms # ?',
      /^28: with the initial value, the exercise already passes/,
    ],
    ['an answer that is none', '<!-- ? 150..300ms -->', '<!-- ? 800ms -->', /passes with 800ms: false/],
    ['an exercise without an answer', '<!-- ? 150..300ms -->', '', /has no reference answer/],
    ['two right answers', '- [ ] n1', '- [x] n1', /^20: a question must have exactly one right answer/],
    [
      'a wrong answer that passes',
      '300ms -->',
      '300ms -->\n<!-- ! 160..300ms -->',
      /fails with 160..300ms: false, it passes/,
    ],
    [
      'a wrong answer with a typo',
      '300ms -->',
      '300ms -->\n<!-- ! 80oms -->',
      /fails with 80oms: false, the value is invalid/,
    ],
    ['a second answer that fails', '300ms -->', '300ms -->\n<!-- ? 700ms -->', /passes with 700ms: false/],
    [
      'a wrong figure in a table',
      'Who will lead?',
      'Who?\n\n|a|\n|-|\n|**[7 ms](#first-leader-time.max)**|',
      /^22: 7 ms/,
    ],
    ['an unchecked time in a list', 'Who will lead?', 'Who?\n\n1. *After 30 ms*', /'30 ms' is not checked/],
  ])('finds %s', (_, text, instead, said) => {
    const found = wrong(text, instead);
    expect(found).not.toEqual([]);
    expect(found.join('\n')).toMatch(said);
  });

  it('lists which nearby values pass if the lesson names no wrong answer', () => {
    const findings = checkLesson(readLesson('test', right).lesson, 'test.md').map(({ text }) => text);
    expect(findings).toContain('fails with 1500..3000ms');
    expect(findings.join('\n')).toContain('also passes with 15..30ms');
  });

  it('reads files saved on other platforms', () => {
    const saved = `\uFEFF${right.replaceAll('\n', '\r\n')}`;
    expect(readLesson('test', saved)).toEqual(readLesson('test', right));
  });

  it('accepts any input and reports the position of each problem', async () => {
    const pieces = fc.constantFrom(
      '# a',
      '## b',
      '- [x] c',
      '- [ ] d',
      '```yaml',
      '```',
      'x: 1 # ?',
      '<!-- ? 1 -->',
      '',
      '[e](# "f")',
    );
    await fc.assert(
      fc.property(fc.array(fc.oneof(pieces, fc.string()), { maxLength: 20 }), (lines) => {
        const { mistakes } = readLesson('any', lines.join('\n'));
        for (const { line } of mistakes)
          expect(line).toBeLessThanOrEqual(Math.max(1, lines.join('\n').split('\n').length + 1));
      }),
      { seed: 1, numRuns: sized(100, 300) },
    );
  });
});

const puzzle = `# Break it

## Two values

\`\`\`yaml
scenario: small
protocol: { use: paxos, start: 0 }
bug: accept-unchecked
nodes: 3
network: { latency: 10ms }
\`\`\`

\`\`\`puzzle
violate: agreement
hint: Start two ballots.
setup: cut n1 n2
solution: |
  fire n1 Propose
  deliver n1 n3 Prepare
  deliver n3 n1 Promise
  fire n2 Propose
  deliver n2 n3 Prepare
  flush
\`\`\`
`;

describe('the checker of a puzzle', () => {
  const forgetful = puzzle.replace('accept-unchecked', 'promise-forgotten').replace('  flush', '  restart n3\n  flush');
  const problemsOf = (markdown: string) => {
    const { lesson, mistakes } = readLesson('test', markdown);
    const found = mistakes.length > 0 ? mistakes : checkLesson(lesson, 'test.md').filter(({ holds }) => !holds);
    return found.map(({ text }) => text).join('\n');
  };

  it('accepts a solution that reaches the goal, and keeps it out of pages', () => {
    expect(problemsOf(forgetful)).toBe('');
    expect(JSON.stringify(withoutAnswers(readLesson('test', forgetful).lesson))).not.toContain('restart n3');
  });

  it.each([
    ['{ n2: { role: leader }, n3: { log: [1] } }', /^$/],
    ['log-mismatch', /waiting for one second/],
    ['split-vote', /the solution reaches split-vote: false/],
    ['{ n2: { log: [2] } }', /the solution reaches .*: false/],
    ['{ n2: { lag: [1] } }', /unknown field 'lag'/],
  ])('checks the goal %s after the given state and steps', (goal, said) => {
    const scenario = [
      'scenario: goal\nprotocol: { use: raft, textbook: true }\nnodes: 3',
      'given: { n1: { log: [1] }, n2: { log: [1] } }\nsteps: [crash n2]',
    ].join('\n');
    const task = `reach: ${goal}\nhint: Elect n2.\nsolution: "restart n2\\nfire n2 Election\\nflush"`;
    expect(problemsOf(`# Goal\n\n## Elect\n\n~~~yaml\n${scenario}\n~~~\n\n~~~puzzle\n${task}\n~~~\n`)).toMatch(said);
  });

  it('finds a puzzle that solves itself', () => {
    expect(problemsOf(puzzle)).toContain('waiting for one second does not solve the puzzle: false');
  });

  it.each([
    ['  restart n3\n', '', 'the solution violates agreement: false'],
    ['deliver n1 n3 Prepare', 'deliver n1 n3 Accept', "'deliver n1 n3 Accept' is not possible"],
    ['violate: agreement', 'violate: agrement', "does not check 'agrement'; expected one of: "],
    ['hint:', 'clue:', "a puzzle has no field 'clue'"],
    ['hint: Start two ballots.\n', '', "a puzzle needs 'hint'"],
  ])('finds the problem if %j becomes %j', (text, instead, said) => {
    expect(problemsOf(forgetful.replace(text, instead))).toContain(said);
  });
});

describe('ordinary Markdown', () => {
  const shown = (markdown: string) => {
    const { lesson, mistakes } = readLesson('test', right.replace('Three servers.', markdown));
    expect(mistakes).toEqual([]);
    return blockLines(lesson.introduction, 60, plainPainter).join('\n');
  };

  it.each([
    ['3. a\n4. b\n   - c', '3. a\n4. b\n   • c'],
    ['> a **b**', '│ a b'],
    ['|N|quorum|\n|-|-|\n|3|`2`|', 'N  quorum\n3  2'],
    ['```python\nif a: b  # ?\n```', '  if a: b  # ?'],
    ['```\nterm: 3\n```', '  term: 3'],
    ['### A *b*', 'A b'],
    ['![A figure](f.png)', '[image: A figure, f.png]'],
    ['<div>a</div>', '<div>a</div>'],
    ['a <u>b</u> &amp; &#8804; `&amp;`<!-- c --> [d][e]\n\n[e]: https://example.org', 'a <u>b</u> & ≤ &amp; d'],
  ])('shows %j', (markdown, text) => {
    expect(shown(markdown)).toBe(text);
  });

  it('keeps the formatting and the feedback of an option', () => {
    const { lesson } = readLesson('test', right.replace('- [ ] n1', '- [ ] **n1**\n  > Too slow.'));
    expect(lesson.steps[0]!.question![1]).toMatchObject({ parts: [{ kind: 'strong' }], feedback: [{ kind: 'quote' }] });
  });
});
