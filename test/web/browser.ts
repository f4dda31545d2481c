import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, onTestFinished } from 'vitest';
import { HANG_MS } from '../ci/hang.ts';
import { textRecorder } from './audit.ts';

/** Chrome's default install locations, for systems on which it is not in the PATH. */
const usual = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];
/** The headless shell comes first, because the full browser also starts and draws its own interface for every page. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** Finds a browser from `BROWSER_PATH`, Chromium or Chrome, or returns null. */
function installed(): string | null {
  const { BROWSER_PATH, PATH = '' } = process.env;
  if (BROWSER_PATH !== undefined) return BROWSER_PATH;
  const files = names.flatMap((name) => PATH.split(delimiter).map((directory) => join(directory, name)));
  return [...files, ...usual].find((file) => existsSync(file)) ?? null;
}

const executablePath = installed();
/** The reason why the page tests are skipped, or null if they run. In CI, a missing browser is a failure. */
export const missing =
  executablePath === null && process.env.CI === undefined
    ? 'no chromium on the PATH, and no BROWSER_PATH: the tests of the page are left out'
    : null;

let browser: Promise<Browser> | null = null;
afterAll(async () => (await browser)?.close());

/** An open page. */
export interface Visit {
  readonly page: Page;
  /** Errors, console messages and network requests. There must be none. */
  readonly troubles: readonly string[];
  /** Waits until the run can be played. */
  ready(): Promise<void>;
}

/** Opens a page that is closed after the test. */
export async function blankPage(): Promise<Page> {
  if (executablePath === null) throw new Error('There is no browser: install chromium, or name one in BROWSER_PATH.');
  browser ??= chromium.launch({
    executablePath,
    args: ['--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-sync', '--no-first-run'],
  });
  const page = await (await browser).newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  page.context().setDefaultTimeout(HANG_MS);
  onTestFinished(() => page.close());
  return page;
}

/**
 * @param file a path, or the address of a page on this machine
 * @param options.details whether to open the player's details
 */
export async function visit(file: string, fragment = '', { details = true } = {}): Promise<Visit> {
  const page = await blankPage();
  const troubles: string[] = [];
  page.on('console', (message) => troubles.push(message.text()));
  page.on('pageerror', (error) => troubles.push(error.message));
  page.on('request', (request) => {
    if (!/^(file|blob|data):/.test(request.url()) && !request.isNavigationRequest()) troubles.push(request.url());
  });
  const ready = async () => {
    await page.locator('main[aria-busy=false]').waitFor();
    // A recording opens its details by itself, so a click could close them again.
    if (details) await page.evaluate(`document.querySelector('main.player [aria-expanded=false]')?.click()`);
  };
  await page.addInitScript(textRecorder);
  await page.goto(`${file.startsWith('http:') ? file : pathToFileURL(file)}${fragment}`);
  await ready();
  return { page, troubles, ready };
}

/** Opens a tab that shares its storage with a page, and is closed with it. */
export async function secondTab(page: Page, address: string): Promise<Page> {
  const [tab] = await Promise.all([page.waitForEvent('popup'), page.evaluate(`void open(${JSON.stringify(address)})`)]);
  await tab.locator('main[aria-busy=false]').waitFor();
  return tab;
}
