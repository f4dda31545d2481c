import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../cli/binary.ts';
import { accessibilityProblems } from './audit.ts';
import { missing, visit } from './browser.ts';
import { button, IGNORE_NEXT_ACTION, press, settled } from './controls.ts';

const VARIANTS = `scenario: small
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 1s, settle: 1500ms, seeds: 2..13 }
faults: [{ at: 600ms, crash: leader }]
expect: { metrics: { recovery-time.max: { atMost: 2s } } }
variants:
  the_variant_that_stays_unchanged: {}
  the-second-variant: { network.latency: 2ms }
`;
const DRILLS = 'scenario: a\nprotocol: raft\nnodes: 3\nclients: { rate: 5/s }\nrun: { seeds: 3 }\ndrills: crash\n';
const FORGETFUL = 'scenario: a\nprotocol: raft\nnodes: 3\nrun: { for: 500ms, settle: 1s, seeds: 1 }\n';
const TWO_LEADERS = `scenario: a
protocol: raft
nodes: 3
clients: 1
faults: [{ at: 1s, isolate: leader, for: 1s }]
run: { for: 2s, settle: 1s, seeds: 4 }
expect: { metrics: { recovery-time: { atMost: 1ms } } }
`;
const LOST_WRITE = `scenario: a
protocol: { use: primary-backup, mode: asynchronous }
clients: 2
network: { latency: 5..15ms }
faults: [{ at: 500ms, crash: primary }, { at: 1500ms, isolate: c1, for: 500ms }]
run: { for: 2500ms, settle: 1s, seeds: 4 }
expect: { outageThreshold: 20ms }
`;
const PHONE = { width: 390, height: 800 };

const seedOf = async (page: Page) => Number(await page.getByRole('spinbutton').inputValue());
const report = (page: Page) => page.locator('main.report').waitFor();

