import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { sampled } from '../size.ts';
import { missing, secondTab, visit } from './browser.ts';

describe.skipIf(missing !== null)('a lesson in a page', () => {
  it('hides the future until the student has answered, and grades an exercise', async () => {
    const file = join(temporaryDirectory(), 'lessons.html');
    expect(splitbrain(['learn', '--html', '-o', file]).stderr).toBe('');
    const { page, troubles } = await visit(file);
    await page.getByRole('link', { name: 'Who leads?' }).click();
    await page.locator('.caption').waitFor();
    expect(await page.textContent('output')).toBe('0.165 s');
    // Neither keys nor the scrubber can seek into the future.
    for (const key of ['End', 'n', 'e', 'ArrowRight']) await page.keyboard.press(key);
    expect(await page.textContent('output')).toBe('0.165 s');
    expect(await page.textContent('article')).not.toContain('votes only once per term');

    await page.getByRole('button', { name: 'n4', exact: true }).click();
    await page.locator('.options .wrong').waitFor();
    expect(await page.textContent('.options .right')).toContain('n2');
    expect(await page.textContent('.caption strong')).toBe('n2 is the leader of term 1');
    expect(await page.textContent('article')).toContain('votes only once per term');
    await page.getByRole('button', { name: 'The request from n2 arrives first' }).click();
    expect(await page.textContent('output')).toBe('0.173 s');

    await page.getByRole('button', { name: 'Step 3: Your turn' }).click();
    const line = page.locator('.exercise input');
    await line.fill('150..151ms');
    await line.press('Enter');
    await page.locator('.mark.fail').waitFor();
    expect(await page.textContent('.mark')).toMatch(/Not yet: .*Show seed \d+/);
    await line.fill('150..300ms');
    await line.press('Enter');
    await page.locator('.mark.pass').waitFor();
    await page.locator('article', { hasText: 'The Raft paper recommends' }).waitFor();

    // Answers persist in this browser.
    await page.reload();
    await page.getByRole('button', { name: 'Step 1: Two candidates' }).click();
    expect(await page.textContent('.options .wrong')).toContain('n4');
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)("a lesson's table on a phone", () => {
  it('shows the row that the step is about', async () => {
    const file = join(temporaryDirectory(), 'lesson.html');
    splitbrain(['learn', 'in-doubt', '--html', '-o', file]);
    const { page, ready } = await visit(file, '#in-doubt/2');
    await page.setViewportSize({ width: 390, height: 844 });
    await page.reload();
    await ready();
    await page.getByRole('button', { name: 'Abort', exact: true }).click();
    await page.locator('.options .right').waitFor();
    const row = (await page.getByRole('row', { name: /^T3 / }).boundingBox())!;
    const panel = (await page.locator('.facts').boundingBox())!;
    expect([row.y >= panel.y, row.y + row.height <= panel.y + panel.height]).toEqual([true, true]);
  });
});

describe.skipIf(missing !== null)('a presentation remote', () => {
  it('shows the answer, and moves between the steps', async () => {
    const file = join(temporaryDirectory(), 'lessons.html');
    splitbrain(['learn', 'the-duel', '--html', '-o', file]);
    const { page, troubles } = await visit(file, '#the-duel/2');
    expect(await page.textContent('.caption strong')).toBe('value-2 is chosen');
    expect(await page.textContent('.facts')).toContain('●●●●chosen');
    await page.keyboard.press('PageDown');
    await page.locator('.options .right').waitFor();
    expect(await page.textContent('.caption strong')).toBe('n1 has promises from 3 of 5, and must propose value-2');
    await page.keyboard.press('PageDown');
    await page.getByRole('heading', { name: 'Livelock' }).waitFor();
    await page.keyboard.press('PageUp');
    await page.getByRole('heading', { name: 'Choosing the value' }).waitFor();
    expect(troubles).toEqual([]);
  });

  it('scrolls to the explanation of the last exercise', async () => {
    const file = join(temporaryDirectory(), 'lessons.html');
    splitbrain(['learn', 'paxos-basics', '--html', '-o', file]);
    const { page } = await visit(file, '#paxos-basics/5');
    await page.setViewportSize({ width: 1366, height: 550 });
    await page.locator('h2:focus').press('PageDown');
    await page.locator('.explanation p').waitFor();
    // The page's security policy forbids the `eval` with which `waitForFunction` repeats its test.
    const isInView = "document.querySelector('.explanation').getBoundingClientRect().bottom <= innerHeight";
    await expect.poll(() => page.evaluate(isInView)).toBe(true);
  });
});

describe.skipIf(missing !== null)('an answer', () => {
  it('is played next to its exercise, also if the page opens at that step', async () => {
    const file = join(temporaryDirectory(), 'lessons.html');
    splitbrain(['learn', 'the-duel', '--html', '-o', file]);
    const { page, troubles } = await visit(file, '#the-duel/4');
    const lastCaption = async () => {
      await page.locator('.exercise .go:enabled').blur();
      await page.locator('h2').first().press('End');
      return page.textContent('.caption');
    };
    const duel = await lastCaption();
    await page.locator('.exercise input').fill('10..100ms');
    await page.locator('.exercise input').press('Enter');
    await page.locator('.mark.pass').waitFor();
    await expect.poll(lastCaption).not.toBe(duel);
    expect(await page.locator('.mark.pass').count()).toBe(1);
    expect(troubles).toEqual([]);
  });

  it('may be given before the run is ready', async () => {
    const file = join(temporaryDirectory(), 'lessons.html');
    splitbrain(['learn', '--html', '-o', file]);
    const { page, troubles } = await visit(file);
    // Answer as early as possible, before the run can be ready.
    await page.evaluate(`new Promise((done) => {
      new MutationObserver((_, observer) => {
        const option = document.querySelectorAll('.options button')[1];
        if (option === undefined) return;
        observer.disconnect();
        option.click();
        done();
      }).observe(document.body, { childList: true, subtree: true });
      location.hash = '#who-leads/1';
    })`);
    await page.locator('.options .wrong').waitFor();
    expect(await page.textContent('.options .right')).toContain('n2');
    expect(troubles).toEqual([]);
  });
});

const QUIZ = `# Quiz

Two questions and an exercise.

## First

\`\`\`yaml
scenario: quiz
protocol: raft
nodes: 3
run: { for: 1s, settle: 500ms, seed: 1 }
\`\`\`

Which fruit?

- [x] Apple
- [ ] Pear

An apple.

## Second

Which tree?

- [x] Oak
- [ ] Elm

An oak.

## Exercise

\`\`\`yaml
scenario: quiz
protocol: raft
nodes: 3
run:
  seeds: 2
  for: 100ms # ?
  settle: 0
expect: { eventually: [], metrics: { first-leader-time: { atMost: 1s } } }
\`\`\`

<!-- ? 1s -->

Done.
`;

/** Writes a page with one lesson. */
function pageWith(lesson: string): string {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'quiz.md'), lesson);
  expect(splitbrain(['learn', 'quiz.md', '--html', '-o', 'quiz.html'], { directory }).stderr).toBe('');
  return join(directory, 'quiz.html');
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

describe.skipIf(missing !== null)("a student's work", () => {
  it('belongs to its question, survives a second tab, and can be deleted', async () => {
    const { page, troubles, ready } = await visit(pageWith(QUIZ), '#quiz/1');
    const other = await secondTab(page, page.url().replace('/1', '/2'));
    await button(page, 'Pear').click();
    await button(other, 'Oak').click();
    await page.reload();
    await ready();
    expect(await page.textContent('.options .wrong')).toContain('Pear');
    await expect.poll(() => page.locator('.bar.done').count()).toBe(1);

    // All local files share their storage, as the courses on one host do.
    await other.goto(`${pathToFileURL(pageWith(QUIZ.replace('- [x] Apple\n- [ ] Pear', '- [ ] Pear\n- [x] Apple')))}`);
    await other.locator('.bar.done').waitFor();
    expect(await other.locator('.options :is(.right, .wrong, .chosen)').count()).toBe(0);

    page.once('dialog', (dialog) => dialog.accept());
    await button(page, 'Start the lesson again').click();
    await page.reload();
    await ready();
    expect(await page.locator('.bar.done, .options :is(.right, .wrong)').count()).toBe(0);
    expect(troubles).toEqual([]);
  });

  it('has a verdict only for the value in the box, and a long attempt can be stopped', async () => {
    const { page, troubles, ready } = await visit(pageWith(QUIZ), '#quiz/3');
    const box = page.locator('.exercise input');
    await box.fill('1s');
    await box.press('Enter');
    await page.locator('.mark.pass').waitFor();
    await box.fill('soon');
    await page.locator('.mark.pass').waitFor({ state: 'detached' });
    await box.press('Enter');
    expect(await page.textContent('.mark.fail')).not.toMatch(/\.(md|yaml)/);
    await page.reload();
    await page.locator('.run.empty', { hasText: 'Select Try it to see why' }).waitFor();

    await box.fill('20h');
    await box.press('Enter');
    await button(page, 'Stop').click();
    expect(await button(page, 'Try it').isEnabled()).toBe(true);
    await page.reload();
    await button(page, 'Stop the run').click();
    await ready();
    expect(await box.inputValue()).toBe('20h');
    expect(troubles).toEqual([]);
  });

  it('on a puzzle is not replaced by the attempt in another tab', async () => {
    const file = join(temporaryDirectory(), 'lesson.html');
    splitbrain(['learn', 'break-it', '--html', '-o', file]);
    const { page, troubles } = await visit(file, '#break-it/2');
    const other = await secondTab(page, page.url());
    await button(page, 'Deliver all').click();
    await page.getByText('Not solved').waitFor();
    await button(other, 'Next event').click();
    await other.getByText('Your steps').waitFor();
    for (const tab of [page, other]) {
      await tab.reload();
      await tab.getByText('Your steps').waitFor();
      expect(await tab.getByText('Not solved').count()).toBe(tab === page ? 1 : 0);
    }
    expect(troubles).toEqual([]);
  });

  it('on a puzzle survives a reload, is told to have failed, and can be started again', async () => {
    const file = join(temporaryDirectory(), 'lesson.html');
    splitbrain(['learn', 'break-it', '--html', '-o', file]);
    const { page, troubles } = await visit(file, '#break-it/2');
    await page.setViewportSize({ width: 390, height: 844 });
    const setback = page.getByText('Not solved');
    await button(page, 'Next event').click();
    await page.getByText('Your steps').waitFor();
    expect(await setback.count()).toBe(0);
    await button(page, 'Deliver all').click();
    await setback.waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    await page.reload();
    await setback.waitFor();
    await button(page, 'Start again').click();
    await page.getByRole('button', { name: 'Deliver Request' }).waitFor();
    expect(await setback.count()).toBe(0);
    await page.reload();
    await button(page, 'Undo').click();
    await setback.waitFor();
    expect(troubles).toEqual([]);
  });

  it('on a puzzle is seen to be solved on a phone', async () => {
    // The setup plays all of the solution but its last command.
    const almostSolved = readFileSync(join(root, 'lessons/11-break-it.md'), 'utf8')
      .replace(/## An unlogged decision.*/s, '')
      .replace('solution: |', 'setup: |')
      .replace('  deliver n2 n3 Accept', 'solution: deliver n2 n3 Accept');
    const { page } = await visit(pageWith(almostSolved));
    await page.setViewportSize({ width: 390, height: 500 });
    await button(page, 'Deliver all').click();
    await page.locator('.mark.pass').waitFor();
    await expect.poll(async () => (await page.locator('.mark.pass').boundingBox())!.y).toBeGreaterThan(-1);
    expect((await page.locator('.mark.pass').boundingBox())!.y).toBeLessThan(450);
    expect(await page.textContent('.caption strong')).toMatch(/^✔ Goal achieved/);
  });

  it('on an exercise has the run of its value after a reload, or names the value of the run', async () => {
    const file = join(temporaryDirectory(), 'lesson.html');
    splitbrain(['learn', 'raft-basics', '--html', '-o', file]);
    const { page, troubles, ready } = await visit(file, '#raft-basics/6');
    const line = page.locator('.exercise input');
    const elections = async () => {
      await ready();
      await page.getByLabel('Time', { exact: true }).press('End');
      return page.locator('.time-bar .election').count();
    };
    await line.fill('50ms');
    await line.press('Enter');
    await page.locator('.mark.pass').waitFor();
    expect(await elections()).toBe(1);
    await line.fill('500ms');
    expect(await page.textContent('.shown-value')).toContain('the run for 50ms');
    await page.reload();
    expect(await elections()).toBeGreaterThan(1);
    expect([await line.inputValue(), await page.locator('.shown-value').count()]).toEqual(['500ms', 0]);
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('a link to a lesson', () => {
  it('has an entry in the history for each step that was opened', async () => {
    const { page, troubles } = await visit(pageWith(QUIZ), '#quiz/1');
    for (const step of [2, 3]) await page.getByRole('button', { name: `Step ${step}:` }).click();
    for (const [move, step] of [
      ['goBack', 2],
      ['goBack', 1],
      ['goForward', 2],
    ] as const) {
      await page[move]();
      await page.locator(`[aria-current=step][aria-label^="Step ${step}:"]`).waitFor();
    }
    expect(troubles).toEqual([]);
  });

  it('says what it names that does not exist', async () => {
    const { page, troubles } = await visit(pageWith(QUIZ), '#quiz/1.5');
    await page.getByText("no step '1.5'").waitFor();
    for (const [fragment, words] of [
      ['#100%', "no lesson '100%'"],
      ['#quiz/9', "no step '9'"],
    ] as const) {
      await page.evaluate(`location.hash = '${fragment}'`);
      await page.getByText(words).waitFor();
    }
    await page.evaluate(`location.hash = '#quiz/2'`);
    await page.getByRole('heading', { name: 'Second' }).waitFor();
    expect([await page.getByRole('alert').count(), troubles]).toEqual([0, []]);
  });
});

/** Every lesson from its first question to its solved exercise, as on a phone. */
describe.skipIf(missing !== null)('every lesson', () => {
  const directory = join(root, 'lessons');
  const names = readdirSync(directory).filter((name) => !name.includes('break-it'));
  it.each(sampled(names, 5, 3))('%s can be completed', async (name) => {
    const file = join(temporaryDirectory(), 'lesson.html');
    splitbrain(['learn', name, '--html', '-o', file]);
    const { page, troubles, ready } = await visit(file);
    await page.setViewportSize({ width: 390, height: 844 });
    const next = page.getByRole('button', { name: 'Next', exact: true });
    while ((await page.locator('.exercise').count()) === 0) {
      await page.locator('.options button').first().click();
      // A table may scroll, but its first row must be visible.
      const clipped = `[...document.querySelectorAll('.facts tbody tr:first-child')].some((row) =>
        row.getBoundingClientRect().bottom > row.closest('.facts').getBoundingClientRect().bottom + 1)`;
      await next.waitFor();
      expect(await page.evaluate(clipped)).toBe(false);
      await next.click();
      await ready();
    }
    const [, answer] = /<!-- \? (.*) -->/.exec(readFileSync(join(directory, name), 'utf8'))!;
    await page.locator('.exercise input').fill(answer!);
    await page.getByRole('button', { name: 'Try it' }).click();
    await page.locator('.mark.pass').waitFor();
    expect(await page.locator('.bar.done, .bar.on').count()).toBe(await page.locator('.bar').count());
    expect(troubles).toEqual([]);
  });
});
