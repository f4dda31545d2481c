import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.js';
import { missing, visit } from './browser.js';
import { button, copied, downloaded, press, settled } from './controls.js';

const site = mkdtempSync(join(tmpdir(), 'splitbrain-kept-work-'));
beforeAll(() => {
  expect(splitbrain(['learn', '--site', site, 'who-leads', 'scenarios/raft/intro.yaml']).code).toBe(0);
  expect(splitbrain(['view', 'raft/intro', '-o', join(site, 'player.html')]).code).toBe(0);
});
afterAll(() => rmSync(site, { recursive: true, force: true }));

const screenOf = (page: Page) => Promise.all(['output', '.caption', '.cluster'].map((part) => page.textContent(part)));

describe.skipIf(missing !== null).each(['player.html', 'playground.html'])('%s', (name) => {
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

    await button(page, 'Undo').click();
    await page.waitForURL(/do=crash/);
    expect([await screenOf(page), await copied(page, 'Share')]).toEqual([screen, link]);
    await button(page, 'Undo').click();
    await page.locator('.node.down').waitFor({ state: 'detached' });
    expect(await button(page, 'Undo').isDisabled()).toBe(true);
    expect(troubles).toEqual([]);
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
    await entry.fill('2');
    await page.getByLabel('Current term of n3').fill('4');
    await page.getByLabel('n5 is down').check();
    await page.waitForURL(/_down/);
    await page.reload();
    expect(await entry.inputValue()).toBe('2');
    expect(await page.getByLabel('Current term of n3').inputValue()).toBe('4');
    expect(await page.getByLabel('n5 is down').isChecked()).toBe(true);
    await button(page, 'Can this occur?').click();
    await page.getByRole('heading', { name: 'Reason' }).waitFor();

    await button(page, 'Cancel').click();
    await page.waitForURL(({ hash }) => !hash.includes('draft='));
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('the playground', () => {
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
      await page.goBack();
    }
    await settled(page);
    expect(await page.textContent('.cm-content')).toContain('# newer');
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
    await expect.poll(() => opacityAt(96), { timeout: 30_000 }).toBeGreaterThan(0);
    expect(await opacityAt(85)).toBe(0);
  });
});

describe.skipIf(missing !== null)('the replay of a saved schedule', () => {
  it.each([
    ['heartbeat', true],
    ['paxos', false],
  ])('says whether nothing was checked in %s, as the page does', async (protocol, isUnchecked) => {
    const file = join(temporaryDirectory(), 'page.html');
    expect(splitbrain(['view', `${protocol}/intro`, '-o', file]).code).toBe(0);
    const { page } = await visit(file);
    await page.click('[data-node=n1]');
    await settled(page);
    await press(page, 'ArrowRight', 'ArrowRight', 'ArrowRight');
    const { stdout } = splitbrain(['replay', await downloaded(page, 'Save schedule')]);
    const texts = [(await page.textContent('header'))!, stdout.replace(/\s+/g, ' ')];
    for (const text of texts) expect(text.includes('no safety property had anything to check')).toBe(isUnchecked);
  });
});
