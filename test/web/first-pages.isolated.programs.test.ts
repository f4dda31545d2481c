import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { sized } from '../size.ts';
import { layoutProblems } from './audit.ts';
import { missing, visit } from './browser.ts';
import { copied } from './controls.ts';

const PRESSES = 10;
const LAST_SENTENCE = 'No further decisions in sight';
const SEEDS = sized([1], [1, 2, 3, 4, 5, 6]);

/** Each protocol, its most important server, and what typically follows when that server crashes. */
const STORIES = [
  ['raft', 'n1', /(n\d) starts an election.*votes for \1.*\1 is the leader of term 2/s],
  ['paxos', 'n1', /value-1 is chosen.*n2 starts ballot.*n2 proposes value-1/s],
  ['two-phase-commit', 'coordinator1', /participant\d must wait.*participant\d cannot tell/s],
  ['primary-backup', 'n1', /suspects n1.*promotes (n\d).*\1 is the primary/s],
  ['heartbeat', 'n1', /(n\d) suspects n1.*(?!\1)n\d suspects n1/s],
] as const;

interface Stop {
  readonly seconds: number;
  readonly sentence: string;
}

function pageOf(scenario: string): string {
  const file = join(temporaryDirectory(), 'page.html');
  expect(splitbrain(['view', scenario, '-o', file]).code).toBe(0);
  return file;
}

async function stopOf(page: Page): Promise<Stop> {
  const sentence = await page.textContent('main[aria-busy=false] .caption strong');
  return { seconds: Number.parseFloat((await page.textContent('output'))!), sentence: sentence! };
}

async function press(page: Page, key: string): Promise<Stop> {
  await page.keyboard.press(key);
  return stopOf(page);
}

/** Presses → until the page says that nothing more happens, or at most `limit` times. Returns the sentences. */
async function pressToEnd(page: Page, limit = 40): Promise<string> {
  const sentences = [(await stopOf(page)).sentence];
  while (sentences.length <= limit && sentences.at(-1) !== LAST_SENTENCE)
    sentences.push((await press(page, 'ArrowRight')).sentence);
  return sentences.join('\n');
}

/** Returns the decisions that `replay --summary` prints, without their reasons. */
function summaryOf(...words: readonly string[]): readonly Stop[] {
  const { stdout } = splitbrain(['replay', ...words, '--summary'], { environment: { COLUMNS: '200' } });
  const lines = [...stdout.matchAll(/^ *([\d.]+) s +(.+?)(?: {2}|$)/gm)];
  return lines.map(([, seconds, sentence]) => ({ seconds: Number(seconds), sentence: sentence! }));
}

