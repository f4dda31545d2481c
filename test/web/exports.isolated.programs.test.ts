// Whatever the player saves, copies or links must give the run that is on the screen.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { eventsOf } from '../../src/tools/explore/interactive/steps-of-session.ts';
import { directoryWith, passing, root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { sampled, sized } from '../size.ts';
import { missing, visit } from './browser.ts';
import { button, copied, downloaded, press, settled } from './controls.ts';

/** Each protocol, and the server that the manual says to click. */
const FIRST_PAGES = [
  ['raft', 'n1'],
  ['paxos', 'n1'],
  ['two-phase-commit', 'coordinator1'],
  ['primary-backup', 'n1'],
  ['heartbeat', 'n1'],
] as const;
const SEEDS = sized([1], [1, 2, 3, 4, 5, 6, 7, 8]);
/** A constant latency is left out, because steps cannot reproduce every order of simultaneous events. */
const CHANGES = [
  'network.latency=2..9ms',
  'network.latency=3..7ms',
  'disk.sync=2ms',
  'run.settle=2s',
  'run.for=1500ms',
];
const EDITS = 4;
const ACTIONS = 6;
/** The margins of the overview's time axis, in pixels. */
const MARGIN = { left: 92, right: 6 };

const intro = (protocol: string) => readFileSync(join(root, `scenarios/${protocol}/intro.yaml`), 'utf8');

async function opened(scenario: string, ...flags: readonly string[]) {
  const directory = directoryWith({ 'a.yaml': scenario });
  expect(splitbrain(['view', 'a.yaml', '-o', 'a.html', ...flags], { directory }).code).toBe(0);
  return { directory, ...(await visit(join(directory, 'a.html'))) };
}

async function change(page: Page, text: string): Promise<void> {
  await page.getByPlaceholder('change').fill(text);
  await press(page, 'Enter');
}

const changesOf = (page: Page) => page.locator('.change').allTextContents();
const hashOf = (page: Page) => page.textContent('.hash code');
const screenOf = (page: Page) => Promise.all(['output', '.cluster', '.hash'].map((part) => page.textContent(part)));

/** Replays a run on the command line, and returns its trace in the format of the file name. */
function traceOf(words: readonly string[], name: string, directory = root): string {
  const file = join(temporaryDirectory(), name);
  splitbrain(['replay', ...words, '--trace', file], { directory });
  return readFileSync(file, 'utf8');
}

function eventsIn(file: string) {
  const lines = traceOf([file], 'trace.ndjson').trimEnd().split('\n');
  return eventsOf(lines.map((line) => JSON.parse(line)).filter((row) => 'timeUs' in row));
}

function hashInTerminal(words: readonly string[], directory: string): string {
  const { stdout } = splitbrain(['run', ...words, '--reporter', 'json'], { directory });
  return JSON.parse(stdout).scenarios[0].runs[0].hash;
}

async function expectYamlToGiveTheRun(page: Page, directory: string): Promise<void> {
  writeFileSync(join(directory, 'copied.yaml'), await copied(page, 'copy as YAML'));
  expect(hashInTerminal(['copied.yaml'], directory)).toBe(await hashOf(page));
}

const EXIT_CODES = { pass: 0, fail: 1, inconclusive: 3 };

async function verdictOf(page: Page) {
  return (await page.getAttribute('header .verdict', 'class'))!.split(' ')[1] as keyof typeof EXIT_CODES;
}

/** The schedule holds the events of the stage, which `replay` confirms by their hash. Both files give the page's verdict. */
async function expectStepsToGiveTheSchedule(page: Page): Promise<void> {
  const verdict = await verdictOf(page);
  const schedule = await downloaded(page, 'Save schedule');
  const { stdout, code } = splitbrain(['replay', schedule]);
  expect(stdout).toContain('This run matches the artifact');
  expect(stdout).toContain(` ${verdict.toUpperCase()}  `);
  expect(code).toBe(EXIT_CODES[verdict]);
  const watched = eventsIn(schedule);
  expect(watched.length).toBeGreaterThan(0);
  const steps = await downloaded(page, 'Save steps');
  expect(eventsIn(steps).slice(0, watched.length)).toEqual(watched);
  // A scenario also checks liveness, which can decide what the page could not.
  if (verdict !== 'inconclusive') expect(splitbrain(['replay', steps]).code).toBe(code);
}

async function expectLinkToShowTheSame(page: Page): Promise<void> {
  const diagramOf = async (each: Page) => readFileSync(await downloaded(each, 'Save Mermaid'), 'utf8');
  const link = new URL(await copied(page, 'Share'));
  const { page: other } = await visit(decodeURIComponent(link.pathname), link.hash);
  await expect.poll(() => screenOf(other)).toEqual(await screenOf(page));
  expect(await diagramOf(other)).toBe(await diagramOf(page));
}

/** Drags the handle of the first fault, whose time and target are fractions of the run. */
async function dragFault(page: Page, from: number, to: number) {
  const box = (await page.locator('.overview canvas').boundingBox())!;
  const xOf = (fraction: number) => box.x + MARGIN.left + (box.width - MARGIN.left - MARGIN.right) * fraction;
  const handle = { x: xOf(from), y: box.y + 8 };
  await page.mouse.move(handle.x, handle.y);
  await page.mouse.down();
  await page.mouse.move(xOf(to), handle.y);
  await page.mouse.up();
  await settled(page);
  return handle;
}

describe.skipIf(missing !== null)('a first page', () => {
  // At the small size, each protocol has either this test or the one with random actions.
  it.each(sampled(FIRST_PAGES, 2))('of %s saves the steps of its demonstration', async (protocol, server) => {
    const { page } = await opened(intro(protocol));
    await page.getByRole('button', { name: `Crash ${server}` }).click();
    await settled(page);
    await press(page, 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight');
    await expectStepsToGiveTheSchedule(page);
  });

  it('offers a run from edited logs as a scenario, and no command that needs a file', async () => {
    const { page, directory } = await opened(intro('raft'));
    await button(page, 'Edit').click();
    await page.getByLabel('n1 is down').check();
    await button(page, 'Run from here').click();
    await button(page, 'Restart n1').waitFor();
    await settled(page);
    await page.locator('.hash code').waitFor();
    expect(await page.locator('.command').count()).toBe(0);
    await expectYamlToGiveTheRun(page, directory);
  });

  it.each(sampled(FIRST_PAGES, 2, 1).flatMap(([protocol]) => SEEDS.map((seed) => [protocol, seed] as const)))(
    'of %s exports what it shows after random edits and actions (seed %i)',
    async (protocol, seed) => {
      const random = seedrandom(`${protocol} ${seed}`);
      const oneOf = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)]!;
      const { page, directory, troubles } = await opened(intro(protocol));
      const clickAny = async (selector: string) => {
        const targets = await page.locator(selector).all();
        // Messages can overlap on the stage, and a covered one takes no click.
        if (targets.length > 0) await oneOf(targets).dispatchEvent('click');
      };
      const edits = [
        () => change(page, oneOf(CHANGES)),
        () => clickAny('.change'),
        () => button(page, 'Next seed').click(),
      ];
      for (const edit of [...Array.from({ length: EDITS }, () => oneOf(edits)), edits[0]!]) {
        await edit();
        await settled(page);
      }
      // The comparison takes room from the stage, which then shortens its labels.
      await button(page, 'Close the comparison').click();
      const [, , , ...words] = (await page.textContent('.command'))!.split(' ');
      expect(hashInTerminal(words, directory)).toBe(await hashOf(page));
      expect(splitbrain(['replay', ...words], { directory }).code).toBe(EXIT_CODES[await verdictOf(page)]);
      await expectYamlToGiveTheRun(page, directory);
      await expectLinkToShowTheSame(page);

      const crash = () => clickAny('.cluster [aria-label^=Crash], .cluster [aria-label^=Restart]');
      const keys = ['ArrowRight', 'ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowLeft', 'ArrowLeft', 'a', 'u'];
      const actions = [crash, () => clickAny('[data-message]'), ...keys.map((key) => () => press(page, key))];
      for (const action of [...Array.from({ length: ACTIONS }, () => oneOf(actions)), crash, actions[2]!]) {
        await action();
        await settled(page);
      }
      await expectStepsToGiveTheSchedule(page);
      await expectLinkToShowTheSame(page);
      expect(troubles).toEqual([]);
    },
  );
});

