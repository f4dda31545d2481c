import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { sized } from '../size.ts';
import { layoutProblems } from './audit.ts';
import { missing, visit } from './browser.ts';
import { button, copied, HOLD_FIRST_RUN, IGNORE_NEXT_ACTION, press, settled } from './controls.ts';

const site = mkdtempSync(join(tmpdir(), 'splitbrain-kept-work-'));
beforeAll(() => {
  expect(splitbrain(['learn', '--site', site, 'who-leads', 'scenarios/raft/intro.yaml']).code).toBe(0);
  expect(splitbrain(['view', 'raft/intro', '-o', join(site, 'player.html')]).code).toBe(0);
});
afterAll(() => rmSync(site, { recursive: true, force: true }));

const screenOf = (page: Page) => Promise.all(['output', '.caption', '.cluster'].map((part) => page.textContent(part)));

const showsSeed = (page: Page, seed: number) =>
  page.locator('main[aria-busy=false] .command', { hasText: `--seed ${seed}` }).waitFor();

/** Keeps the page from writing its address. */
async function stopTimers(page: Page): Promise<void> {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
}

// The playground contains the player.
describe.skipIf(missing !== null).each(sized(['playground.html'], ['player.html', 'playground.html']))('%s', (name) => {
  it('returns to a branch that other seeds have replaced, and from there to its run', async () => {
    const { page, troubles } = await visit(join(site, name));
    await page.click('[data-node=n1]');
    await settled(page);
    await press(page, 'ArrowRight', 'ArrowRight');
    const [screen, link] = [await screenOf(page), await copied(page, 'Share')];
    for (const seed of [2, 3]) {
      await button(page, 'Next seed').click();
      await page.waitForURL(new RegExp(`seed=${seed}`));
    }
    expect(await page.locator('.node.down').count()).toBe(0);
    await page.reload();
    await settled(page);

    await button(page, 'Undo').click();
    await page.waitForURL(/do=crash/);
    expect([await screenOf(page), await copied(page, 'Share')]).toEqual([screen, link]);
    await button(page, 'Undo').click();
    await page.locator('.node.down').waitFor({ state: 'detached' });
    expect(await button(page, 'Undo').isDisabled()).toBe(true);
    expect(troubles).toEqual([]);
  });

  it('keeps the actions of a link that is still loading out of the next seed', async () => {
    const { page, troubles } = await visit(join(site, name));
    await page.click('[data-node=n1]');
    await page.waitForURL(/do=crash/);
    await page.addInitScript(HOLD_FIRST_RUN);
    await page.reload();
    await button(page, 'Next seed').click();
    await page.waitForURL(/seed=2/);
    await settled(page);
    expect(await copied(page, 'Share')).not.toContain('do=');
    expect(troubles).toEqual([]);
  });

  it('undoes one action at a time after a reload', async () => {
    const { page, troubles } = await visit(join(site, name));
    const screens = [];
    for (const node of ['n1', 'n2', 'n3']) {
      screens.unshift(await Promise.all([page.textContent('output'), page.locator('.node.down').count()]));
      await page.click(`[data-node=${node}]`);
      await settled(page);
      await press(page, 'ArrowRight', 'ArrowRight');
    }
    await page.reload();
    await page.locator('main[aria-busy=false] .node.down').first().waitFor();
    for (const screen of screens) {
      await press(page, 'u');
      expect([await page.textContent('output'), await page.locator('.node.down').count()]).toEqual(screen);
    }
    expect(troubles).toEqual([]);
  });

  it('undoes an action that has replaced a later one, and redoes it, after a reload', async () => {
    const { page, troubles } = await visit(join(site, name));
    const hasCrash = async (node: string) => {
      await page.waitForURL(new RegExp(`do=crash.${node}`));
      await settled(page);
    };
    await page.click('[data-node=n1]');
    await settled(page);
    await press(page, 'Home');
    await page.click('[data-node=n2]');
    for (const [node, key] of Object.entries({ n2: 'u', n1: 'r' })) {
      await hasCrash(node);
      await page.reload();
      await hasCrash(node);
      await press(page, key);
    }
    await hasCrash('n2');
    expect(troubles).toEqual([]);
  });

  it('keeps a branch through a reload while a changed field is simulated', async () => {
    const { page } = await visit(join(site, name));
    await page.click('[data-node=n1]');
    await settled(page);
    await page.evaluate('Worker.prototype.postMessage = () => {}');
    await page.getByPlaceholder('change').fill('network.loss=1%');
    await page.keyboard.press('Enter');
    await page.reload();
    await page.locator('main[aria-busy=false] .change').waitFor();
    await button(page, 'Undo').click();
    await page.locator('.node.down').waitFor();
  });

  it('leaves the address alone once a reload has begun, until the user acts again', async () => {
    const { page } = await visit(join(site, name));
    await page.waitForURL(/details/);
    await page.clock.install();
    await page.evaluate(`dispatchEvent(new Event('beforeunload'))`);
    await page.locator('[data-node=n1]').dispatchEvent('click');
    await page.locator('.node.down').waitFor();
    await page.clock.runFor(1_000);
    expect(await page.evaluate('location.hash')).not.toContain('crash');
    await press(page, 'ArrowRight');
    await page.waitForURL(/do=crash/);
  });

  it('keeps a click that is still being simulated through a reload', async () => {
    const { page, troubles } = await visit(join(site, name));
    for (const [index, node] of ['n1', 'n2'].entries()) {
      await page.evaluate('Worker.prototype.postMessage = () => {}');
      await page.click(`[data-node=${node}]`);
      await page.locator('main[aria-busy=true]').waitFor();
      await page.reload();
      await page.waitForURL(new RegExp(`do=crash.${node}(?!.*act=)`));
      expect(await page.locator('.node.down').count()).toBe(index + 1);
    }
    expect(troubles).toEqual([]);
  });

  it.each(['shown', 'still being simulated'])('keeps a click that is %s through Back and Forward', async (stage) => {
    const { page, troubles } = await visit(join(site, name), '#seed=2');
    await page.evaluate(`location.hash = 'seed=3'`);
    await showsSeed(page, 3);
    await stopTimers(page);
    if (stage !== 'shown') await page.evaluate(IGNORE_NEXT_ACTION);
    await page.locator('[data-node=n1]').dispatchEvent('click');
    await page.locator(stage === 'shown' ? '.node.down' : 'main[aria-busy=true]').waitFor();
    await page.goBack();
    await page.clock.resume();
    await showsSeed(page, 2);
    expect(await copied(page, 'Share')).toMatch(/seed=2(?!.*crash)/);
    await page.goForward();
    await page.locator('.node.down').waitFor();
    expect(await copied(page, 'Share')).toMatch(/seed=3.*do=crash/);
    expect(troubles).toEqual([]);
  });

  it('keeps Details open through Share and a reload', async () => {
    const { page } = await visit(join(site, name));
    expect(await copied(page, 'Share')).toContain('&details');
    await page.reload();
    await settled(page);
    expect(await page.locator('main.detailed').count()).toBe(1);
  });

  it('keeps the logs in the editor through a reload, until the user cancels', async () => {
    const { page, troubles } = await visit(join(site, name), '', { details: false });
    const entry = page.getByLabel('Term of entry 5 on n2');
    await button(page, 'Edit').click();
    await page.getByLabel('Term of entry 1 on n2').fill('1 1 1 1 2');
    await page.getByLabel('Current term of n3').fill('4');
    await page.getByLabel('n5 is down').check();
    await page.waitForURL(/_down/);
    await page.reload();
    expect(await entry.inputValue()).toBe('2');
    expect(await page.getByLabel('Current term of n3').inputValue()).toBe('4');
    expect(await page.getByLabel('n5 is down').isChecked()).toBe(true);
    for (const name of ['Clear', 'Cancel']) {
      await button(page, name).click();
      await page.reload();
      await button(page, 'Undo').click();
      expect(await entry.inputValue()).toBe('2');
    }
    await button(page, 'Can this occur?').click();
    await page.getByRole('heading', { name: 'Reason' }).waitFor();

    await button(page, 'Cancel').click();
    await page.waitForURL(({ hash }) => !hash.includes('draft='));
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('the playground', () => {
  it('keeps both the actions and a later edit, through a reload and in a link', async () => {
    const { page, troubles } = await visit(join(site, 'playground.html'));
    await page.click('[data-node=n1]');
    await settled(page);
    await page.locator('.cm-content').fill('scenario: edited\nprotocol: paxos');
    await page.reload();
    await page.locator('.node.down').waitFor();
    const { hash } = new URL(await copied(page, 'Share'));
    const { page: other } = await visit(join(site, 'playground.html'), hash);
    for (const each of [page, other]) {
      await each.locator('.node.down').waitFor();
      expect(await each.textContent('.cm-content')).toContain('scenario: edited');
      expect(await each.textContent('.desk')).toContain('before your edit');
    }
    expect(troubles).toEqual([]);
  });

  it('replays the actions when the button beside Run removes the planted bug', async () => {
    const { page, troubles } = await visit(join(site, 'playground.html'), '#bug=local-reads');
    await page.click('[data-node=n1]');
    await page.waitForURL(/do=crash/);
    await button(page, 'bug local-reads ×').click();
    await page.waitForURL(({ hash }) => !hash.includes('local-reads'));
    expect(page.url()).toMatch(/do=crash.n1/);
    expect(troubles).toEqual([]);
  });

  it('keeps a draft and its report through a reload right after Run all seeds, and goes Back to the run', async () => {
    const { page, troubles } = await visit(join(site, 'playground.html'));
    await page.locator('.cm-content').fill('scenario: mine\nprotocol: paxos\nrun: { for: 1s, seeds: 2 }');
    await button(page, 'Run all seeds').click();
    await expect.poll(() => page.evaluate('history.state?.wantsReport')).toBe(true);
    await page.reload();
    await page.getByRole('heading', { name: 'PASS 2 of 2 seeds' }).waitFor();
    await page.goBack();
    await page.locator('main.player h1', { hasText: 'raft-intro' }).waitFor();
    expect(await page.textContent('.cm-content')).toContain('scenario: mine');
    expect(await page.locator('option', { hasText: 'draft mine' }).count()).toBe(1);
    expect(troubles).toEqual([]);
  });

  it('keeps an edit of each entry through Back and Forward, with or without a reload', async () => {
    const { page, troubles } = await visit(join(site, 'playground.html'), '#seed=2');
    const shows = (words: string) => page.locator('.cm-content', { hasText: words }).waitFor();
    await page.evaluate(`location.hash = 'seed=3'`);
    await page.waitForURL(/seed=3.*details/);
    await stopTimers(page);
    await page.locator('.cm-content').fill('scenario: later');
    await page.goBack();
    await page.clock.resume();
    await shows('protocol');
    await page.locator('.cm-content').fill('scenario: earlier');
    await page.goForward();
    await shows('later');
    await page.reload();
    await shows('later');
    await page.goBack();
    await shows('earlier');
    expect(troubles).toEqual([]);
  });

  it('returns to each replaced branch after a visit to another entry of the history', async () => {
    const { page } = await visit(join(site, 'playground.html'));
    await page.click('[data-node=n1]');
    await settled(page);
    await button(page, 'Next seed').click();
    await showsSeed(page, 2);
    await page.click('[data-node=n2]');
    await settled(page);
    await button(page, 'Next seed').click();
    await showsSeed(page, 3);
    await page.evaluate(`location.hash = 'seed=7'`);
    await page.waitForURL(/seed=7.*details/);
    expect(await button(page, 'Undo').isDisabled()).toBe(true);
    await page.goBack();
    for (const shown of [/seed=3/, /seed=2.*do=crash.n2/, /seed=2(?!.*crash)/]) {
      await page.waitForURL(shown);
      await settled(page);
      await button(page, 'Undo').click();
    }
    await page.waitForURL(/seed=1.*do=crash.n1/);
  });

  it('tells apart drafts of one name and one time', async () => {
    const { page } = await visit(join(site, 'playground.html'));
    await page.clock.setFixedTime(0);
    for (const letter of 'ab') await page.locator('.cm-content').fill(`scenario: mine\nabout: ${letter.repeat(60)}`);
    const labels = await page.locator('option', { hasText: 'draft mine' }).allTextContents();
    expect(new Set(labels).size).toBe(2);
  });

  it.each(['reloads', 'leaves'])('keeps the text if the user %s before the address has it', async (move) => {
    const { page, troubles } = await visit(join(site, 'playground.html'));
    await page.waitForURL(/seed=/);
    await page.evaluate('history.replaceState = () => {}');
    await page.click('.cm-content');
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('# newer');
    if (move === 'reloads') await page.reload();
    else {
      await page.getByRole('link', { name: 'Lessons' }).click();
      await page.locator('main.lesson').waitFor();
      await page.goBack();
    }
    await settled(page);
    expect(await page.textContent('.cm-content')).toContain('# newer');
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('the log editor', () => {
  const LOGS =
    'scenario: q\nprotocol: raft\nnodes: 3\ngiven: { n1: { log: [1, 1] }, n2: { log: [1, 1] }, n3: { log: [1] } }\n';
  const write = (page: Page, text: string) => page.locator('.cm-content').fill(text);

  async function answerTo(page: Page, question: string): Promise<string | null> {
    await button(page, question).click();
    await page.locator('main[aria-busy=false] .grounds h2').waitFor();
    return page.textContent('.caption strong');
  }

  async function editorOfLogs() {
    const visited = await visit(join(site, 'playground.html'), `#${new URLSearchParams({ plain: LOGS })}`, {
      details: false,
    });
    await button(visited.page, 'Edit').click();
    return visited;
  }

  it('lets Undo return to a run from edited logs that Run has replaced, also after a reload', async () => {
    const { page, troubles } = await editorOfLogs();
    await page.getByLabel('n1 is down').check();
    await button(page, 'Run from here').click();
    await page.waitForURL(/logs=/);
    await button(page, 'Run').click();
    await page.waitForURL(({ hash }) => !hash.includes('logs='));
    await page.reload();
    await settled(page);
    await button(page, 'Undo').click();
    await button(page, 'Restart n1').waitFor();
    await page.waitForURL(/logs=/);
    expect(troubles).toEqual([]);
  });

  it("keeps no answer through another text or run, and keeps only the user's own logs", async () => {
    const { page, troubles } = await editorOfLogs();
    const reasons = page.locator('.grounds h2');
    expect(await answerTo(page, 'Who can win?')).toContain('n3 cannot');
    await write(page, LOGS.replace('log: [1] }', 'log: [1, 1, 1] }'));
    await reasons.waitFor({ state: 'detached' });
    await button(page, 'Run').click();
    await settled(page);
    await button(page, 'Edit').click();
    const entry = page.getByLabel('Term of entry 3 on n3');
    expect(await entry.inputValue()).toBe('1');

    await entry.fill('');
    await page.getByLabel('Term of entry 2 on n3').fill('');
    await write(page, `${LOGS}bug: grants-any-log`);
    expect(await answerTo(page, 'Who can win?')).toContain('n3 cannot');
    await button(page, 'Run').click();
    await reasons.waitFor({ state: 'detached' });
    expect(await page.textContent('.caption')).toContain('keeps your own logs');
    expect(await entry.inputValue()).toBe('');
    expect(await answerTo(page, 'Who can win?')).not.toContain('cannot');

    await page.getByLabel('n1 is down').check();
    await write(page, `${LOGS}bug: unknown`);
    await button(page, 'Run').click();
    await page.locator('.editing .problems').waitFor();

    await write(page, 'scenario: other\nprotocol: paxos\n');
    await button(page, 'Run').click();
    await page.locator('.editing .problems').waitFor({ state: 'detached' });
    await expect.poll(() => answerTo(page, 'Who can win?')).toContain('cannot start from such logs');
    expect(troubles).toEqual([]);
  });

  it.each([
    ['has not run', false],
    ['cannot run', true],
  ])('shows no verdict of an earlier run beside a text that %s', async (_, isTried) => {
    const { page } = await editorOfLogs();
    await button(page, 'Run from here').click();
    await page.waitForURL(/logs=/);
    await press(page, 'd');
    const claims = () => Promise.all(['.player .verdict', 'text=before your edit'].map((part) => page.isVisible(part)));
    expect(await claims()).toEqual([true, false]);
    await write(page, `${LOGS}bug: unknown`);
    if (isTried) {
      await button(page, 'Run').click();
      await page.locator('.player .problems').waitFor();
    }
    await page.reload();
    await settled(page);
    expect(await claims()).toEqual([false, true]);
    await write(page, LOGS);
    await expect.poll(claims).toEqual([true, false]);
  });

  it('lets Undo go on to an earlier action if the same logs are cancelled twice', async () => {
    const { page } = await visit(join(site, 'player.html'), '', { details: false });
    await page.click('[data-node=n1]');
    await settled(page);
    for (const name of ['Edit', 'Clear', 'Cancel', 'Undo', 'Cancel', 'Undo']) await button(page, name).click();
    await settled(page);
    expect(await page.locator('.node.down').count()).toBe(0);
  });

  it('neither judges nor runs a log with a gap or an invalid term, and shows every column', async () => {
    const { page, troubles } = await editorOfLogs();
    const entry = (index: number) => page.getByLabel(`Term of entry ${index} on n1`);
    await entry(4).fill('2');
    for (const question of ['Can this occur?', 'Who can win?', 'Run from here', 'Save as scenario'])
      expect(await answerTo(page, question)).toBe('A log cannot have a gap.');
    expect(await page.textContent('.grounds li')).toContain('n1 has entry 4, but entry 3 is empty');
    await entry(3).fill('0');
    expect(await answerTo(page, 'Run from here')).toBe('These logs are not valid.');
    await entry(3).fill('1');
    expect(await answerTo(page, 'Can this occur?')).toContain('can occur');
    for (const width of [1280, 1024]) {
      await page.setViewportSize({ width, height: 800 });
      expect(await layoutProblems(page)).toEqual([]);
    }
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('the overview', () => {
  it('does not highlight the names of the nodes at the start of a run', async () => {
    const file = join(temporaryDirectory(), 'page.html');
    expect(splitbrain(['view', 'heartbeat/intro', '-o', file]).code).toBe(0);
    const { page } = await visit(file, '#at=0s');
    // Only the highlight is drawn in the top row of pixels. The names end at x = 92.
    const opacityAt = (x: number) =>
      page.evaluate(`document.querySelector('.overview canvas').getContext('2d').getImageData(${x}, 0, 1, 1).data[3]`);
    await expect.poll(() => opacityAt(96)).toBeGreaterThan(0);
    expect(await opacityAt(85)).toBe(0);
  });
});
