import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { firefox } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { copied } from './controls.ts';

const executablePath = (process.env.PATH ?? '')
  .split(delimiter)
  .map((directory) => join(directory, 'firefox-esr'))
  .find((file) => existsSync(file));

const DRAFT = ['scenario: mine', 'protocol: paxos', 'run: { for: 1s, seeds: 2 }'];
/** Playwright's default of 30 s depends on the speed of the machine. */
const WAIT_MS = 180_000;

it.skipIf(executablePath === undefined && process.env.CI === undefined)(
  "Firefox plays the command line's run from a file, opens a shared link, and keeps a draft and an answer",
  async () => {
    const directory = temporaryDirectory();
    splitbrain(['learn', '--site', '.', 'who-leads', 'scenarios/paxos/happy-path.yaml'], { directory });
    const { stdout } = splitbrain(['run', 'paxos/happy-path', '--seed', '3', '--reporter', 'ndjson']);
    // This channel drives an unmodified Firefox, through WebDriver BiDi. Since 1.65, Playwright sends a command that
    // Firefox ESR 153 does not know, so package.json pins an earlier version.
    const browser = await firefox.launch({ channel: 'moz-firefox', executablePath: executablePath! });
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    page.setDefaultTimeout(WAIT_MS);
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    const site = pathToFileURL(directory);

    await page.goto(`${site}/playground.html#scenario=paxos/happy-path&seed=3&details`);
    expect(stdout).toContain(`"${await page.locator('.hash code').textContent()}"`);
    // In Firefox, `fill` selects and edits the DOM in two steps, between which the editor can reset the selection.
    await page.locator('.cm-content').click();
    await page.keyboard.press('Control+a');
    await page.keyboard.type(DRAFT.join('\n'));
    expect(await page.locator('.cm-line').allTextContents()).toEqual(DRAFT);
    await page.getByRole('button', { name: 'Run all seeds' }).click();
    await page.getByRole('heading', { name: 'PASS 2 of 2 seeds' }).waitFor();
    await page.reload();
    await page.locator('option', { hasText: 'draft mine' }).waitFor({ state: 'attached' });

    await page.goto(`${site}/lessons.html`);
    await page.goto(`${site}/playground.html#details`);
    await page.getByLabel('Example scenarios').selectOption({ index: 1 });
    await page.getByRole('heading', { name: 'mine' }).waitFor();
    await page.locator('.cm-content').press('Control+z');
    expect(await page.locator('.cm-line').allTextContents()).toEqual(DRAFT);

    await page.click('[data-node=n1]');
    await page.locator('.caption', { hasText: 'n1 crashes' }).waitFor();
    const link = await copied(page, 'Share');
    await page.evaluate('localStorage.clear(); sessionStorage.clear()');
    await page.goto(`${site}/lessons.html`);
    await page.goto(link);
    await page.locator('.caption', { hasText: 'n1 crashes' }).waitFor();
    expect(await page.locator('.cm-line').allTextContents()).toEqual(DRAFT);

    await page.goto(`${site}/lessons.html`);
    await page.getByRole('button', { name: 'n4', exact: true }).click();
    await page.reload();
    await page.locator('.options .wrong').waitFor();
    expect(errors).toEqual([]);
  },
);