async function savedSchedule(page: Page): Promise<string> {
  await page.keyboard.press('d');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Save schedule').click()]);
  const file = join(temporaryDirectory(), download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

describe.skipIf(missing !== null)('the stage', () => {
  it.each(STORIES)(
    'tells the story of %s after a click on %s, as the terminal does',
    async (protocol, server, story) => {
      const file = pageOf(`${protocol}/intro`);
      for (const seed of SEEDS) {
        const { page, troubles } = await visit(file, `#seed=${seed}`, { details: false });
        await page.click(`[data-node=${server}]`);
        const stops = [await stopOf(page)];
        while (stops.length <= PRESSES) stops.push(await press(page, 'ArrowRight'));
        expect(stops.map(({ sentence }) => sentence).join('\n')).toMatch(story);
        expect(await page.locator('.cluster text').allTextContents()).toContain(server);
        expect(await layoutProblems(page)).toEqual([]);

        // The schedule ends with the last stop's event, which may hold further decisions.
        const schedule = await savedSchedule(page);
        const lastSeconds = stops.at(-1)!.seconds;
        for (let more = 0; more < PRESSES && stops.at(-1)!.seconds === lastSeconds; more += 1) {
          stops.push(await press(page, 'ArrowRight'));
        }
        const summary = summaryOf(schedule);
        const sinceCrash = summary.slice(summary.findIndex(({ sentence }) => sentence === stops[0]!.sentence));
        expect(sinceCrash.length).toBeGreaterThan(2);
        expect(stops).toEqual(expect.arrayContaining(sinceCrash));
        expect(troubles).toEqual([]);
      }
    },
  );

  it('shows the decision that triggers a crash, with its node still running', async () => {
    const { page } = await visit(pageOf('two-phase-commit/coordinator-crash-in-doubt'), '', { details: false });
    expect((await press(page, 'f')).sentence).toContain('crashes');
    expect((await press(page, 'ArrowLeft')).sentence).toContain('coordinator1 decides to commit');
    expect(await page.locator('.node.down').count()).toBe(0);
    expect(await page.locator('td').allTextContents()).toContain('⬚ commit');
  });

  it('singles out the cause of a decision, and stops soon after the last one', async () => {
    const { page } = await visit(pageOf('raft/intro'), '', { details: false });
    await page.click('[data-node=n1]');
    let stop = await stopOf(page);
    while (!stop.sentence.includes('votes for')) stop = await press(page, 'ArrowRight');
    expect(await page.textContent('.pill.cause text')).toContain('RequestVote');
    expect(await page.locator('.arrow:not(.faded)').count()).toBe(1);

    while (!stop.sentence.includes('is the leader')) stop = await press(page, 'ArrowRight');
    const endOfBar = await page.getAttribute('.position', 'max');
    const end = await press(page, 'ArrowRight');
    expect(end).toEqual({ seconds: expect.closeTo(stop.seconds, 1), sentence: LAST_SENTENCE });
    expect(await press(page, 'ArrowRight')).toEqual(end);
    expect(await page.getAttribute('.position', 'max')).toBe(endOfBar);
    expect(await page.textContent('.caption')).toContain('Click n1 to restart it');
  });

  it('has the caption of the last stop in its link, with and without a branch', async () => {
    const file = pageOf('paxos/intro');
    for (const isBranch of [false, true]) {
      const { page } = await visit(file, '', { details: false });
      if (isBranch) await page.click('[data-node=n1]');
      const last = (await pressToEnd(page)).split('\n').at(-1);
      expect(last).toMatch(/^No further decisions/);
      const link = await copied(page, 'Share');
      const other = await visit(file, link.slice(link.indexOf('#')), { details: false });
      await expect.poll(() => stopOf(other.page)).toEqual(await stopOf(page));
    }
  });

  it('opens a detector after every node has been heard', async () => {
    const { page } = await visit(pageOf('heartbeat/intro'), '', { details: false });
    const { seconds } = await stopOf(page);
    const { stdout } = splitbrain([
      'replay',
      'heartbeat/intro',
      '--seed',
      '1',
      '--until',
      `${seconds + 0.001}s`,
      '--trace',
      '-',
    ]);
    const rows = stdout.split('\n').filter((line) => line.includes('"deliver"'));
    expect(new Set(rows.map((line) => JSON.parse(line).from))).toEqual(new Set(['n1', 'n2', 'n3']));
  });

  it.each(['raft', 'primary-backup'])('fails over twice in a row in %s, from the last stop', async (protocol) => {
    const { page, troubles } = await visit(pageOf(`${protocol}/intro`), '', { details: false });
    let leader = 'n1';
    for (const _failover of [1, 2]) {
      await page.click(`[data-node=${leader}]`);
      const story = await pressToEnd(page);
      expect(story).toMatch(new RegExp(`^(?!${leader})n\\d is the (leader|primary).*${LAST_SENTENCE}$`, 'ms'));
      leader = /^(n\d) is the (leader|primary)/m.exec(story)![1]!;
    }
    expect(troubles).toEqual([]);
  });

  it('goes on while a proposer without a majority starts further ballots', async () => {
    const file = join(temporaryDirectory(), 'alone.yaml');
    writeFileSync(
      file,
      `{ scenario: alone, protocol: { use: paxos, proposers: 1 }, nodes: 3, network: { latency: 5ms }, run: { for: 2s, settle: 1s }, faults: [{ at: 0s, isolate: n1, for: forever }], expect: { eventually: [] } }`,
    );
    const { page } = await visit(pageOf(file), '', { details: false });
    const story = await pressToEnd(page, 24);
    expect(story).toContain('n1 starts ballot (5, n1)');
    expect(story).not.toContain(LAST_SENTENCE);
  });

  it("opens a report's seed with the most lost writes at the loss", async () => {
    const directory = temporaryDirectory();
    const scenario = `
      scenario: loss
      protocol: { use: primary-backup, mode: asynchronous }
      clients: { count: 5, rate: 50/s, mix: { write: 1 } }
      network: { latency: 5..15ms }
      run: { for: 1s, settle: 1s, seeds: 3 }
      faults: [{ at: 500ms, crash: primary }]
      expect: { always: [], metrics: { lost-writes: { atMost: 0 } } }`;
    writeFileSync(join(directory, 'loss.yaml'), scenario);
    splitbrain(['run', 'loss.yaml', '--reporter', 'html=report.html', '--jobs', '1'], { directory });
    const { page } = await visit(join(directory, 'report.html'), '', { details: false });
    await page.click('.seed-buttons button');
    const { seconds, sentence } = await stopOf(page);
    expect(sentence).toMatch(/writes? missing/);
    expect(seconds).toBeGreaterThanOrEqual(0.5);
  });
});
