import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { directoryWith, passing, root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { gradeOf, solution } from '../tools/labs/submissions.ts';
import { canvasText, clusterText } from './audit.ts';
import { missing, visit } from './browser.ts';

if (missing !== null) console.warn(missing);

/** Builds a page for a scenario with this text, and returns it with its directory. */
function pageFor(text: string, ...options: readonly string[]) {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'small.yaml'), text);
  const { code, stderr } = splitbrain(['view', 'small.yaml', '--seed', '1', '-o', 'page.html', ...options], {
    directory,
  });
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return { directory, file: join(directory, 'page.html') };
}

/** Returns the trace hash that a `replay` command line produces in the terminal. */
function hashInTerminal(directory: string, command: string): string {
  const args = [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain!);
  const [, , , ...rest] = args;
  const { stdout } = splitbrain(['run', ...rest, '--reporter', 'json'], { directory });
  return JSON.parse(stdout).scenarios[0].runs[0].hash;
}

const clock = async (page: Page) => Number.parseFloat((await page.textContent('output'))!);
const command = async (page: Page) => (await page.textContent('.command code'))!;

describe.skipIf(missing !== null)('a page of `view`', () => {
  it('says so if the browser is too old', async () => {
    const { page } = await visit(pageFor(passing).file);
    expect(await page.innerText('body')).not.toContain('too old');
    await page.addInitScript('delete Map.prototype.getOrInsertComputed');
    await page.reload();
    expect(await page.innerText('body')).toMatch(/^This browser is too old for this page\./);
  });

  it("reproduces the terminal's run, and steps through it in both directions", async () => {
    const { directory, file } = pageFor(passing);
    const { page, troubles } = await visit(file, '#at=0.9s');
    expect(await clock(page)).toBe(0.9);
    expect(await page.textContent('.hash code')).toBe(hashInTerminal(directory, await command(page)));

    const exactly = async () => Number(await page.inputValue('.position'));
    const start = await exactly();
    await page.keyboard.press('Shift+ArrowRight');
    expect(await exactly()).toBeGreaterThan(start);
    await page.keyboard.press('Shift+ArrowLeft');
    expect(await exactly()).toBeLessThanOrEqual(start);
    await page.keyboard.press('f');
    expect(await page.textContent('.caption strong')).toMatch(/^n\d, the leader, crashes$/);
    await page.keyboard.press('e');
    expect(await page.textContent('.caption strong')).toMatch(/is the leader of term/);
    expect(troubles).toEqual([]);
  });

  it('opens with few controls and no verdict, at a time in any unit, and reports a time that it cannot read', async () => {
    const { file } = pageFor(passing);
    const { page } = await visit(file, '#at=70ms', { details: false });
    expect(await clock(page)).toBe(0.07);
    expect(await page.locator('.verdict').count()).toBe(0);
    expect(await page.locator('button, input, select').count()).toBeLessThanOrEqual(10);
    await page.getByRole('button', { name: 'Details' }).click();
    await page.locator('.timeline').waitFor();
    await page.evaluate(`location.hash = '#at=soon'`);
    expect(await page.getByRole('alert').textContent()).toContain("'soon' was ignored");
  });

  it("shows a student's counterexample, messages and stored values", async () => {
    const folder = solution('paxos', [['if (!isAdmitted) return;', '']]);
    const { stages } = await gradeOf(folder, { stage: 'single-decree', seeds: 2, outputDir: temporaryDirectory() });
    const failure = stages[0]!.scenarios.find(({ page }) => page !== null)!;
    const { page, troubles } = await visit(failure.page!, '', { details: false });
    expect(await page.getByRole('list', { name: 'Counterexample' }).textContent()).toMatch(/Accepted from n\d/);
    const [lanes] = (await canvasText(page)).map(({ drawn }) => drawn.map(({ text }) => text).join('\n'));
    expect((await clusterText(page)).join('\n')).toMatch(/^(accepted|promised)\[instance-\d+\] /m);
    expect(lanes).toMatch(/^Accept(ed)?$/m);
    expect(troubles).toEqual([]);
  });

  it('shows the planted bug that the scenario itself sets', async () => {
    const { page } = await visit(pageFor(`${passing}bug: commits-earlier-terms\n`).file, '#at=0.1s');
    expect(await page.getByLabel('planted bug').inputValue()).toBe('commits-earlier-terms');
  });

  it('applies changes from the URL and the input field, and reports invalid ones without applying them', async () => {
    const { directory, file } = pageFor(passing);
    const { page, troubles, ready } = await visit(file, '#at=0.5s&seed=2&set=nodes%3D5');
    expect(await command(page)).toBe('npx splitbrain replay small.yaml --seed 2 --set nodes=5');
    const before = await page.textContent('.hash code');
    const change = page.getByPlaceholder('change');
    await change.fill('network.loss=5');
    await change.press('Enter');
    expect(await page.getByRole('alert').textContent()).toContain('--set network.loss=5');
    expect(await page.textContent('.hash code')).toBe(before);
    await change.fill('network.loss=5%');
    await change.press('Enter');
    await page.locator('.change').nth(1).waitFor();
    await ready();
    expect(await page.textContent('.hash code')).toBe(hashInTerminal(directory, await command(page)));
    expect(await clock(page)).toBe(0.5);
    expect(troubles).toEqual([]);
  });

  it('opens at the violation of a failing seed', async () => {
    const text = passing.replace('nodes: 3', 'nodes: 3\nbug: vote-not-persisted');
    const { page, troubles } = await visit(pageFor(text).file, '', { details: false });
    expect(await page.textContent('.caption strong')).toBe('Violated: vote-durability');
    expect(await page.textContent('.verdict')).toContain('violated');
    expect(troubles).toEqual([]);
  });

  it('shows a committed entry that is overwritten, and the election that allowed it', async () => {
    const output = join(temporaryDirectory(), 'figure-8.html');
    const file = 'scenarios/raft/figure-8-overwritten.yaml';
    splitbrain(['view', file, '--seed', '90', '--bug', 'commits-earlier-terms', '--around', 'violation', '-o', output]);
    const { page } = await visit(output);
    expect(await page.textContent('.caption strong')).toBe('Violated: committed-is-durable');
    await page.keyboard.press('v');
    expect(await page.textContent('.caption strong')).toBe('n5 overwrites committed entry 2');
    const earlier: string[] = [];
    while (!/is the leader|The run begins/.test(earlier.at(-1) ?? '')) {
      await page.keyboard.press('p');
      earlier.push((await page.textContent('.caption'))!);
    }
    expect(earlier.join()).toContain('this breaks the rule');
    expect(await page.textContent('.caption')).toContain('n1 is the leader of term 7it has votes from n1, n2, n5');
  });

  it('links from a caught bug to a demonstration of its impact', async () => {
    const output = join(temporaryDirectory(), 'figure-8.html');
    const short = ['--set', 'run.for=1s', '--set', 'run.settle=1s'];
    splitbrain([
      'view',
      'scenarios/raft/figure-8.yaml',
      '--seed',
      '1',
      '--bug',
      'commits-earlier-terms',
      '-o',
      output,
      ...short,
    ]);
    const { page, troubles, ready } = await visit(output);
    await page.getByRole('button', { name: "See the bug's impact" }).click();
    await page.getByRole('heading', { name: 'raft-figure-8-overwritten' }).waitFor();
    await ready();
    await page.keyboard.press('v');
    await page.keyboard.press('v');
    expect(await page.textContent('.caption strong')).toBe('n5 overwrites committed entry 2');
    expect(troubles).toEqual([]);
  });

  it.each(['lock.js', 'typed.ts'])("embeds a user's protocol file and its imports: %s", async (name) => {
    const output = join(temporaryDirectory(), 'own.html');
    const protocol = JSON.stringify({ use: join(root, 'test/released/programs', name) });
    const file = join(
      directoryWith({ 'own.yaml': `scenario: own\nprotocol: ${protocol}\nrun: { for: 1s }` }),
      'own.yaml',
    );
    expect(splitbrain(['view', file, '--seed', '1', '-o', output]).stderr).toBe('');
    const { page, troubles } = await visit(output);
    expect(await page.textContent('.hash code')).toBe(hashInTerminal(root, await command(page)));
    expect(troubles).toEqual([]);
  });

  it('does not interpret markup in a scenario', async () => {
    const about = '</script><img src=x onerror=alert(1)> {{script}} $& <!--';
    const { page, troubles } = await visit(pageFor(`about: '${about}'\n${passing}`).file);
    expect(await page.textContent('.about')).toBe(about);
    expect(await page.locator('img').count()).toBe(0);
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing !== null)('a page of `--reporter html`', () => {
  it('says what failed, and plays a failing seed from its violation', async () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), `${passing}matrix: { nodes: [3, 5] }\n`);
    const args = ['run', 'small.yaml', '--bug', 'vote-not-persisted', '--reporter', 'html=report.html', '--quiet'];
    expect(splitbrain(args, { directory }).code).toBe(1);
    const { page, troubles, ready } = await visit(join(directory, 'report.html'));
    expect(await page.textContent('h1')).toBe('✖ FAIL 2 scenarios, 6 seeds: 2 failed');
    expect(await page.locator('.family .badge.fail').count()).toBe(2);
    expect(await page.textContent('.violation h2')).toContain('vote-durability');
    expect(await page.locator('.scenario[open] .space-time .event').count()).toBeGreaterThan(0);

    await page.locator('.scenario > summary').last().click();
    await page.getByRole('button', { name: 'seed 2' }).last().click();
    await page.locator('.caption').waitFor();
    await ready();
    expect(await page.textContent('.caption strong')).toBe('Violated: vote-durability');
    expect(await command(page)).toBe(
      'npx splitbrain replay small.yaml --seed 2 --variant nodes=5 --bug vote-not-persisted',
    );
    await page.getByRole('button', { name: 'report' }).click();
    expect(await page.locator('.scenario').count()).toBe(2);
    expect(troubles).toEqual([]);
  });
});