describe.skipIf(missing !== null)('the player', () => {
  it('saves a violation that the user has not stepped to', async () => {
    const { page } = await opened(intro('raft'));
    await page.getByLabel('planted bug').selectOption('quorum-too-small');
    await settled(page);
    await page.click('[data-node=n3]', { button: 'right' });
    await page.click('.menu [data-command="fire n3 Election"]');
    await page.waitForURL(/do=fire/);
    expect(await verdictOf(page)).toBe('fail');
    expect(await page.textContent('.caption')).not.toContain('Violated');
    await expectStepsToGiveTheSchedule(page);
  });

  it('says why steps cannot reproduce a run, and names the schedule', async () => {
    const { page } = await opened(passing, '--around', '1200ms');
    await page
      .getByRole('button', { name: /^Crash/ })
      .first()
      .click();
    await settled(page);
    await button(page, 'Save steps').click();
    expect(await page.getByRole('alert').textContent()).toMatch(/crash at 1\.000 s precedes.*Save schedule/s);
  });

  it('replaces a change of the same field, undoes only the selected one, and keeps a refused one in its box', async () => {
    const { page, directory } = await opened(passing);
    for (const text of ['nodes=4', 'faults[0].at=700ms', 'network.loss=1%', 'nodes=5']) await change(page, text);
    expect(await changesOf(page)).toEqual(['faults.0.at = 700ms ×', 'network.loss = 1% ×', 'nodes = 5 ×']);
    expect(await page.getByPlaceholder('change').inputValue()).toBe('');
    await expectYamlToGiveTheRun(page, directory);
    await page.locator('.change').first().click();
    await settled(page);
    for (const text of ['network.loss 5%', 'network.loss=many']) {
      await change(page, text);
      expect(await page.getByRole('alert').textContent()).toContain(text);
      expect(await page.getByPlaceholder('change').inputValue()).toBe(text);
    }
    expect(await changesOf(page)).toEqual(['network.loss = 1% ×', 'nodes = 5 ×']);
  });

  it('copies a variant with its dragged fault, and leaves the handle free if it refuses a drag', async () => {
    const { page, directory } = await opened(`${passing}variants: { a: {}, b: { nodes: 5 } }\n`, '--variant', 'b');
    const handle = await dragFault(page, 1 / 4, 0.98);
    const error = (await page.getByRole('alert').boundingBox())!;
    expect(error.y + error.height).toBeLessThan(handle.y);
    await dragFault(page, 1 / 4, 1 / 8);
    expect(await changesOf(page)).toEqual(['faults.0.at = 500ms ×']);
    await expectYamlToGiveTheRun(page, directory);
  });

  it('shows no verdict for a run that is still simulated, and exports the run that it shows after Stop', async () => {
    const { page } = await opened(passing);
    const diagram = readFileSync(await downloaded(page, 'Save Mermaid'), 'utf8');
    expect(await page.textContent('.verdict')).toBe('✔ holds');
    // Without its order, the worker stays busy on a machine of any speed.
    await page.evaluate(`{
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (question) { if (!question.run) post.call(this, question); };
    }`);
    await button(page, 'Next seed').click();
    expect(await page.textContent('.verdict')).toBe('not checked yet');
    await button(page, 'Stop').click();
    expect(await page.textContent('.verdict')).toBe('✔ holds');
    expect(await page.getByRole('spinbutton').inputValue()).toBe('1');
    expect(readFileSync(await downloaded(page, 'Save Mermaid'), 'utf8')).toBe(diagram);
  });

  it('takes a double click for one click, ignores an empty seed, and keeps both changes and actions on reload', async () => {
    const { page } = await opened(passing);
    await page.getByRole('spinbutton').fill('');
    await press(page, 'Enter');
    expect(await page.getByRole('spinbutton').inputValue()).toBe('1');
    await change(page, 'nodes=5');
    const server = page.locator('[data-node=n2]');
    await server.click();
    await settled(page);
    await server.dispatchEvent('click', { detail: 2 });
    await settled(page);
    expect(await page.locator('.node.down').count()).toBe(1);
    await page.waitForURL(/do=crash/);
    // The page's own seed must not override that of a page which later replaces the file.
    expect(page.url()).not.toContain('seed=');
    const screen = await screenOf(page);
    await page.reload();
    await expect.poll(() => screenOf(page)).toEqual(screen);
  });
});
