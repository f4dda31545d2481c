// What a user does on a page, for the tests in a browser.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { temporaryDirectory } from '../cli/binary.ts';

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Waits until the stage shows the result of the last action. */
export const settled = (page: Page) => page.locator('main[aria-busy=false] .cluster svg').waitFor();

export async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key);
    await settled(page);
  }
}

/** Selects a button that saves a file, and returns the file's path. */
export async function downloaded(page: Page, name: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  const file = join(temporaryDirectory(), download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

/** Selects a button that copies, and returns the text. */
export async function copied(page: Page, name: string): Promise<string> {
  await page.evaluate('globalThis.copied = null; navigator.clipboard.writeText = async (text) => { copied = text; }');
  await button(page, name).click();
  // The page's content security policy refuses the polling of `waitForFunction`.
  await expect.poll(() => page.evaluate('copied')).not.toBeNull();
  return page.evaluate<string>('copied');
}

/** Returns a script that drops the next message to the simulator for which this expression is true. */
const ignoringNext = (condition: string) => `{
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message) {
    if (!(${condition})) return post.call(this, message);
    Worker.prototype.postMessage = post;
    globalThis.hasIgnored = true;
  };
}`;

/** Waits until such a script has dropped its message. */
export async function untilIgnored(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate('globalThis.hasIgnored')).toBe(true);
}

export const IGNORE_NEXT_ACTION = ignoringNext('message.steer?.action !== undefined');
export const IGNORE_NEXT_BRANCH = ignoringNext('message.steer !== undefined');

/** A script that keeps the page's first run at its preview, as on a slow computer. */
export const HOLD_FIRST_RUN = `{
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message) {
    post.call(this, message);
    if (message.run === undefined) return;
    Worker.prototype.postMessage = post;
    const hear = this.onmessage;
    this.onmessage = ({ data }) =>
      hear({ data: data.animation ? { ...data, animation: { ...data.animation, verdict: null } } : data });
  };
}`;
