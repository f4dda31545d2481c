import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { hunt, reloadProtocols, WorkerPool } from '../../../src/api/node/index.ts';
import { writeLock } from '../../api/locks.ts';
import { temporaryDirectory } from '../../cli/binary.ts';

const UNUSED_TRIGGER = 'faults: [{ when: { send: Ask, nth: 1000 }, message: drop }]\n';

const pool = new WorkerPool({ size: 1 });
afterAll(() => pool.close());

/** Reruns a corpus beside a hunt that finds nothing. */
async function rerun(corpus: string) {
  const lines: string[] = [];
  const report = await hunt('paxos', { seeds: 1, corpus, pool, onWarning: (line) => lines.push(line) });
  return { ...report, log: lines.join('\n') };
}

async function saved(behaviour: Parameters<typeof writeLock>[1]) {
  const directory = temporaryDirectory();
  const corpus = join(directory, 'corpus');
  await hunt(writeLock(directory, behaviour), { seeds: 100, bail: true, corpus, pool });
  return { directory, corpus, original: join(corpus, 'lock-one-holder.original') };
}

it('catches a bug that a change of timing has moved out of the shrunk scenario', async () => {
  const { directory, corpus, original } = await saved('alwaysGrants');
  const file = join(directory, 'lock.js');
  const delayed = readFileSync(file, 'utf8')
    .replace('onStart() {', "onStart() { this.setTimer('Wait', 400_000); } onWaitTimeout() {")
    .replace('timers: {}', 'timers: { Wait: true }');
  writeFileSync(file, delayed);
  reloadProtocols();
  expect((await rerun(corpus)).regressions).toMatchObject([
    { verdict: 'fail', text: expect.stringContaining('Two nodes hold the lock.') },
  ]);

  rmSync(original);
  expect((await rerun(corpus)).log).toMatch(/UNDECIDED.*1,000 seeds of this file.*16 times as long/);
  writeLock(directory, 'correct');
  expect((await rerun(corpus)).log).toMatch(/UNCONFIRMED.*no original scenario/);
});

/** Writes a node that marks a peer's silence, and returns the path of a scenario that forbids that mark. */
function writeWatcher(directory: string, timeoutMs: number): string {
  const main = `export default (node) => {
    let heard = Date.now();
    node.handle('Beat', () => { heard = Date.now(); });
    setInterval(() => {
      node.send(node.peers[0], 'Beat', {});
      if (Date.now() - heard > ${timeoutMs}) node.mark('silence');
    }, 100);
  };`;
  const file = join(directory, 'watch.yaml');
  writeFileSync(join(directory, 'main.mjs'), main);
  writeFileSync(
    file,
    `{ scenario: watch, protocol: { main: ./main.mjs, survives: [] }, nodes: 2, network: { latency: 1ms, loss: 0% },
       run: { for: 1s, settle: 0s }, faults: [{ at: 100ms, isolate: n1 }], expect: { always: [], never: [silence] } }`,
  );
  reloadProtocols();
  return file;
}

it('shrinks a forbidden mark, and does not call it gone if a longer timeout hides it', async () => {
  const directory = temporaryDirectory();
  const corpus = join(directory, 'corpus');
  const { findings } = await hunt(writeWatcher(directory, 500), { seeds: 4, bail: true, corpus, pool });
  expect(findings).toMatchObject([{ property: 'never silence', isShrunk: true }]);
  expect(existsSync(join(corpus, 'watch-never-silence.original'))).toBe(true);

  writeWatcher(directory, 2000);
  expect((await rerun(corpus)).log).toMatch(/UNDECIDED.*fails if its faults or their delays last 4 times as long/);
  writeWatcher(directory, 600_000);
  expect((await rerun(corpus)).log).toContain('GONE');
});

it('does not call a failure gone if a longer timeout outlasts the delay that exposed it', async () => {
  const directory = temporaryDirectory();
  const corpus = join(directory, 'corpus');
  const write = (timeoutMs: number) => {
    const file = writeWatcher(directory, timeoutMs);
    const delayed = '{ at: 100ms, link: { from: n1, to: n2 }, delay: 700ms }';
    writeFileSync(file, readFileSync(file, 'utf8').replace('{ at: 100ms, isolate: n1 }', delayed));
    return file;
  };
  await hunt(write(500), { seeds: 4, bail: true, corpus, pool });
  write(2000);
  expect((await rerun(corpus)).log).toMatch(/UNDECIDED.*fails if its faults or their delays last \d+ times as long/);
  write(600_000);
  expect((await rerun(corpus)).log).toContain('GONE');
});

it('gives an original to a file that lacks one, when its failure is found again', async () => {
  const { directory, corpus, original } = await saved('alwaysGrants');
  rmSync(original);
  const { findings } = await hunt(join(directory, 'lock.yaml'), { seeds: 4, bail: true, corpus, pool });
  expect([findings[0]!.isKnown, existsSync(original)]).toEqual([true, true]);
});

it.each([
  ['too rare', 'original', (text: string) => text.replace(/seeds: 1\.\.\d+/, 'seeds: 1..2')],
  ['never fired', 'yaml', (text: string) => `${text}${UNUSED_TRIGGER}`],
])('does not call a failure gone if its runs show little: %s', async (doubt, extension, edit) => {
  const { directory, corpus } = await saved('alwaysGrants');
  writeLock(directory, 'correct');
  const file = join(corpus, `lock-one-holder.${extension}`);
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
  const { log, regressions } = await rerun(corpus);
  expect(log).toContain('UNCONFIRMED');
  expect(regressions).toMatchObject([{ verdict: 'pass', text: expect.stringContaining(doubt) }]);
});

it('gives a rarer failure more seeds, and says how many passed after the fix', async () => {
  const seedsAfterFix = async ({ directory, corpus }: { directory: string; corpus: string }) => {
    writeLock(directory, 'correct');
    return Number(/GONE.* (\d+) seeds of the original/.exec((await rerun(corpus)).log)![1]);
  };
  const frequent = await seedsAfterFix(await saved('alwaysGrants'));
  expect(await seedsAfterFix(await saved('sometimesGrants'))).toBeGreaterThan(frequent);
});

it('reports an outdated original once, and does not call its failure gone', async () => {
  const { directory, corpus, original } = await saved('alwaysGrants');
  writeLock(directory, 'correct');
  writeFileSync(original, readFileSync(original, 'utf8').replaceAll('one-holder', 'renamed'));
  expect(await rerun(corpus)).toMatchObject({
    verdict: 'inconclusive',
    seeds: { run: 1 },
    regressions: [{ verdict: 'inconclusive', text: expect.stringContaining('outdated') }],
  });
});
