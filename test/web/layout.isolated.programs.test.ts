import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pageOf } from '../../src/report/page/opening.ts';
import { orderOf } from '../../web/player/order.ts';
import { passing, root, splitbrain } from '../cli/binary.ts';
import { sized } from '../size.ts';
import {
  accessibilityProblems,
  canvasText,
  clusterText,
  layoutProblems,
  legibilityProblems,
  problemsAtEachDecision,
} from './audit.ts';
import { missing, visit } from './browser.ts';

const directory = mkdtempSync(join(tmpdir(), 'splitbrain-layout-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const sizes = [
  { width: 1366, height: 650 },
  { width: 1920, height: 1080 },
];

function pageFor(name: string): string {
  const file = join(directory, 'page.html');
  const order = orderOf(readFileSync(join(root, `scenarios/${name}.yaml`), 'utf8'), 1);
  writeFileSync(file, pageOf(readFileSync(join(root, 'dist/web/player.html'), 'utf8'), { order, around: 0 }));
  return file;
}

async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of sized<readonly ('dark' | 'light')[]>(['light'], ['dark', 'light'])) {
    await page.emulateMedia({ colorScheme });
    await canvasText(page);
    expect(await accessibilityProblems(page)).toEqual([]);
  }
}

/** One scenario per protocol, and the largest clusters and the layouts with partitions, regions and several roles. */
const scenarios = [
  'raft/minority-partition',
  'raft/grow-and-shrink',
  'faults/isolate-region',
  'paxos/duelling-proposers',
  'paxos/separate-roles',
  'multi-paxos/leader-crash-with-holes',
  'zab/leader-crash',
  'two-phase-commit/two-coordinators',
  'three-phase-commit/coordinator-crash-pre-committed',
  'primary-backup/primary-crash',
  'chain-replication/masters-apart',
  'quorum-replication/replica-crash',
  'multi-primary/siblings',
  'hash-ring/join-under-load',
  'pbft/equivocating-primary',
  'byzantine-generals/traitorous-commander',
  'diagnosis/recovery',
  'checkpointing/one-crash',
  'heartbeat/one-way-loss',
  'phi-accrual/crash-for-ever',
  'swim/churn',
  'load-balancer/random-faults-with-dns',
];

describe.skipIf(missing !== null)('the player', () => {
  it.each(sized(['paxos/separate-roles'], scenarios))(
    'has no overlapping labels and is accessible: %s',
    async (name) => {
      const { page, troubles } = await visit(pageFor(name));
      for (const key of sized(['n'], ['f', 'n', 'n', 'End'])) {
        await page.keyboard.press(key);
        for (const size of sizes) {
          await page.setViewportSize(size);
          expect(await layoutProblems(page)).toEqual([]);
        }
      }
      await expectAccessible(page);
      await page.keyboard.press('d');
      expect(await page.locator('.side').count()).toBe(0);
      for (const size of sizes) {
        await page.setViewportSize(size);
        expect(await layoutProblems(page)).toEqual([]);
      }
      expect(troubles).toEqual([]);
    },
  );

  it('keeps the tabs and the title of a failed run within the window', async () => {
    const { page } = await visit(pageFor('examples/figure-8'), '#bug=commits-earlier-terms');
    await page.getByRole('button', { name: 'Counterexample' }).waitFor();
    expect(await layoutProblems(page)).not.toContain('side is cut off');
    await page.setViewportSize({ width: 390, height: 800 });
    expect(await legibilityProblems(page, 0)).not.toContain("'figure-8' is cut short");
  });

  it('labels every node, and keeps the current row of the timeline in view', async () => {
    const { page } = await visit(pageFor('two-phase-commit/coordinator-crash-in-doubt'), '#at=1.326s');
    await page.setViewportSize(sizes[0]!);
    const labels = await clusterText(page);
    expect(labels.filter((text) => text === 'in doubt' || text.startsWith('locks '))).toHaveLength(6);
    expect(await page.locator('.label[data-of=coordinator1] text').allTextContents()).toEqual(['coordinator1', 'down']);

    const row = (await page.locator('.timeline [aria-current]').boundingBox())!;
    const list = (await page.locator('.timeline').boundingBox())!;
    expect(row.y).toBeGreaterThanOrEqual(list.y);
    expect(row.y + row.height).toBeLessThanOrEqual(list.y + list.height);
    const rendered = await page.locator('.timeline li').count();
    await page.locator('.timeline li').last().scrollIntoViewIfNeeded();
    await page.locator('.timeline li').nth(rendered).waitFor();
  });
});

