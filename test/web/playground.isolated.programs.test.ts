import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { accessibilityProblems } from './audit.ts';
import { missing, secondTab, visit } from './browser.ts';
import { copied, HOLD_FIRST_RUN, IGNORE_NEXT_BRANCH, untilIgnored } from './controls.ts';

const site = mkdtempSync(join(tmpdir(), 'splitbrain-playground-'));
beforeAll(() => {
  const contents = ['who-leads', 'scenarios/raft/split-brain.yaml', 'scenarios/paxos/happy-path.yaml'];
  expect(splitbrain(['learn', '--site', site, ...contents])).toMatchObject({ code: 0, stderr: '' });
});
afterAll(() => rmSync(site, { recursive: true, force: true }));

const playground = (fragment = '#scenario=paxos/happy-path') => visit(join(site, 'playground.html'), fragment);
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const write = (page: Page, text: string) => page.locator('.cm-content').fill(text);
const editorText = async (page: Page) => (await page.locator('.cm-line').allTextContents()).join('\n');

const scenario = (name: string, rest = 'run: { for: 2s, settle: 1s, seeds: 3 }') =>
  `scenario: ${name}\nprotocol: raft\nnodes: 3\nclients: 1\nfaults: [{ at: 500ms, crash: leader, for: 1s }]\n${rest}\n`;

async function reportOfAllSeeds(page: Page): Promise<string> {
  await button(page, 'Run all seeds').click();
  return (await page.locator('.swept pre').textContent())!;
}

