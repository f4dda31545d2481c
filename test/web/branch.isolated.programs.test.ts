import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { FIGURE_8, FIGURE_8_COMMANDS } from '../tools/explore/figure-8.ts';
import { accessibilityProblems } from './audit.ts';
import { missing, visit } from './browser.ts';
import { button, downloaded, press, settled } from './controls.ts';

function pageOf(scenario: string, ...flags: string[]): string {
  const directory = temporaryDirectory();
  const [file, page] = [join(directory, 'scenario.yaml'), join(directory, 'page.html')];
  writeFileSync(file, scenario);
  expect(splitbrain(['view', file, '-o', page, ...flags]).code).toBe(0);
  return page;
}

const bundled = (name: string) => readFileSync(join(root, `scenarios/${name}.yaml`), 'utf8');
const stepsOf = (page: Page) => page.locator('.steps li').allTextContents();
const captionOf = async (page: Page) => (await page.textContent('.caption strong'))!;
const stageOf = (page: Page) => Promise.all(['output', '.caption', '.cluster'].map((part) => page.textContent(part)));

const givenScenario = (given: string) =>
  `{ scenario: a, protocol: { use: raft, textbook: true }, nodes: 3, given: { ${given} } }`;

/** Asks a question in the editor of logs. */
async function answerOn(page: Page, question: string): Promise<string> {
  await button(page, question).click();
  await page.locator('.grounds li').first().waitFor();
  await page.locator('main[aria-busy=false]').waitFor();
  return captionOf(page);
}

/** Performs a command as a user would: in the menu of its node or message, or in the panel if it names neither. */
async function perform(page: Page, command: string): Promise<void> {
  const [, first, second] = command.split(' ');
  if (first !== undefined) {
    const isMessage = /^(deliver|drop|duplicate) /.test(command);
    const target = isMessage ? `[data-message^="${first} ${second} "]` : `[data-node="${first}"]`;
    await page.click(target, { button: 'right' });
  }
  await page.click(`${first === undefined ? '.tools' : '.menu'} [data-command="${command}"]`);
  await settled(page);
}

/** Saves the schedule, and replays it in the terminal. */
async function replayed(page: Page) {
  const file = await downloaded(page, 'Save schedule');
  const { code, stdout } = splitbrain(['replay', file]);
  expect(stdout).toMatch(
    new RegExp(`This run matches the artifact.*: hash ${JSON.parse(readFileSync(file, 'utf8')).hash}`),
  );
  return { code, stdout };
}

async function expectLinkToShowTheSame(page: Page): Promise<void> {
  const stage = await stageOf(page);
  await button(page, 'Share').click();
  await page.reload();
  await page.locator('.undo[aria-disabled=false]').waitFor();
  await settled(page);
  if (!(await page.locator('main.detailed').count())) await press(page, 'd');
  expect((await stageOf(page)).slice(0, 2)).toEqual(stage.slice(0, 2));
}

