import { describe, expect, it } from 'vitest';
import { sized } from '../../size.ts';
import { project, scenarioOf, simulate } from './simulate.ts';

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);
const PRELUDE = `import { createServer } from 'node:http';
import { readdir } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
const began = Date.now();
const say = (what) => console.log(what, Date.now() - began);
`;
const LISTEN = 'createServer((_, response) => response.end()).listen(80);';

/** Returns what three nodes print in each seed, with the time of the run and the time that the program measured. */
async function linesOf(body: string, fields: object = {}) {
  const directory = project({ 'main.ts': PRELUDE + body });
  const scenario = await scenarioOf(directory, { nodes: 3, run: { for: '4s', settle: 0 }, ...fields });
  return SEEDS.map((seed) => {
    const rows = simulate(scenario, seed).trace.filter(({ kind }) => kind === 'console:output');
    return rows.map(({ node, timeUs, text }) => {
      const [what, measuredMs] = (text as string).split(' ');
      return { node, what, timeUs, measuredMs: Number(measuredMs) };
    });
  });
}

type Runs = Awaited<ReturnType<typeof linesOf>>;

/** The first line of a kind, of each node in each seed. */
const firstOf = (runs: Runs, kind: string) =>
  runs.flatMap((lines) =>
    ['n1', 'n2', 'n3'].map((name) => lines.find(({ node, what }) => node === name && what === kind)!),
  );
const timesOf = (runs: Runs, kind: string) => firstOf(runs, kind).map(({ timeUs }) => timeUs);
const INTERVAL = "setInterval(() => say('tick'), 1000);";

describe('the periodic timer of a server', () => {
  it.each([
    ['an interval', INTERVAL],
    ['an interval that follows a read', `await readdir('/'); ${INTERVAL}`],
    ['an interval beside a fast one', `setInterval(() => {}, 2); ${INTERVAL}`],
    [
      'a timeout that sets itself again',
      "const tick = () => { say('tick'); setTimeout(tick, 1000); }; setTimeout(tick, 1000);",
    ],
    ['a loop that sleeps', "while (true) { await sleep(1000); say('tick'); await fetch('http://n1/'); }"],
  ])('has its own phase, and is never early: %s', async (_, timer) => {
    const runs = await linesOf(`${LISTEN} ${timer}`, { run: { for: '1100ms', settle: 0 } });
    const times = timesOf(runs, 'tick');
    expect(new Set(times).size).toBe(times.length);
    expect(Math.min(...times)).toBeLessThan(200_000);
    expect(Math.max(...times)).toBeGreaterThan(800_000);
    expect(Math.min(...firstOf(runs, 'tick').map(({ measuredMs }) => measuredMs))).toBeGreaterThanOrEqual(1000);
  });

  it('is in step with the others if run.start is 0', async () => {
    const runs = await linesOf(`${LISTEN} ${INTERVAL}`, { run: { for: '2s', settle: 0, start: 0 } });
    expect(new Set(timesOf(runs, 'tick'))).toEqual(new Set([1_000_000]));
  });

  it('does not move one-off work, even if that has the same delay', async () => {
    const runs = await linesOf(`${LISTEN} say('start'); setTimeout(() => say('once'), 1000); ${INTERVAL}`);
    expect(new Set(timesOf(runs, 'start'))).toEqual(new Set([0]));
    expect(new Set(timesOf(runs, 'once'))).toEqual(new Set([1_000_000]));
    expect(new Set(timesOf(runs, 'tick')).size).toBeGreaterThan(SEEDS.length);
  });

  it('leaves the wall clocks synchronised', async () => {
    const runs = await linesOf(`${LISTEN} setInterval(() => console.log('tick', Date.now()), 1000);`);
    const origins = firstOf(runs, 'tick').map(({ timeUs, measuredMs }) => measuredMs - Math.floor(timeUs / 1000));
    expect(new Set(origins).size).toBe(1);
  });
});

it('a test keeps the exact times of its timers', async () => {
  const runs = await linesOf(`const timer = ${INTERVAL} await sleep(9000); clearInterval(timer);`);
  expect(new Set(timesOf(runs, 'tick'))).toEqual(new Set([1_000_000]));
});

describe('a detector that polls', () => {
  const detector = (timeoutMs: number) => `let heard = Date.now();
createServer((_, response) => { heard = Date.now(); response.end(); }).listen(80);
const peer = (await import('node:os')).hostname() === 'n1' ? 'n2' : 'n1';
setInterval(() => fetch('http://' + peer + '/').catch(() => {}), 200);
setInterval(() => Date.now() - heard > ${timeoutMs} && say('suspect'), 200);
setInterval(() => {}, 60_000);`;
  const suspecting = async (timeoutMs: number, fields: object = {}) =>
    (await linesOf(detector(timeoutMs), { nodes: 2, ...fields })).filter((lines) => lines.length > 0).length;

  it.each(sized([250], [250, 1000]))('suspects nobody at the start, with a timeout of %i ms', async (timeoutMs) => {
    expect(await suspecting(timeoutMs)).toBe(0);
  });

  it('notices a pause near its timeout in some phases', async () => {
    const seeds = await suspecting(1000, { faults: [{ at: '2s', isolate: 'n1', for: '850ms' }] });
    expect(seeds).toBeGreaterThan(0);
    expect(seeds).toBeLessThan(SEEDS.length);
  });
});
