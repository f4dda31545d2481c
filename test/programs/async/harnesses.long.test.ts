/** What a program that wraps a library can rely on. */
import { describe, expect, it } from 'vitest';
import { load, program, project, simulateBody } from './simulate.ts';

describe('a second handler', () => {
  const warningsOf = async (body: string) => JSON.stringify((await simulateBody(body)).result);

  it.each([
    ["node.handle('Ping', () => 1)", "a second call of node.handle('Ping') replaces the first handler"],
    ['node.serve(() => 1)', 'a second call of node.serve replaces the first handler'],
    ['node.http(() => new Response())', 'a second call of node.http replaces the first handler'],
  ])('gets a warning after %s', async (call, warning) => {
    expect(await warningsOf(`${call}; ${call};`)).toContain(warning);
  });

  it('gets no warning if it has another type', async () => {
    expect(await warningsOf("node.handle('A', () => 1); node.handle('B', () => 1);")).not.toContain('a second call');
  });
});

describe('a trigger on node.disk', () => {
  const WRITES = `if (node.incarnation > 1) return;
    await sleep(100); await node.disk.set('term', 1);
    await sleep(100); await node.disk.set('snapshot', 1);`;

  it.each([
    ['a write to its key', { write: 'snapshot' }, [200]],
    ['the sync of its key', { durable: 'snapshot' }, [200]],
    ['any write, if it names the whole store', { write: 'store' }, [100]],
    ['nothing, if its key is never written', { write: 'vote' }, []],
  ])('matches %s', async (_, when, timesMs) => {
    const { trace } = await simulateBody(WRITES, { disk: { sync: '100us' }, faults: [{ when, kill: 'sender' }] });
    const kills = trace.filter(({ kind }) => kind === 'crash');
    expect(kills.map(({ timeUs }) => Math.round(timeUs / 1000))).toEqual(timesMs);
  });
});

it('is told how to report a Paxos instance whose ID is not a number', async () => {
  const { result } = await simulateBody("node.report({ observe: 'paxos:learn', slot: '1/0', value: 1 });");
  expect(JSON.stringify(result)).toContain("report the ID as 'group'");
});

describe('a library without storage', () => {
  const permanent = { at: '1s', kill: 'n1', for: 'forever' };

  it.each([
    ['tolerates a permanent kill', ['pause'], [permanent], true],
    ['tolerates a permanent crash', ['partition'], [{ at: '1s', crash: 'n1', for: 'forever' }], true],
    ['does not tolerate a kill that ends', ['pause'], [{ ...permanent, for: '500ms' }], false],
    ['does not tolerate a kill that is healed', ['pause'], [permanent, { at: '1500ms', heal: 'all' }], false],
    ['tolerates no stop if it tolerates no silent node', ['clock'], [permanent], false],
  ])('%s', async (_, survives, faults, isTolerated) => {
    const fields = { protocol: { main: './main.ts', survives }, nodes: 3, faults };
    const { problems } = await load(project({ 'main.ts': program('') }), fields);
    expect(problems.map(String)).toEqual(isTolerated ? [] : [expect.stringContaining('outside the fault model')]);
  });
});
