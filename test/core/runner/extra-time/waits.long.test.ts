// The experiments that only wait, on small async programs. The rules are in docs/reference/liveness.md.
import { describe, expect, it } from 'vitest';
import { project, scenarioOf } from '../../../programs/async/simulate.ts';
import { outcomeOf } from './outcome.ts';

const SERVE = "node.http(() => new Response('ok'));";
const RESTART = { at: '500ms', restart: 'server' };

/** Builds a run of 2 s from the bodies of two main functions. */
function scenarioWith(server: string, test: string, fields: Record<string, object> = {}) {
  const moduleOf = (body: string) => `import { setTimeout as sleep } from 'node:timers/promises';
export default async (node) => { ${body} };`;
  return scenarioOf(project({ 'server.mjs': moduleOf(server), 'test.mjs': moduleOf(test) }), {
    protocol: { main: { server: './server.mjs', test: './test.mjs' } },
    run: { for: '1s', settle: '1s', tests: ['test'] },
    ...fields,
  });
}

const run = async (...parts: Parameters<typeof scenarioWith>) => outcomeOf(await scenarioWith(...parts));

/** A statement that sets `hasRestarted`. */
const COUNT_STARTS = `const fs = await import('node:fs');
const hasRestarted = fs.existsSync('/started');
fs.writeFileSync('/started', '');`;
const KILL = { at: '500ms', kill: 'server', for: '10ms' };

describe.each([
  ['a test', 'await sleep(5000);'],
  ['a timer', 'setTimeout(() => {}, 5000);'],
])('while the run waits for %s', (_, test) => {
  const afterTheRun = (statement: string) => {
    const server = `${SERVE} setTimeout(() => { ${statement} }, 3000);`;
    return run(server, test, { expect: { never: ['corrupt'] } });
  };

  it.each(["node.mark('corrupt')", "throw new Error('corrupt')"])(
    '%s fails it, and is in the trace',
    async (statement) => {
      const { sweep, showsExtraTime } = await afterTheRun(statement);
      expect([sweep.verdict, showsExtraTime]).toEqual(['fail', true]);
    },
  );

  it('another mark does not fail it', async () => {
    expect((await afterTheRun("node.mark('sound')")).sweep.verdict).toBe('pass');
  });
});

describe('an unfinished test', () => {
  const ask = "await sleep(800); await fetch('http://server');";
  const slowAfterRestart = (seconds: number) =>
    `${COUNT_STARTS} node.http(() => sleep(hasRestarted ? ${seconds * 1000} : 0, new Response('ok')));`;

  it.each([
    ['gets ten recovery periods', 21, ['needed-more-time']],
    ['is inconclusive if it needs longer even without the faults', 23, ['test-unfinished']],
  ])('%s', async (_, seconds, found) => {
    expect((await run(SERVE, `await sleep(${seconds * 1000});`, { faults: [RESTART] })).found).toEqual(found);
  });

  it.each([
    ['gets 150 s', 145, {}, ['needed-more-time']],
    ['hangs if it needs longer', 155, {}, ['tests']],
    ['stays inconclusive if it may stop', 155, { mayStop: { servers: ['test'] } }, ['test-unfinished', 'may-stop']],
  ])('that finishes without the faults %s', async (_, seconds, wanted, found) => {
    expect((await run(slowAfterRestart(seconds), ask, { faults: [KILL], expect: wanted })).found).toEqual(found);
  });

  it('is inconclusive if a fault keeps it down', async () => {
    const { found } = await run(SERVE, ask, { faults: [{ at: '500ms', crash: 'test', for: 'forever' }] });
    expect(found).toEqual(['test-unfinished']);
  });
});

it.each([
  ['ten minutes', 'setTimeout(() => {}, 600_000);', []],
  ['two hours', 'setTimeout(() => {}, 7_200_000);', ['test-in-doubt']],
  ['an hour of busy nodes', 'setTimeout(() => {}, 3_600_000); setInterval(() => {}, 100).unref();', ['test-in-doubt']],
])('a timeout that a test leaves behind is awaited while that is cheap: %s', async (_, test, found) => {
  expect((await run(SERVE, test)).found).toEqual(found);
});