describe.skipIf(missing !== null)('on a projector of 1280×720', () => {
  const PROJECTOR = { width: 1280, height: 720 };
  const SMALLEST_PX = 14;
  const examples = readdirSync(join(root, 'scenarios/examples')).map((file) => file.replace('.yaml', ''));
  const logText = async (page: Page) =>
    (await canvasText(page)).find(({ name }) => name.startsWith('The logs'))!.drawn.map(({ text }) => text);

  it.each(examples)('%s is legible, and no label covers anything at any decision', async (name) => {
    const { page, troubles } = await visit(pageFor(`examples/${name}`), '#at=0s&present', { details: false });
    await page.setViewportSize(PROJECTOR);
    for (let press = 0; press < 3; press += 1) await page.keyboard.press('ArrowRight');
    expect([...(await layoutProblems(page)), ...(await legibilityProblems(page, SMALLEST_PX))]).toEqual([]);
    await page.locator('.cluster .node').nth(1).click({ button: 'right' });
    const [menu, panels] = await Promise.all(['.menu', '.entries'].map((part) => page.locator(part).boundingBox()));
    expect(menu!.x + menu!.width).toBeLessThanOrEqual(panels!.x);
    expect(menu!.y + menu!.height).toBeLessThanOrEqual(PROJECTOR.height);

    await page.keyboard.press('Home');
    const { decisions, problems } = await problemsAtEachDecision(page);
    expect(problems).toEqual([]);
    expect(decisions).toBeGreaterThan(5);
    expect(troubles).toEqual([]);
  });

  it('the examples cover the five main protocols', () => {
    const texts = examples.map((name) => readFileSync(join(root, `scenarios/examples/${name}.yaml`), 'utf8'));
    const used = texts.map((text) => /^protocol: (?:\{ use: )?([\w-]+)/m.exec(text)![1]);
    expect(used).toEqual(
      expect.arrayContaining(['raft', 'paxos', 'multi-paxos', 'two-phase-commit', 'primary-backup']),
    );
  });

  it.each([12, 60])('every entry of a log of %i is drawn or counted', async (length) => {
    const terms = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, ...Array(length - 10).fill(7)];
    const { page } = await visit(pageFor('examples/figure-7'), `#at=0s&set=given.n5.log%3D[${terms}]`, {
      details: false,
    });
    await page.setViewportSize(PROJECTOR);
    // The count of hidden entries is drawn before the node's name, and the entries after it.
    const [, hidden = '0', visible] = /(?:\+(\d+) )?n5 ([\d ]+) /.exec((await logText(page)).join(' '))!;
    expect(visible).toBe(terms.slice(Number(hidden)).join(' '));
    expect(hidden === '0').toBe(length === 12);
  });
});

describe.skipIf(missing !== null)('the other pages', () => {
  const site = join(directory, 'site');
  beforeAll(() => {
    expect(splitbrain(['learn', '--site', site]).code).toBe(0);
  });

  it("the player's state panel, help and comparison are accessible", async () => {
    const { page, ready } = await visit(pageFor('paxos/happy-path'), '#at=0.02s');
    await page.getByRole('button', { name: 'Next seed' }).click();
    await page.locator('.before').waitFor();
    await ready();
    await page.getByRole('button', { name: 'State', exact: true }).click();
    await expectAccessible(page);
    await page.keyboard.press('?');
    await expectAccessible(page);
  });

  it('the playground is accessible', async () => {
    const { page } = await visit(join(site, 'playground.html'), '#scenario=paxos/duelling-proposers');
    for (const size of [{ width: 1280, height: 720 }, ...sizes]) {
      await page.setViewportSize(size);
      expect(await layoutProblems(page)).toEqual([]);
      await expectAccessible(page);
    }
  });

  const lessons = readdirSync(join(root, 'lessons')).filter((file) => /^\d.*\.md$/.test(file));
  const steps = lessons.map((file) => `#${file.replace(/^\d+-|\.md$/g, '')}/2`);
  it.each(sized(steps.slice(0, 1), ['', ...steps]))('the lessons are accessible: %s', async (fragment) => {
    const { page } = await visit(join(site, 'lessons.html'), fragment);
    await page.setViewportSize(sizes[0]!);
    expect(await layoutProblems(page)).toEqual([]);
    await expectAccessible(page);
  });

  it('a report is accessible', async () => {
    writeFileSync(
      join(directory, 'small.yaml'),
      `${passing}matrix: { nodes: [3, 5], bug: [null, vote-not-persisted] }\n`,
    );
    splitbrain(['run', 'small.yaml', '--reporter', 'html=report.html', '--quiet', '--jobs', '1'], { directory });
    const { page } = await visit(join(directory, 'report.html'));
    await expectAccessible(page);
    // Wide tables and commands scroll by themselves, so the page never does.
    await page.setViewportSize({ width: 390, height: 800 });
    expect(await page.evaluate('document.body.scrollWidth')).toBe(390);
  });
});

describe.skipIf(missing !== null)('the player on a phone', () => {
  it('names a planted bug, and shows the whole of a long seed', async () => {
    const file = join(directory, 'phone.html');
    splitbrain(['view', 'raft/split-brain', '--bug', 'local-reads', '--seed', '1508181473', '-o', file]);
    const { page } = await visit(file);
    await page.setViewportSize({ width: 375, height: 800 });
    await page.getByText('With a planted bug').waitFor();
    const seed = page.locator('footer input[type=number]');
    expect(await seed.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  });
});