describe.skipIf(missing)('a seed with a bound', () => {
  const scenarioWith = (bound: string) => `scenario: bound
protocol: raft
clients: { count: 1, rate: 10/s }
run: { for: 3s, settle: 2s }
faults: [{ at: 1s, crash: all, for: 1s }]
expect: { metrics: { ${bound} } }`;

  it.each([
    ['recovery-time', 'misses the bound recovery-time at most 500 ms'],
    ['recovery-time.p99', 'only a whole sweep can miss that bound'],
  ])('on %s opens at the period that exceeds it', async (name, caption) => {
    const { page } = await visit(pageFor(scenarioWith(`${name}: { atMost: 500ms }`)).file);
    await page.getByText(caption).first().waitFor();
    expect(await page.getByLabel('Time', { exact: true }).inputValue()).toBe('1000000');
    expect(await page.locator('.time-bar .missed').count()).toBe(1);
  });

  it('has no mark if it meets the bound', async () => {
    const { page } = await visit(pageFor(scenarioWith('recovery-time: { atMost: 3s }')).file);
    expect(await page.locator('.time-bar .missed').count()).toBe(0);
  });
});

describe.skipIf(missing !== null)('a change of a fault in the player', () => {
  const REPEATED = `scenario: small
protocol: raft
nodes: 3
run: { for: 4s, settle: 1s }
faults: [{ at: 1s, repeatEvery: 1s, pause: leader, for: 200ms }]
`;

  it('moves a whole series by the distance that a later handle is dragged', async () => {
    const { page } = await visit(pageFor(REPEATED).file);
    const overview = page.locator('.overview canvas');
    await overview.scrollIntoViewIfNeeded();
    const { x, y, width } = (await overview.boundingBox())!;
    // Seeking shows where a time lies.
    const secondsAt = async (fraction: number) => {
      await page.mouse.click(x + fraction * width, y + 45);
      return clock(page);
    };
    const [quarter, half] = [await secondsAt(0.25), await secondsAt(0.5)];
    const xOf = (seconds: number) => x + width * (0.25 + (0.25 * (seconds - quarter)) / (half - quarter));
    await page.mouse.move(xOf(3), y + 8);
    await page.mouse.down();
    await page.mouse.move(xOf(3.3), y + 8);
    await page.mouse.up();
    await expect.poll(() => command(page)).toMatch(/faults\.0\.at=1(29|30|31)0ms/);
  });

  it('names the field that a change has added in its advice', async () => {
    const { page } = await visit(pageFor(REPEATED).file, '#set=faults.0.crash%3Dn1');
    expect(await page.textContent('main')).toContain('for: 200ms, crash: n1 }');
  });
});