describe.skipIf(missing !== null)('the report of a sweep', () => {
  it('lists the drills, the worst first, and opens the worst seed of one', async () => {
    const directory = directoryWith({ 'a.yaml': DRILLS });
    const { stdout } = splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html', '--reporter', 'json'], { directory });
    const recoveryOf = (run: { metrics: Record<string, { valueMs: number }[]> }) =>
      run.metrics['recovery-time']![0]!.valueMs;
    const [worst] = JSON.parse(stdout).scenarios[1].runs.toSorted(
      (a: never, b: never) => recoveryOf(b) - recoveryOf(a),
    );
    const { page, troubles, ready } = await visit(join(directory, 'a.html'));
    const names = page.locator('.drills tbody').getByRole('button');
    expect(await names.allTextContents()).toEqual(['crash-leader', 'crash-follower', 'healthy']);
    expect(await accessibilityProblems(page)).toEqual([]);
    await names.first().click();
    await settled(page);
    await ready();
    expect([await seedOf(page), await page.textContent('.hash code')]).toEqual([worst.seed, worst.hash]);
    expect(troubles).toEqual([]);
  });

  it('opens the seed behind a maximum, follows Back and reload, and shows that columns are out of sight', async () => {
    const directory = directoryWith({ 'a.yaml': VARIANTS });
    const { stdout } = splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html', '--reporter', 'json'], { directory });
    const longestOf = (run: { metrics: Record<string, { valueMs: number }[]> }) =>
      Math.max(...run.metrics['recovery-time']!.map(({ valueMs }) => valueMs));
    const [worst] = JSON.parse(stdout).scenarios[1].runs.toSorted((a: never, b: never) => longestOf(b) - longestOf(a));
    expect(worst.seed).not.toBe(2);
    const { page, troubles, ready } = await visit(join(directory, 'a.html'));
    const more = page.locator('.family').getByRole('button', { name: 'more columns' });
    expect(await more.count()).toBe(0);
    await page.locator('.family tr', { hasText: 'recovery-time.max' }).getByRole('button').last().click();
    await settled(page);
    await ready();
    expect([await seedOf(page), await page.textContent('.hash code')]).toEqual([worst.seed, worst.hash]);
    await page.reload();
    await settled(page);
    await ready();
    expect(await page.textContent('.hash code')).toBe(worst.hash);
    await page.goBack();
    await report(page);

    await page.locator('.scenario > summary').last().click();
    const longest = page
      .locator('.scenario[open]')
      .getByRole('button', { name: `seed ${worst.seed} longest recovery` });
    await longest.scrollIntoViewIfNeeded();
    const top = await page.evaluate('scrollY');
    expect(top).toBeGreaterThan(0);
    await longest.click();
    await button(page, '‹ report').click();
    await longest.waitFor();
    expect(await page.evaluate('[scrollY, location.hash]')).toEqual([top, '']);

    await page.setViewportSize(PHONE);
    await page.locator('.family').getByRole('button', { name: 'more columns ›' }).click();
    await page.locator('.family').getByRole('button', { name: '‹ more columns' }).waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(troubles).toEqual([]);
  });

  it('shows each variant in turn on a phone, names the one that it opens, and returns to it', async () => {
    const variants = [1, 2, 3, 4, 5].map((ms) => `  with-a-latency-of-${ms}: { network.latency: ${ms}ms }`);
    const text = VARIANTS.replace('2..13', '2..3').replace(/(?<=variants:\n).*/s, variants.join('\n'));
    const directory = directoryWith({ 'a.yaml': text });
    splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html'], { directory });
    const { page } = await visit(join(directory, 'a.html'));
    await page.setViewportSize(PHONE);
    const table = page.locator('.family .wide-table');
    const row = table.locator('tr', { hasText: 'recovery-time.max' });
    const position = () => table.evaluate((frame) => frame.scrollLeft);
    const seen = new Set<number>();
    for (const _ of variants) {
      const [name, frame] = [(await row.locator('th').boundingBox())!, (await table.boundingBox())!];
      for (const [column, cell] of (await row.locator('td').all()).entries()) {
        const { x, width } = (await cell.boundingBox())!;
        if (x > name.x + name.width - 2 && x + width < frame.x + frame.width + 2) seen.add(column);
      }
      if (seen.size < variants.length) await button(page, 'more columns ›').first().click();
    }
    expect([...seen]).toEqual([0, 1, 2, 3, 4]);

    const left = await position();
    await row.getByRole('button').last().click();
    await settled(page);
    expect(await page.textContent('.run-name')).toMatch(/^with-a-latency-of-5 · seed [23]$/);
    await press(page, 'd');
    await page.goBack();
    await report(page);
    expect(await position()).toBe(left);

    // The details are still open for the next run, so its address must say so.
    await row.getByRole('button').last().click();
    await page.waitForURL(/details/);
    await page.reload();
    await page.locator('main.detailed').waitFor();
  });

  it("opens the seed behind a tile's maximum, and the seed of an outage", async () => {
    const directory = directoryWith({ 'a.yaml': LOST_WRITE });
    const { stdout } = splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html', '--reporter', 'json'], { directory });
    const runs: { seed: number; metrics: Record<string, { value?: number; valueMs: number }[]> }[] =
      JSON.parse(stdout).scenarios[0].runs;
    const worstSeed = (name: string) => {
      const values = runs.map(({ metrics }) => metrics[name]![0]!).map(({ value, valueMs }) => value ?? valueMs);
      return runs[values.indexOf(Math.max(...values))]!.seed;
    };
    const { page, troubles, ready } = await visit(join(directory, 'a.html'));
    const tile = (name: string) => page.locator('.tiles .panel', { hasText: name }).getByRole('button');
    const outage = page.locator('.remark', { hasText: 'Outage: ' }).first().getByRole('button');
    for (const [figure, seed] of [
      [tile('lost-writes'), worstSeed('lost-writes')],
      [tile('start-up-time'), worstSeed('start-up-time')],
      [outage, Number(/seed (\d+)/.exec((await outage.textContent())!)![1])],
    ] as const) {
      await figure.click();
      await settled(page);
      await ready();
      expect(await seedOf(page)).toBe(seed);
      await page.goBack();
    }
    expect(troubles).toEqual([]);
  });

  it('lets Undo return to each branch that the user has left with Back', async () => {
    const directory = directoryWith({ 'a.yaml': TWO_LEADERS });
    splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html'], { directory });
    const { page, troubles } = await visit(join(directory, 'a.html'));
    const openRun = async () => {
      await page.locator('.panel .checks').getByRole('button', { name: 'worst in seed' }).click();
      await settled(page);
    };
    for (const node of ['n1', 'n2']) {
      await openRun();
      await page.click(`[data-node=${node}]`);
      await page.waitForURL(new RegExp(`do=crash.${node}`));
      await page.goBack();
      await report(page);
    }
    await page.reload();
    await openRun();
    for (const shown of [/do=crash.n2/, /^(?!.*crash)/, /do=crash.n1/, /^(?!.*crash)/]) {
      await button(page, 'Undo').click();
      await page.waitForURL(({ hash }) => shown.test(hash));
      await settled(page);
    }
    expect(await button(page, 'Undo').isDisabled()).toBe(true);
    expect(troubles).toEqual([]);
  });

  it('lets Undo return to any other work that the user has left, but not to a run that was only watched', async () => {
    const directory = directoryWith({ 'a.yaml': TWO_LEADERS });
    splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html'], { directory });
    const { page, troubles } = await visit(join(directory, 'a.html'));
    const openRun = async () => {
      await page.locator('.panel .checks').getByRole('button', { name: 'worst in seed' }).click();
      await settled(page);
    };
    const openAgain = async () => {
      await page.goBack();
      await openRun();
      await button(page, 'Undo').click();
    };
    await openRun();
    await press(page, 'ArrowRight');
    await page.goBack();
    await openRun();
    expect(await button(page, 'Undo').isDisabled()).toBe(true);

    await page.evaluate(IGNORE_NEXT_ACTION);
    await page.click('[data-node=n1]');
    await openAgain();
    await page.waitForURL(/do=crash.n1/);

    for (const name of ['Edit', 'Clear']) await button(page, name).click();
    const entry = page.getByLabel('Term of entry 1 on n2');
    await entry.fill('1');
    await openAgain();
    expect(await entry.inputValue()).toBe('1');

    await button(page, 'Run from here').click();
    await page.waitForURL(/logs=/);
    await openAgain();
    await page.waitForURL(/logs=/);
    await settled(page);
    // What Undo could do in that run is kept with it.
    await button(page, 'Undo').click();
    await page.waitForURL(/do=crash.n1/);
    expect(troubles).toEqual([]);
  });

  it('opens the runs that a check and a sentence name, and Back abandons a branch that is being restored', async () => {
    const directory = directoryWith({ 'a.yaml': TWO_LEADERS });
    const { stdout } = splitbrain(['run', 'a.yaml', '--reporter', 'html=a.html', '--reporter', 'json'], { directory });
    const longestOf = (run: { metrics: Record<string, { valueMs: number }[]> }) =>
      Math.max(0, ...(run.metrics['split-brain-time'] ?? []).map(({ valueMs }) => valueMs));
    const [worst] = JSON.parse(stdout).scenarios[0].runs.toSorted((a: never, b: never) => longestOf(b) - longestOf(a));
    const { page, troubles, ready } = await visit(join(directory, 'a.html'));
    const check = page.locator('.panel .checks').getByRole('button', { name: 'worst in seed' });
    const [, seed] = /seed (\d+)/.exec((await check.textContent())!)!;
    await check.click();
    await settled(page);
    await ready();
    expect(await seedOf(page)).toBe(Number(seed));
    await page.goBack();
    await page.getByRole('button', { name: 'split-brain-time up to' }).click();
    await settled(page);
    expect(await seedOf(page)).toBe(worst.seed);

    await page.click('[data-node=n1]');
    await page.waitForURL(/do=crash/);
    // The request for the branch is held until the test releases it. Its promise waits for the worker's answer or end.
    await page.addInitScript(`{
      const { postMessage, terminate } = Worker.prototype;
      Worker.prototype.terminate = function () {
        this.isEnded = true;
        terminate.call(this);
      };
      Worker.prototype.postMessage = function (message) {
        if (!message.steer) return postMessage.call(this, message);
        globalThis.release = () => new Promise((done) => {
          if (this.isEnded) done();
          this.addEventListener('message', ({ data }) => data.kind === 'steered' && requestAnimationFrame(done));
          postMessage.call(this, message);
        });
      };
    }`);
    await page.reload();
    await expect.poll(() => page.evaluate('typeof release')).toBe('function');
    await page.goBack();
    await report(page);
    await page.evaluate('release()');
    expect([await page.locator('main.report').count(), await page.evaluate('location.hash')]).toEqual([1, '']);

    await page.evaluate('Worker.prototype.postMessage = () => {}');
    await check.click();
    await button(page, 'Stop').click();
    await report(page);
    expect(await page.evaluate('location.hash')).toBe('');
    expect(troubles).toEqual([]);
  });

  it('opens the seed of a regression where its worst period begins', async () => {
    const directory = directoryWith({ 'a.yaml': VARIANTS.replace(/variants:.*/s, '') });
    splitbrain(['run', 'a.yaml', '--reporter', 'baseline=main.json'], { directory });
    const slower = ['--set', 'protocol.electionTimeout=400..500ms'];
    splitbrain(['run', 'a.yaml', ...slower, '--baseline', 'main.json', '--reporter', 'html=a.html'], { directory });
    const { page } = await visit(join(directory, 'a.html'));
    await page.locator('.comparison').getByRole('button', { name: 'worst regression of recovery-time' }).click();
    await settled(page);
    expect(await page.textContent('output')).toBe('0.600 s');
  });

  it('gives a regressed variant one verdict, counts once, and opens its worst seed', async () => {
    const directory = directoryWith({ 'a.yaml': VARIANTS });
    splitbrain(['run', 'a.yaml', '--reporter', 'baseline=main.json'], { directory });
    writeFileSync(join(directory, 'a.yaml'), VARIANTS.replace('latency: 2ms', 'latency: 20ms'));
    const { stdout } = splitbrain(['run', 'a.yaml', '--baseline', 'main.json', '--reporter', 'html=a.html'], {
      directory,
    });
    const { page, ready } = await visit(join(directory, 'a.html'));
    expect(await page.locator('.family .badge').allTextContents()).toEqual(['✔ PASS', '✖ FAIL']);
    const badges = page.locator('summary, .verdicts tr', { hasText: 'the-second-variant' }).locator('.badge');
    expect(await badges.allTextContents()).toEqual(['✖ FAIL', '✖ FAIL', '✖ FAIL']);
    expect((await page.locator('h1, main > h2').allTextContents()).filter((text) => /\d/.test(text))).toEqual([
      '✖ FAIL 1 failed, 1 passed',
    ]);
    await page.locator('.comparison').getByRole('button', { name: 'worst regression' }).click();
    await settled(page);
    await ready();
    expect(stdout).toContain(`Worst seed ${await seedOf(page)}:`);
    expect(await page.textContent('.command')).toContain('--variant the-second-variant');
    await page.goBack();
    expect(await page.textContent('.comparison')).not.toContain('splitbrain view');
  });
});