describe.skipIf(missing !== null)('a sweep in the playground', () => {
  it("has the player's bug and changes, counts as the command line does, and leads to its seeds", async () => {
    const { page, troubles, ready } = await playground(
      '#scenario=raft/split-brain&seed=3&bug=local-reads&set=run.seeds%3D6',
    );
    const { stdout } = splitbrain(['run', 'raft/split-brain', '--bug', 'local-reads', '--set', 'run.seeds=6'], {
      directory: temporaryDirectory(),
    });
    const [verdict] = /✖ FAIL .*/.exec(stdout)!;
    expect(await reportOfAllSeeds(page)).toContain(verdict);
    expect(await page.textContent('.desk .fail')).toContain(verdict);
    expect(await accessibilityProblems(page)).toEqual([]);

    await button(page, 'Show seed 2').click();
    await page.waitForURL(/seed=2/);
    await page.goBack();
    await page.waitForURL(/seed=3/);
    expect(await page.textContent('.swept pre')).toContain(verdict);
    await page.goForward();
    await page.locator('.command', { hasText: '--seed 2' }).waitFor();
    await ready();
    expect(await page.textContent('.command')).toMatch(/--seed 2 .*local-reads/);
    await button(page, 'bug local-reads ×').click();
    await page.locator('.desk .fail').waitFor({ state: 'detached' });
    expect(await reportOfAllSeeds(page)).toContain('✔ PASS  6 of 6 seeds');
    expect(troubles).toEqual([]);
  });

  it('says which variants the command line skips', async () => {
    const { page } = await playground();
    const variants = 'variants: { kept: {}, later: { skip: true } }';
    await write(page, `scenario: a\nprotocol: paxos\nrun: { for: 1s, seeds: 1 }\n${variants}`);
    await reportOfAllSeeds(page);
    expect(await page.getByText('The command line skips').allTextContents()).toEqual([
      expect.stringContaining('skips a[later],'),
    ]);
  });

  it('keeps the chosen variant for as long as the text defines it', async () => {
    const { page, troubles } = await playground();
    const runWith = async (variants: string) => {
      await write(page, scenario('mine', `run: { for: 2s, seeds: 1 }\nvariants: { first: {}, ${variants} }`));
      await button(page, 'Run').click();
    };
    await runWith('second: { nodes: 5 }');
    await page.getByLabel('Variant').selectOption('second');
    await button(page, 'Crash n5').waitFor();
    // The reload comes while the page shows only a preview.
    await page.evaluate(HOLD_FIRST_RUN);
    await runWith('second: { nodes: 7 }');
    await button(page, 'Crash n7').waitFor();
    await page.reload();
    await button(page, 'Crash n7').waitFor();
    await runWith('third: { nodes: 7 }');
    await button(page, 'Crash n7').waitFor({ state: 'detached' });
    expect(await page.getByLabel('Variant').inputValue()).toBe('first');
    expect(troubles).toEqual([]);
  });

  it.each([
    ['restoring it', IGNORE_NEXT_BRANCH, untilIgnored],
    ['simulating the run before it', HOLD_FIRST_RUN, (page: Page) => page.locator('.cluster svg').first().waitFor()],
  ])('lets Undo return to a branch that Run has replaced while a reload was %s', async (_, script, untilHeld) => {
    const { page } = await playground('#scenario=raft/split-brain&at=500ms');
    await button(page, 'Crash n3').click();
    await page.waitForURL(/do=crash/);
    await page.addInitScript(script);
    await page.reload();
    await untilHeld(page);
    await button(page, 'Run').click();
    await page.waitForURL(({ hash }) => !hash.includes('do='));
    await button(page, 'Undo').click();
    await page.waitForURL(/do=crash/);
  });

  it('opens a seed that a sentence names, in the variant that the sentence is about', async () => {
    const { page, troubles } = await playground();
    const variants = 'variants: { easy: {}, strict: { bug: local-reads, expect.metrics.recovery-time.atMost: 1ms } }';
    await write(page, scenario('mine', `run: { for: 2s, seeds: 4..5 }\n${variants}`));
    await reportOfAllSeeds(page);
    const named = page.locator('.swept pre').getByRole('button').first();
    const [seed] = /\d+/.exec((await named.textContent())!)!;
    await named.click();
    await page.waitForURL(new RegExp(`seed=${seed}.*variant=strict`));
    expect(troubles).toEqual([]);
  });

  it("prints the command line's figures, and no verdict outlasts an edit", async () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'scenario.yaml'), scenario('mine'));
    const { page } = await playground();
    await write(page, scenario('mine'));
    const report = await reportOfAllSeeds(page);
    expect(report).toContain('failover-time');
    expect(report).toBe(splitbrain(['run', 'scenario.yaml'], { directory }).stdout.trimEnd());

    const maximum = button(page, /^recovery-time/);
    const [, figure, seed] = /(\d+) ms in seed (\d+)/.exec((await maximum.textContent())!)!;
    const alone = splitbrain(['run', 'scenario.yaml', '--seed', seed!], { directory }).stdout;
    for (const text of [report, alone]) expect(text).toMatch(new RegExp(`recovery-time .* ${figure} ms`));
    await maximum.click();
    await page.locator('.command', { hasText: `--seed ${seed}` }).waitFor();
    await page.locator('.verdict.pass').waitFor();
    await write(page, `${scenario('mine')}bug: local-reads\n`);
    await page.getByText('before your edit').waitFor();
    expect(await page.locator('.pass:visible').count()).toBe(0);
  });

  it('can be stopped, as can a run, and what stays on the screen can be saved', async () => {
    const { page, troubles, ready } = await playground('#scenario=raft/split-brain&at=1s&set=run.seeds%3D500');
    const saved = async () => {
      const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save SVG').click()]);
      return readFileSync(await download.path(), 'utf8');
    };
    const picture = await saved();
    await button(page, 'Run all seeds').click();
    await button(page, /^Stop at/).click();
    expect(await saved()).toBe(picture);

    await write(page, scenario('long', 'run: { for: 30m }'));
    await button(page, 'Run').click();
    await page.getByRole('heading', { name: 'long' }).waitFor();
    await button(page, 'Stop').click();
    await ready();
    expect(await saved()).toContain('<svg');
    expect(troubles).toEqual([]);
  });

  it('shows an error with its place, within the window', async () => {
    const { page } = await playground();
    await write(page, scenario('wrong').replace('crash', 'explode'));
    const report = await reportOfAllSeeds(page);
    expect(report).toMatch(/^scenario\.yaml:5:\d+ +unknown fault/);
    expect(report).not.toMatch(/blob:|lesson\.md/);
    await button(page, 'Run').click();
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 800 });
      const box = (await page.locator('.problems').boundingBox())!;
      expect([box.x >= 0, box.x + box.width <= width]).toEqual([true, true]);
    }
    await button(page, 'Close').click();
  });
});

