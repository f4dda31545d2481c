import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../cli/binary.js';
import { missing, visit } from './browser.js';

const site = mkdtempSync(join(tmpdir(), 'splitbrain-site-'));
beforeAll(() => {
  const { status, stderr } = spawnSync(process.execPath, ['scripts/build-site.js', site], {
    cwd: root,
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
afterAll(() => rmSync(site, { recursive: true, force: true }));

describe('the site', () => {
  it('has no broken links', () => {
    const pages = (readdirSync(site, { recursive: true }) as string[]).filter((path) => path.endsWith('.html'));
    expect(pages.length).toBeGreaterThan(25);
    const broken = pages.flatMap((path) => {
      const text = readFileSync(join(site, path), 'utf8').replace(/<script[\s\S]*/, '');
      const links = [...text.matchAll(/(?:href|src)="([^"]*)"/g)].map(([, link]) => link!);
      return links.filter((link) => {
        if (/^(https?:|data:)/.test(link)) return false;
        const [file = '', heading] = link.split('#');
        const target = file === '' ? join(site, path) : join(site, dirname(path), file);
        if (!existsSync(target)) return true;
        return (
          heading !== undefined && !heading.includes('=') && !readFileSync(target, 'utf8').includes(`id="${heading}"`)
        );
      });
    });
    expect(broken).toEqual([]);
  });

  it.skipIf(missing !== null)("runs the editor's text, and reproduces it from a link", async () => {
    const text =
      'scenario: <b>mine</b>\nprotocol: raft\nnodes: 3\nclients: 1\nrun: { for: 1s, settle: 500ms, seed: 4 }\n';
    const { page, troubles, ready } = await visit(join(site, 'playground.html'), '#scenario=heartbeat/long-pause');
    const editor = page.locator('.cm-content');
    await editor.fill(text);
    await page.locator('.cm-lintRange').first().hover();
    await page.locator('.cm-tooltip-lint').waitFor();
    expect(await page.textContent('.cm-tooltip-lint')).toContain('kebab-case');

    await editor.fill(text.replace('<b>mine</b>', 'mine\nabout: <b>mine</b>'));
    await editor.press('Control+Enter');
    await page.getByRole('heading', { name: 'mine' }).waitFor();
    await ready();
    expect(await page.textContent('.about')).toBe('<b>mine</b>');
    await page.keyboard.press('Escape');
    await page.locator('.controls').click({ position: { x: 400, y: 5 } });
    await page.keyboard.press('e');
    await page.evaluate(`Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: (link) => document.body.setAttribute('link', link) },
    })`);
    await page.getByRole('button', { name: 'copy link' }).click();
    const link = (await page.getAttribute('body', 'link'))!;

    const other = await visit(join(site, 'playground.html'), link.slice(link.indexOf('#')));
    for (const what of ['.hash code', 'output', '.caption strong', '.about']) {
      expect(await other.page.textContent(what)).toBe(await page.textContent(what));
    }
    expect([...troubles, ...other.troubles]).toEqual([]);
  });

  it.skipIf(missing !== null)(
    'keeps a draft, shows every panel beside the editor, and leaves Enter to links',
    async () => {
      const { page, ready } = await visit(join(site, 'playground.html'), '#scenario=paxos/happy-path');
      const panels = { Protocol: '.facts table', Timeline: '.timeline', State: '.inspector' };
      for (const [name, panel] of Object.entries(panels)) {
        await page.getByRole('button', { name, exact: true }).click();
        expect(await page.locator(panel).isVisible()).toBe(true);
      }

      await page.locator('.cm-content').fill('scenario: unsaved\nprotocol: paxos\n');
      await page.reload();
      await ready();
      expect(await page.textContent('h1')).toBe('unsaved');
      const examples = page.getByLabel('Example scenarios');
      await examples.selectOption('paxos/happy-path');
      await page.getByRole('heading', { name: 'paxos-happy-path' }).waitFor();
      await examples.selectOption({ label: 'your draft' });
      await page.getByRole('heading', { name: 'unsaved' }).waitFor();

      await page.getByRole('link', { name: 'Lessons' }).press('Enter');
      await page.waitForURL(/lessons\.html$/);
    },
  );
});
