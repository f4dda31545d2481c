import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { missing, visit } from './browser.ts';

const site = mkdtempSync(join(tmpdir(), 'splitbrain-site-'));
beforeAll(() => {
  expect(splitbrain(['learn', '--site', site])).toMatchObject({ code: 0, stderr: '' });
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
        if (file.endsWith('lessons.html') && !file.includes('docs') && heading !== undefined)
          return !readFileSync(target, 'utf8').includes(`"name":"${heading}"`);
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
    await page.locator('.controls output').click();
    await page.keyboard.press('e');
    await page.evaluate(`Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: (link) => document.body.setAttribute('link', link) },
    })`);
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Copied' }).waitFor();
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
      await page.keyboard.press('End');
      const panels = { Protocol: '.facts table', Timeline: '.timeline', State: '.inspector' };
      for (const [name, panel] of Object.entries(panels)) {
        await page.getByRole('button', { name, exact: true }).click();
        expect(await page.locator(panel).isVisible()).toBe(true);
      }

      await page.locator('.cm-content').fill('scenario: unsaved\nprotocol: paxos\n');
      await page.waitForURL(/#text=/);
      await page.reload();
      await ready();
      // The edit has not been run, so the stage keeps its run.
      expect(await page.textContent('h1')).toBe('paxos-happy-path');
      expect(await page.textContent('.cm-content')).toContain('scenario: unsaved');
      const examples = page.getByLabel('Example scenarios');
      await examples.selectOption('raft/intro');
      await page.getByRole('heading', { name: 'raft-intro' }).waitFor();
      await examples.selectOption({ index: 1 });
      await page.getByRole('heading', { name: 'unsaved' }).waitFor();

      await page.getByRole('link', { name: 'Lessons' }).press('Enter');
      await page.waitForURL(/lessons\.html$/);
    },
  );
});

describe.skipIf(missing !== null)('the way through the site', () => {
  it("leads from a protocol's page and from the lessons to the home page, past no hidden control", async () => {
    const { page } = await visit(join(site, 'playground.html'), '#scenario=paxos/intro&present', { details: false });
    expect(await page.locator('.picker option:checked').textContent()).toBe('paxos/intro');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.waitForURL(/index\.html$/);
    await page.getByRole('link', { name: 'Lessons', exact: true }).click();
    await page.getByRole('link', { name: '‹ Home' }).click();
    await page.waitForURL(/index\.html$/);
  });
});

describe("a lecturer's site", () => {
  const lesson = `# My <lock>

A lock of my own.

## Start

\`\`\`yaml
scenario: mine
protocol: { use: ./echo.mjs }
run: { for: 1s, settle: 0, seed: 1 }
faults: [{ at: 100ms, crash: n1, for: 100ms }]
\`\`\`

[n1 crashes](# "n1 crashes"). Does it return?

- [x] Yes
- [ ] No

[It does](# "n1 restarts").
`;
  const protocol = `import { defineProtocol, Node } from 'splitbrain';
class Echo extends Node { onStart() { this.broadcast({ type: 'Hello' }); } onHello() {} }
export default defineProtocol({ name: 'echo', about: 'Greets.', node: Echo, nodes: 2, receives: { Hello: true }, timers: {} });`;

  function course(): string {
    const directory = temporaryDirectory();
    const files = {
      '1-mine.md': lesson,
      'echo.mjs': protocol,
      'base.yaml': 'protocol: { use: ./echo.mjs }\n',
      'greet.yaml': 'scenario: greet\nextends: ./base.yaml\nrun: { for: 1s, settle: 0, seed: 1 }\n',
      'README.md': 'Not a lesson.',
    };
    mkdirSync(join(directory, 'my course'));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, 'my course', name), text);
    return directory;
  }

  it('replaces its own pages, and no other file', () => {
    const directory = course();
    const write = () => splitbrain(['learn', '--site', 'public', 'who-leads', 'scenarios/paxos'], { directory });
    const read = (name: string) => readFileSync(join(directory, 'public', name), 'utf8');
    cpSync(site, join(directory, 'public'), { recursive: true });
    writeFileSync(join(directory, 'public/notes.html'), 'notes');
    expect(write().stdout).toContain('1 lesson and');
    expect([read('notes.html'), read('index.html').includes('#the-duel')]).toEqual(['notes', false]);

    writeFileSync(join(directory, 'public/playground.html'), 'mine');
    rmSync(join(directory, 'public/index.html'));
    expect(write()).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('playground.html, which this command did not create'),
    });
    expect([read('playground.html'), existsSync(join(directory, 'public/index.html'))]).toEqual(['mine', false]);
  });

  it.skipIf(missing !== null)('runs its own lesson, scenario and protocol from a subfolder of a server', async () => {
    const directory = course();
    expect(splitbrain(['learn', 'check', 'my course'], { directory }).code).toBe(0);
    expect(
      splitbrain(['learn', '--site', 'www/cs/101', '--title', 'CS <101>', 'my course'], { directory }),
    ).toMatchObject({
      code: 0,
      stderr: '',
    });
    const server = createServer(({ url = '' }, response) => {
      const file = join(directory, 'www', url);
      response.writeHead(existsSync(file) ? 200 : 204, { 'content-type': 'text/html' });
      response.end(existsSync(file) ? readFileSync(file) : '');
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    onTestFinished(() => void server.close());
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/cs/101`;

    const { page, troubles } = await visit(`${address}/playground.html`);
    expect(await page.textContent('h1')).toBe('greet');
    await page.getByRole('link', { name: 'splitbrain' }).click();
    expect(await page.textContent('h1')).toBe('CS <101>');
    await page.getByRole('img', { name: 'The player' }).waitFor();
    await page.getByRole('link', { name: 'My <lock>' }).click();
    await page.getByRole('button', { name: 'Yes' }).click();
    await page.locator('.caption strong', { hasText: 'n1 restarts' }).waitFor();
    expect(troubles).toEqual([]);
  });
});
