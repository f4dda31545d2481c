import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkLesson } from '../../src/lessons/check-lesson.js';
import { readLesson } from '../../src/lessons/read-lesson.js';

const directory = new URL('../../lessons/', import.meta.url);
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
    // At most five screens, the last of which is an exercise or a puzzle.
    expect(lesson.steps.length).toBeLessThanOrEqual(5);
    expect(lesson.steps.at(-1)!.exercise ?? lesson.steps.at(-1)!.puzzle).not.toBeNull();
  });

  it('follow the documented format', () => {
    const manual = readFileSync(new URL('../docs/teaching/player.md', directory), 'utf8');
    const { lesson, mistakes } = readLesson('example', /````markdown\n([\s\S]*?)````/.exec(manual)![1]!);
    expect(mistakes).toEqual([]);
    expect(checkLesson(lesson, 'example').filter(({ holds }) => !holds)).toEqual([]);
    for (const file of files) expect(manual).toContain(`\`${file.replace(/^\d+-|\.md$/g, '')}\``);
  });
});