describe.skipIf(missing !== null)('the report of compare', () => {
  it('gives a command that opens the seed behind a regression, and none if nothing has regressed', async () => {
    const directory = directoryWith({ 'a.yaml': VARIANTS });
    const run = ['run', 'a.yaml', '--variant', 'the-second-variant', '--strict'];
    splitbrain([...run, '--reporter', 'baseline=main.json'], { directory });
    splitbrain([...run, '--set', 'disk.sync=20ms', '--reporter', 'baseline=new.json'], { directory });
    const compared = async (newer: string) => {
      splitbrain(['compare', 'main.json', newer, '--reporter', 'html=a.html'], { directory });
      return (await (await visit(join(directory, 'a.html'))).page.textContent('.comparison'))!;
    };
    expect(await compared('main.json')).not.toContain('splitbrain view');
    const text = await compared('new.json');
    const seed = Number(/Worst seed (\d+)/.exec(text)![1]);
    const [, command] = /npx splitbrain (view .*?) --open/.exec(text)!;
    expect(splitbrain([...command!.split(' '), '-o', 'seed.html'], { directory }).code).toBe(0);
    const { page } = await visit(join(directory, 'seed.html'));
    const { runs } = JSON.parse(readFileSync(join(directory, 'new.json'), 'utf8')).scenarios[0];
    expect(runs).toContainEqual(expect.objectContaining({ seed, hash: await page.textContent('.hash code') }));
  });
});

