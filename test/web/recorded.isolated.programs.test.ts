import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { passing, root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { missing, visit } from './browser.ts';

async function copiedLink(page: Page): Promise<string> {
  await page.evaluate('navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }');
  await page.getByRole('button', { name: 'Share' }).click();
  return new URL(await page.evaluate<string>('copied')).hash;
}

const shown = (page: Page) => Promise.all(['h1', '.hash code', 'output'].map((part) => page.textContent(part)));

describe.skipIf(missing !== null)('a recorded run', () => {
  it.skipIf(process.platform === 'win32')('of a program plays from the report, with its standard error', async () => {
    const directory = temporaryDirectory();
    const node = `echo '{"idle":null}'; read -r line; echo '{"idle":null}'; read -r line
echo '{"dest":"c0","body":{"type":"init_ok"}}'; echo '{"idle":null}'; read -r line; echo '<b>no key x9</b>' >&2; exit 1`;
    writeFileSync(join(directory, 'node.sh'), node);
    const scenario =
      '{ scenario: sh, protocol: { run: [sh, node.sh], speaks: maelstrom }, nodes: 1, run: { for: 1s, seed: 4 } }';
    writeFileSync(join(directory, 'sh.yaml'), scenario);
    expect(splitbrain(['run', 'sh.yaml', '--reporter', 'html=report.html'], { directory }).code).toBe(1);
    const { page, troubles, ready } = await visit(join(directory, 'report.html'));
    await page.getByRole('button', { name: '▶ seed 4' }).click();
    await page.locator('.caption').waitFor();
    await ready();
    expect(await page.textContent('.caption strong')).toBe('Violated: exception');
    await page.getByRole('button', { name: 'Timeline' }).click();
    await page.getByRole('button', { name: /›\s*<b>no key x9<\/b>/ }).waitFor();
    const linked = await visit(join(directory, 'report.html'), await copiedLink(page));
    expect(await shown(linked.page)).toEqual(await shown(page));
    expect(troubles).toEqual([]);
  });

  it('of a server has its logs and the files that its crash changed', async () => {
    const directory = temporaryDirectory();
    const names = [...'abcdefgh'];
    const main = `import fs from 'node:fs';
      console.log('starts');
      if (Date.now() % 1000 === 0) for (const name of ${JSON.stringify(names)}) fs.writeFileSync(name, name);`;
    writeFileSync(join(directory, 'main.mjs'), main);
    const scenario = `scenario: files\nprotocol: { main: ./main.mjs }\nnodes: 1\nrun: { for: 1s, seed: 1 }
faults: [{ at: 100ms, crash: n1, for: 10ms }]`;
    writeFileSync(join(directory, 'files.yaml'), scenario);
    splitbrain(['replay', 'files.yaml', '--trace', 'files.ndjson'], { directory });
    splitbrain(['view', 'files.ndjson'], { directory });
    const { page, troubles } = await visit(join(directory, 'files.html'));
    await page.getByRole('button', { name: 'Timeline' }).click();
    await page.getByLabel('Kind of row').selectOption('logs');
    await expect.poll(() => page.locator('.timeline li span').allTextContents()).toEqual(['starts', 'starts']);
    await page.getByLabel('Kind of row').selectOption('crashes');
    await page.locator('.timeline .file').first().waitFor();
    const { undone } = JSON.parse(/^.*"undone".*$/m.exec(readFileSync(join(directory, 'files.ndjson'), 'utf8'))![0]);
    const listed = (await page.locator('.timeline .file').allTextContents()).join('\n');
    for (const { path } of undone) expect(listed).toContain(`${path} (`);
    expect(troubles).toEqual([]);
  });

  it('of an earlier release plays without a verdict, and exports its window', async () => {
    const output = join(temporaryDirectory(), 'trace.html');
    expect(splitbrain(['view', join(root, 'test/released/stored/0.1.0/trace.ndjson'), '-o', output]).stderr).toBe('');
    const { page, troubles } = await visit(output, '#at=2s');
    expect(await page.textContent('.caption strong')).toMatch(/^n4(, the leader,)? crashes$/);
    expect(await page.textContent('.verdict')).toContain('inconclusive');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save Mermaid' }).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(
      /^sequenceDiagram\n[\s\S]*Note over p4: 2\.0000 s crashes/,
    );
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('a copied link', () => {
  it("opens a bug's demonstration, and a run whose overrides were removed", async () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), passing);
    const flags = ['--seed', '1', '--bug', 'commits-earlier-terms', '--set', 'nodes=5', '-o', 'page.html'];
    splitbrain(['view', 'small.yaml', ...flags], { directory });
    const { page, ready } = await visit(join(directory, 'page.html'));
    const runs: { link: string; expected: unknown }[] = [];
    for (const name of ['nodes = 5', "See the bug's impact"]) {
      const before = await page.textContent('.hash code');
      await page.getByRole('button', { name }).click();
      await page.locator('.hash code', { hasNotText: before! }).waitFor();
      await ready();
      runs.push({ link: await copiedLink(page), expected: await shown(page) });
    }
    // The links are followed in the same tab, each from the other's run.
    for (const { link, expected } of runs) {
      await page.evaluate(`location.hash = ${JSON.stringify(link)}`);
      await expect.poll(() => shown(page)).toEqual(expected);
    }
  });
});
