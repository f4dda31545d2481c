import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkLesson } from '../../../src/tools/lessons/check-lesson.ts';
import { readLesson } from '../../../src/tools/lessons/read-lesson.ts';

const directory = new URL('../../../lessons/', import.meta.url);
const files = readdirSync(directory).filter((name) => name.endsWith('.md'));

describe('the lessons', () => {
  it.each(files)('%s matches its runs, and its exercise can be solved', (file) => {
    const { lesson, mistakes } = readLesson(file, readFileSync(new URL(file, directory), 'utf8'));
    expect(mistakes).toEqual([]);
    const findings = checkLesson(lesson, file);
    expect(findings.filter(({ holds }) => !holds)).toEqual([]);
    expect(findings.length).toBeGreaterThan(5);
    const wrong = lesson.steps.flatMap(({ question }) => question ?? []).filter(({ isRight }) => !isRight);
    expect(wrong.filter(({ feedback }) => feedback.length === 0)).toEqual([]);
    // At most six screens, the last of which is an exercise or a puzzle.
    expect(lesson.steps.length).toBeLessThanOrEqual(6);
    expect(lesson.steps.at(-1)!.exercise ?? lesson.steps.at(-1)!.puzzle).not.toBeNull();
  });

  it('follow the documented format', () => {
    const manual = readFileSync(new URL('../docs/teaching/lessons.md', directory), 'utf8');
    const { lesson, mistakes } = readLesson('example', /````markdown\n([\s\S]*?)````/.exec(manual)![1]!);
    expect(mistakes).toEqual([]);
    expect(checkLesson(lesson, 'example').filter(({ holds }) => !holds)).toEqual([]);
    for (const file of files) expect(manual).toContain(`\`${file.replace(/^\d+-|\.md$/g, '')}\``);
  });
});

describe('a step that pauses before its votes are synced', () => {
  const early = readFileSync(new URL('05-the-duel.md', directory), 'utf8')
    .replace('(# "value-2 is chosen")', '(# "n5 promise (3, n1)")')
    .replace(/## Your turn.*/s, '');
  const check = (markdown: string) => checkLesson(readLesson('duel', markdown).lesson, 'duel');

  it('cannot claim that the value is chosen', () => {
    const wrong = check(early).filter(({ holds }) => !holds);
    expect(wrong[0]!.text).toMatch(/does not show "value-2 is chosen".*no value is chosen/s);
    expect(wrong[1]!.text).toContain('n3 ⬚ accepting (2, n2) value-2');
  });

  it('gets a note if it makes no claim about the picture', () => {
    const findings = check(early.replace(/\[([^\]]*)\]\(#shows "[^"]*"\)/g, '$1'));
    expect(findings.map(({ text }) => text).join('\n')).toContain('(0.086 s), writes of n2, n3, n4, n5 are not synced');
  });
});

it.each([
  ['participant2 synced prepared 0.3.1', true],
  ['participant2 synced commit 0.3.1', false],
])('a claim may name a log that a table replaces, and a transaction by its ID: %s', (claim, holds) => {
  const markdown = readFileSync(new URL('06-in-doubt.md', directory), 'utf8')
    .replace('#shows "2 participants in doubt"', `#shows "${claim}"`)
    .replace(/## The coordinator recovers.*/s, '');
  const findings = checkLesson(readLesson('in-doubt', markdown).lesson, 'in-doubt');
  expect(findings.find(({ text }) => text.includes(claim))).toMatchObject({ holds });
});