describe.skipIf(missing !== null)('the report of a hunt', () => {
  it.each([
    ['hunt', '--seeds', '4'],
    ['run', '--hunt', '--hunt-seeds', '4'],
  ])('plays each finding of %s %s', async (command, ...flags) => {
    const directory = directoryWith({ 'a.yaml': FORGETFUL });
    const words = [command, 'a.yaml', ...flags, '--bug', 'vote-not-persisted', '--reporter', 'html=a.html'];
    expect(splitbrain(words, { directory }).code).toBe(1);
    const { page, troubles, ready } = await visit(join(directory, 'a.html'));
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await page.textContent('.finding')).toContain('planted bug vote-not-persisted');
    expect(await page.locator('.finding .space-time').count()).toBeGreaterThan(0);
    const file = (await page.textContent('.finding .commands'))!.split(' ').at(-1)!;
    expect(readFileSync(join(directory, file), 'utf8')).toContain('vote-durability');
    const [, seed] = /Play opens seed (\d+) of the shrunk scenario/.exec((await page.textContent('.finding'))!)!;
    await button(page, 'Play vote-durability').first().click();
    await settled(page);
    await page.reload();
    await settled(page);
    await ready();
    expect(await page.textContent('.caption strong')).toBe('Violated: vote-durability');
    const { stdout } = splitbrain(['run', file, '--reporter', 'json'], { directory });
    const hash = await page.textContent('.hash code');
    expect(JSON.parse(stdout).scenarios[0].runs[0]).toMatchObject({ hash, seed: Number(seed) });
    await page.goBack();
    await report(page);
    expect(troubles).toEqual([]);
  });
});