describe.skipIf(missing !== null)('the stage', () => {
  it('crashes the leader of a fresh page with one click, and tells the election within ten key presses', async () => {
    const file = pageOf(bundled('raft/leader-crash'), '--set', 'run.for=7s', '--set', 'run.settle=1s');
    const { page, troubles } = await visit(file, '', { details: false });
    const fresh = await stageOf(page);
    const [, leader] = /^(n\d) is the leader of term 1$/.exec(await captionOf(page))!;
    await button(page, `Crash ${leader}`).click();
    await settled(page);
    expect(await captionOf(page)).toBe(`${leader}, the leader, crashes`);
    const told: string[] = [];
    while (told.length < 10 && !told.at(-1)?.includes('is the leader')) {
      await press(page, 'ArrowRight');
      told.push(await captionOf(page));
    }
    expect(told.join('\n')).toMatch(/(n\d) starts an election.*votes for \1 .*\1 is the leader of term 2$/s);

    // A second action keeps what the user has watched.
    await page.locator('[data-message]').first().click();
    await settled(page);
    expect(await captionOf(page)).toMatch(/^\w+ from \w+ to \w+ is lost$/);
    await press(page, 'ArrowRight', 'd');
    await expectLinkToShowTheSame(page);
    const { code, stdout } = await replayed(page);
    expect(code).toBe(0);
    expect(stdout).toMatch(new RegExp(`${leader} +✖ crashes.*${told.at(-1)!.slice(0, 2)} +★ leader`, 's'));
    await press(page, 'u');
    expect(await page.locator('.node.down').count()).toBe(1);
    await press(page, 'u');
    expect(await page.textContent('output')).toBe(fresh[0]);
    expect(await page.locator('.node.down').count()).toBe(0);
    expect(troubles).toEqual([]);
  });

  it('answers Figure 7 from typed logs, saves them as a scenario, and runs from them', async () => {
    const scenario = '{ scenario: a, protocol: { use: raft, textbook: true }, nodes: 5, run: { for: 500ms, seed: 1 } }';
    const { page, troubles } = await visit(pageOf(scenario), '', { details: false });
    const answerTo = (question: string) => answerOn(page, question);
    for (const name of ['Edit', 'Clear', 'Add a server', 'Add a server']) await button(page, name).click();
    const logs = [...bundled('examples/figure-7').matchAll(/log: \[(.*)\]/g)].map(([, terms]) => terms!);
    await page.getByLabel('Term of entry 1 on n1').click();
    await page.keyboard.type(`${logs[0]!.replaceAll(',', '')}\n`);
    for (const log of logs.slice(1)) {
      await page.keyboard.insertText(log);
      await page.keyboard.press('Enter');
    }
    await page.getByLabel('n1 is down').check();
    expect(await answerTo('Who can win?')).toMatch(/^n2, n4, n5 can be the next leader\./);
    expect(await page.textContent('.grounds li')).toBe('n2: elected by n2, n3, n6, n7');
    expect(await accessibilityProblems(page)).toEqual([]);

    await page.getByLabel('Term of entry 5 on n3').fill('2');
    expect(await answerTo('Can this occur?')).toMatch(/cannot occur/);
    await page.getByLabel('Term of entry 5 on n3').fill('');
    const file = await downloaded(page, 'Save as scenario');
    expect([...readFileSync(file, 'utf8').matchAll(/log: \[(.*)\]/g)].map(([, terms]) => terms)).toEqual(logs);
    expect(splitbrain(['validate', file]).code).toBe(0);

    await button(page, 'Run from here').click();
    await button(page, 'Restart n1').waitFor();
    await settled(page);
    await perform(page, 'fire n4 Election');
    await press(page, 'a', 'd');
    await expectLinkToShowTheSame(page);
    expect(splitbrain(['replay', await downloaded(page, 'Save steps')]).stdout).toMatch(/n4 .*leader of term 8/);
    expect(troubles).toEqual([]);
  });

  it.each([
    ['terms', 'n1: { log: [1, 2], term: 2 }, n2: { log: [1], term: 1 }, n3: { log: [1], term: 1 }', /cannot occur/],
    [
      'votes',
      'n1: { log: [1, 2], term: 2, votedFor: n1 }, n2: { log: [1], term: 2, votedFor: n3, down: true }, n3: { log: [1], term: 2, votedFor: n3 }',
      /cannot occur/,
    ],
    ['open fields', 'n1: { log: [1, 2] }, n2: { log: [1] }, n3: { log: [1] }', /can occur/],
  ])('edits a given state with its %s, also after a reload', async (_, given, answer) => {
    const { page } = await visit(pageOf(givenScenario(given)), '', { details: false });
    await button(page, 'Edit').click();
    await page.waitForURL(/draft=/);
    await page.reload();
    expect(await answerOn(page, 'Can this occur?')).toMatch(answer);
  });

  it('suggests no action after an impossible state', async () => {
    const given = 'n1: { log: [1, 1, 3], down: true }, n2: { log: [1, 1, 3] }, n3: { log: [1, 3] }';
    const { page } = await visit(pageOf(givenScenario(given)), '', { details: false });
    await press(page, 'ArrowRight', 'ArrowRight');
    expect(await page.textContent('.caption')).toMatch(/^No further decisions in this run(?!.*restart)/);
    expect(await page.textContent('.stage .hint')).toBe('No run can begin from this state.');
    expect(await button(page, 'Inspect n2').count()).toBe(1);
  });

  it('edits an impossible state with the servers that are down', async () => {
    const given = 'n1: { log: [1, 1, 3], down: true }, n2: { log: [1, 1, 3] }, n3: { log: [1, 3] }';
    const { page } = await visit(pageOf(givenScenario(given)), '', { details: false });
    await button(page, 'Edit').click();
    await page.getByLabel('Term of entry 2 on n3').fill('1');
    expect(await answerOn(page, 'Who can win?')).toMatch(/^(Only )?n2 can/);
  });

  it.each([
    ['its name', 'options: { n3: { witness: true } }', /^n1, n2 can/],
    ['its region', 'regions: { a: [n1, n2], b: [n3] }, options: { b: { witness: true } }', /^n1, n2 can/],
    ['nothing', 'options: { n3: { priority: 50 } }', /^n1, n2, n3 can/],
  ])('lets no server win in the editor that %s makes a witness', async (_, fields, answer) => {
    const scenario = `{ scenario: a, protocol: raft, nodes: 3, clients: 0, run: { for: 500ms, seed: 1 }, ${fields} }`;
    const { page } = await visit(pageOf(scenario), '#at=0s', { details: false });
    await button(page, 'Edit').click();
    expect(await answerOn(page, 'Who can win?')).toMatch(answer);
  });

  it('returns with Back from the demonstration of a bug to the changed run', async () => {
    const { page } = await visit(pageOf(bundled('raft/intro'), '--bug', 'local-reads'), '#set=nodes%3D7');
    await button(page, "See the bug's impact ›").click();
    await page.waitForURL(/run=demonstration/);
    await page.goBack();
    await button(page, 'Crash n7').waitFor();
  });

  it('shortens long logs for the editor without changing who can win, and says so', async () => {
    const ones = Array(20).fill(1).join(', ');
    const given = `n1: { log: [${ones}, 1, 2] }, n2: { log: [${ones}] }, n3: { log: [${ones}, 1, 2, 2] }`;
    const { page } = await visit(pageOf(givenScenario(given)), '', { details: false });
    await button(page, 'Edit').click();
    expect(await answerOn(page, 'Who can win?')).toMatch(/^n1, n3 can be the next leader/);
    expect(await page.textContent('.omissions')).toContain('logs of up to 23 entries');
  });

  it("reaches Raft's Figure 8 by hand, and saves a schedule that replays with the same result", async () => {
    const { page, troubles } = await visit(pageOf(FIGURE_8, '--bug', 'commits-earlier-terms'), '#at=0s');
    await button(page, 'Steer').click();
    for (const command of FIGURE_8_COMMANDS) await perform(page, command);
    expect(await stepsOf(page)).toEqual(FIGURE_8_COMMANDS);
    expect(await page.textContent('.verdict')).toContain('violated');
    const buggy = await replayed(page);
    expect(buggy.code).toBe(1);
    expect(buggy.stdout).toContain('state-machine-safety');

    await page.getByLabel('planted bug').selectOption('');
    await page.locator('.verdict.pass').waitFor();
    expect(await stepsOf(page)).toEqual(FIGURE_8_COMMANDS);
    const correct = await replayed(page);
    expect(correct.code).toBe(0);
    expect(correct.stdout).toMatch(/n3 .*truncates log to entry 1/);
    expect(troubles).toEqual([]);
  });

  it('keeps a click that comes while it looks ahead, or while it plays another click', async () => {
    const { page, troubles } = await visit(pageOf('{ scenario: a, protocol: heartbeat, nodes: 4, run: { for: 2s } }'));
    await button(page, 'Crash n1').click();
    await settled(page);
    await press(page, 'End');
    // The worker cannot answer between the events of one script.
    await page.evaluate(`
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      for (const node of ['n1', 'n2'])
        document.querySelector('[data-node=' + node + ']').dispatchEvent(new MouseEvent('click', { bubbles: true }));
    `);
    await page.waitForURL(/do=crash.n1.*do=restart.n1.*do=crash.n2/);
    expect(troubles).toEqual([]);
  });

  it('keeps the actions when the planted bug changes, and names one that becomes impossible', async () => {
    const scenario = '{ scenario: a, protocol: { use: raft, preVote: false }, nodes: 3, clients: 0, run: { for: 1s } }';
    const commands = [
      'fire n1 Election',
      'deliver n1 n2 RequestVote',
      'crash n2',
      'restart n2',
      'fire n3 Election',
      'deliver n3 n2 RequestVote',
      'deliver n2 n3 RequestVoteReply',
      // Only a server that forgets its vote elects n3, which then sends these messages.
      'deliver n3 n1 AppendEntries',
      'crash n1',
      'drop n3 n2 AppendEntries',
      'restart n1',
    ];
    // The first AppendEntries only leads to the moment of the next action.
    const actions = '0-0_1-1_2-2_3-3_4-4_5-5_6-6_7-8_9-9_10-10';
    const link = new URLSearchParams({ actions });
    for (const command of commands) link.append('do', command);
    const { page, troubles } = await visit(pageOf(scenario, '--bug', 'vote-not-persisted'), `#at=0s&events=0&${link}`);
    await page.locator('.undo[aria-disabled=false]').waitFor();
    await button(page, 'Steer').click();
    await page.getByLabel('planted bug').selectOption('');
    expect(await page.textContent('.hint.fail')).toBe(
      "Your action 'drop n3 n2 AppendEntries' is impossible in this run, so it was dropped. Undo brings it back.",
    );
    await page.waitForURL(/do=crash.n1&do=restart.n1/);
    await button(page, 'Undo').click();
    await page.waitForURL(/do=drop.n3.n2/);
    expect(troubles).toEqual([]);
  });

  it('keeps playing after a click, beyond the end of the recorded run', async () => {
    const scenario = '{ scenario: live, protocol: raft, nodes: 3, clients: 0, run: { for: 1s, settle: 0, seed: 1 } }';
    const { page, troubles } = await visit(pageOf(scenario));
    const leader = (await captionOf(page)).slice(0, 2);
    const seconds = async () => Number.parseFloat((await page.textContent('output'))!);
    await page.getByLabel('Speed').selectOption('1000');
    await button(page, 'Play').click();
    await button(page, `Crash ${leader}`).click();
    await button(page, `Restart ${leader}`).waitFor();
    await page.getByLabel('Speed').selectOption('4000000');
    await expect.poll(seconds).toBeGreaterThan(4);
    await button(page, 'Pause').click();
    expect(await page.textContent('.cluster')).toMatch(new RegExp(`(?!${leader})n\\d is leader`));
    expect(troubles).toEqual([]);
  });

  it('opens the link of a hands-on session of an earlier release, works by keyboard, and undoes and redoes', async () => {
    const file = pageOf(`${FIGURE_8}faults: [{ at: 400ms, isolate: n5 }]`);
    const { page, troubles } = await visit(file, '#at=0s&seed=1&bug=&set=&events=0&do=fire+n1+Election&do=flush');
    await button(page, 'Steer').click();
    await expect.poll(() => stepsOf(page)).toEqual(['fire n1 Election', 'flush']);
    expect(await captionOf(page)).toBe('n1 is the leader of term 1');

    await page.evaluate(`location.hash = '#at=0.6s'`);
    await button(page, 'Heal isolation of n5').waitFor();
    const start = await stageOf(page);
    await button(page, 'Crash n5').press('Shift+Enter');
    await page.locator('.menu').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await press(page, 'Enter');
    await page.keyboard.press('Enter');
    await button(page, 'Restart n5').waitFor();
    await press(page, 'a');
    expect(await stepsOf(page)).toEqual(['fire n5 Election', 'crash n5', 'flush']);
    await press(page, 'u', 'u', 'u');
    expect(await stageOf(page)).toEqual(start);
    await press(page, 'r', 'r');
    expect(await stepsOf(page)).toEqual(['fire n5 Election', 'crash n5']);
    expect(troubles).toEqual([]);
  });

  it('shows all columns of the transaction table on a small screen', async () => {
    const clients = '{ count: 2, workload: bank, rate: 20/s, mix: { transfer: 1 } }';
    const scenario = `{ scenario: a, protocol: two-phase-commit, nodes: 3, clients: ${clients}, run: { for: 600ms, settle: 0, seed: 1 } }`;
    const { page } = await visit(pageOf(scenario), '#at=0.5s', { details: false });
    await page.setViewportSize({ width: 1366, height: 650 });
    const [table, panel] = await Promise.all(
      ['.facts table', '.facts'].map((part) => page.locator(part).boundingBox()),
    );
    expect(await page.textContent('.facts table')).toContain('yes · commit');
    expect(table!.width).toBeLessThanOrEqual(panel!.width);
  });

  it('saves figures of the run so far, before and after steps by hand', async () => {
    const { page, troubles } = await visit(pageOf(bundled('examples/figure-7')), '#at=0s');
    const saved = async (name: string) => {
      await button(page, 'Figures').click();
      const file = await downloaded(page, `Save ${name} as SVG`);
      expect(file).toContain(`figure-7-${name}.svg`);
      await page.keyboard.press('Escape');
      await page.locator('dialog').waitFor({ state: 'detached' });
      return readFileSync(file, 'utf8');
    };
    expect(await saved('logs')).toContain('>n7<');
    expect(await saved('messages')).not.toContain('refuses');
    await perform(page, 'fire n7 Election');
    await press(page, 'a');
    expect(await saved('messages')).toMatch(/refuses? n7/);
    expect(troubles).toEqual([]);
  });

  it('opens the counterexample of a search at its violation, and saves a branch that only postpones it', async () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'a.yaml'), '{ scenario: a, protocol: raft, nodes: 3, bug: vote-not-persisted }');
    const [, schedule] = /replay (\S+\.json)/.exec(splitbrain(['explore', 'a.yaml'], { directory }).stdout)!;
    splitbrain(['view', schedule!, '-o', 'page.html'], { directory });
    const { page, troubles } = await visit(join(directory, 'page.html'));
    expect(await captionOf(page)).toMatch(/^Violated: /);
    await press(page, 'Shift+ArrowLeft', 'Shift+ArrowLeft', 'Shift+ArrowLeft');
    await button(page, 'Steer').click();
    for (const command of ['drop', 'restart n1']) await perform(page, command);
    await expectLinkToShowTheSame(page);
    expect(await page.textContent('.verdict')).toBe('✖ violated');
    expect(await replayed(page)).toMatchObject({ code: 1, stdout: expect.stringMatching(/n1 +✖ crashes/) });
    expect(troubles).toEqual([]);
  });

  it('says that a recorded trace cannot be changed, and shows the state of a node instead', async () => {
    const file = join(temporaryDirectory(), 'trace.html');
    splitbrain(['view', join(root, 'test/released/stored/0.1.0/trace.ndjson'), '-o', file]);
    const { page } = await visit(file, '#at=0s&events=0&do=next');
    expect(await page.textContent('.hint')).toContain('This run is a recording');
    await button(page, 'Inspect n2').click();
    expect(await page.textContent('.inspector [aria-pressed=true]')).toBe('n2');
  });

  it('marks a puzzle as solved once its property is violated', async () => {
    const file = join(temporaryDirectory(), 'puzzles.html');
    splitbrain(['learn', 'break-it', '--html', '-o', file]);
    const { page, troubles } = await visit(file);
    await settled(page);
    const phase1 = (node: string) => [
      `fire ${node} Propose`,
      `deliver ${node} n3 Prepare`,
      `deliver n3 ${node} Promise`,
    ];
    for (const command of [...phase1('n1'), ...phase1('n2'), 'restart n3', 'deliver n1 n3 Accept'])
      await perform(page, command);
    expect(await page.textContent('article')).not.toContain('Solved');
    await perform(page, 'deliver n2 n3 Accept');
    await page.locator('article', { hasText: 'writes each promise to disk' }).waitFor();
    expect(troubles).toEqual([]);
  });
});