describe.skipIf(missing !== null)("the playground's address", () => {
  it('is shared with the edited text, and with a notice that it names a file', async () => {
    const { page } = await playground();
    await page.evaluate(`Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: (link) => document.body.setAttribute('link', link) },
    })`);
    await write(page, scenario('edited'));
    await button(page, 'Share').click();
    await button(page, 'Copied').waitFor();
    expect(await page.textContent('.share')).toContain('a file on this computer');
    const link = (await page.getAttribute('body', 'link'))!;
    await write(page, scenario('later'));
    await button(page, 'Share').waitFor();
    expect(await editorText(await secondTab(page, link))).toBe(scenario('edited'));
  });

  it('shows the run on the screen, if an edit has not been run', async () => {
    const { page } = await playground('#scenario=raft/split-brain&seed=6&bug=local-reads&at=1.1s');
    const screenOf = (tab: Page) => Promise.all(['h1', 'output', '.hash code'].map((part) => tab.textContent(part)));
    const screen = await screenOf(page);
    await write(page, scenario('edited'));
    const other = await secondTab(page, await copied(page, 'Share'));
    expect([await editorText(other), await screenOf(other)]).toEqual([scenario('edited'), screen]);
    expect(await other.textContent('.desk')).toContain('before your edit');
  });

  it('follows the seed and the text through a reload and Back', async () => {
    const { page, troubles, ready } = await playground();
    await write(page, scenario('mine'));
    await button(page, 'Run').click();
    await page.getByRole('heading', { name: 'mine' }).waitFor();
    await button(page, 'Next seed').click();
    await page.waitForURL(/#text=.*seed=2/);
    await ready();
    const hash = await page.textContent('.hash code');
    await page.getByLabel('Example scenarios').selectOption('raft/split-brain');
    await page.getByRole('heading', { name: 'raft-split-brain' }).waitFor();
    for (const move of [() => page.goBack(), () => page.reload()]) {
      await move();
      await page.getByRole('heading', { name: 'mine' }).waitFor();
      await ready();
      expect([await editorText(page), await page.textContent('.hash code')]).toEqual([scenario('mine'), hash]);
    }
    expect(troubles).toEqual([]);
  });

  it('says if it names no example, or is damaged', async () => {
    const { page, troubles } = await playground('#scenario=raft/nothing&bug=local-reads');
    expect(await page.getByRole('alert').textContent()).toContain("no example 'raft/nothing'");
    await page.evaluate(`location.hash = '#text=100%'`);
    await page.getByText('damaged or cut short').waitFor();
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('a draft', () => {
  it('survives an edit of an example, a paste over it, and a second tab', async () => {
    const { page } = await playground();
    const other = await secondTab(page, page.url());
    const picker = page.getByLabel('Example scenarios');
    const type = async (text: string) => {
      await page.locator('.cm-content').press('Control+End');
      await page.keyboard.type(text);
    };
    await write(page, scenario('first'));
    await type('# note');
    await write(other, scenario('second'));
    await picker.selectOption('raft/split-brain');
    await page.getByRole('heading', { name: 'raft-split-brain' }).waitFor();
    await type('#');
    await write(page, 'scenario: pasted');

    const drafts = page.locator('[label="your drafts"] option');
    const names = async () => (await drafts.allTextContents()).map((label) => /draft ([\w-]+)/.exec(label)![1]);
    await expect.poll(names).toEqual(['pasted', 'raft-split-brain', 'second', 'first']);
    await picker.selectOption((await drafts.last().getAttribute('value'))!);
    await expect.poll(() => editorText(page)).toBe(`${scenario('first')}# note`);
    page.once('dialog', (dialog) => dialog.accept());
    await button(page, 'Delete draft').click();
    await expect.poll(names).toEqual(['pasted', 'raft-split-brain', 'second']);
  });
});

describe.skipIf(missing !== null)('the editor of the playground', () => {
  const paxos = (name: string, run = '{ for: 1s, seeds: 1 }') => `scenario: ${name}\nprotocol: paxos\nrun: ${run}\n`;

  it('undoes only edits of the text that is open', async () => {
    const { page, ready } = await playground();
    const examples = page.getByLabel('Example scenarios');
    const drafts = page.locator('option', { hasText: 'draft' });
    const undo = () => page.locator('.cm-content').press('Control+z');
    await write(page, paxos('first'));
    await examples.selectOption('raft/split-brain');
    await page.getByRole('heading', { name: 'raft-split-brain' }).waitFor();
    await write(page, paxos('second'));
    await examples.selectOption((await drafts.filter({ hasText: 'first' }).getAttribute('value'))!);
    await page.getByRole('heading', { name: 'first' }).waitFor();
    await undo();
    expect([await editorText(page), await drafts.count()]).toEqual([paxos('first'), 2]);
    await page.reload();
    await ready();
    await undo();
    expect(await editorText(page)).toBe(paxos('first'));
    await page.keyboard.type('#');
    await undo();
    expect(await editorText(page)).toBe(paxos('first'));
  });

  it('keeps an older draft whose text an edit passes through', async () => {
    const { page } = await playground();
    await write(page, `${paxos('passed')}# 5`);
    await page.getByLabel('Example scenarios').selectOption('raft/split-brain');
    await page.getByRole('heading', { name: 'raft-split-brain' }).waitFor();
    await write(page, `${paxos('passed')}# `);
    await page.keyboard.type('512');
    await expect.poll(() => page.locator('option', { hasText: 'draft' }).count()).toBe(2);
  });

  it("plays the loader's first seed, and keeps the user's seed until the first one changes", async () => {
    const { page, ready } = await playground();
    const seedAfter = async (name: string, run: string) => {
      await write(page, paxos(name, run));
      await button(page, 'Run').click();
      await page.getByRole('heading', { name }).waitFor();
      await ready();
      return page.textContent('.run-name');
    };
    expect(await seedAfter('listed', '\n  for: 1s\n  seeds:\n    - 16\n    - 17')).toBe('seed 16');
    expect(await seedAfter('commented', '{ for: 1s } # seed: 7')).toBe('seed 1');
    expect(await seedAfter('quoted', '{ for: 1s, seeds: "5..9" }')).toBe('seed 5');
    await button(page, 'Next seed').click();
    await page.waitForURL(/seed=6/);
    expect(await seedAfter('longer', '{ for: 2s, seeds: 5..7 }')).toBe('seed 6');
  });

  it('removes the error of a run when its text is edited, also if no run is shown', async () => {
    const { page } = await playground();
    const typo = paxos('mine').replace('protocol', 'protocl');
    await write(page, typo);
    await button(page, 'Run').click();
    await page.locator('.problems').waitFor();
    await write(page, paxos('mine'));
    await page.locator('.problems').waitFor({ state: 'detached' });

    await page.goto(`${page.url().split('#')[0]}#${new URLSearchParams({ plain: typo })}`);
    await page.locator('.waiting pre').waitFor();
    await write(page, paxos('mine'));
    await page.getByText('Select Run').waitFor();
    await button(page, 'Run').click();
    await page.getByRole('heading', { name: 'mine' }).waitFor();
  });
});
