import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { type Input, loadWith, type Program } from './in-process.ts';

const run = (program: Program, scenario: object = {}) => runSeed(loadWith(program, scenario).scenarios[0]!, 1).result;
const messagesOf = (program: Program, scenario?: object) =>
  run(program, scenario).violations.map(({ property, message }) => `${property}: ${message}`);

/** A program that prints these lines when it starts. */
function printing(lines: Readonly<Record<string, readonly object[]>>): Program {
  return (node) => (input) => (input.body?.type === 'init' ? (lines[node] ?? []) : []);
}

describe('the entries that programs apply', () => {
  it('agree if they are equal as JSON', () => {
    const n1 = [{ apply: 1 }, { apply: 2 ** 50, command: { key: 'x', value: 1 } }];
    const n2 = [
      { apply: 1, command: null },
      { apply: 2 ** 50, command: { value: 1, key: 'x' } },
    ];
    const { verdict, idle } = run(printing({ n1, n2 }));
    expect(verdict).toBe('pass');
    expect(idle?.map(({ property }) => property)).not.toContain('state-machine-safety');
  });

  it('violate state-machine-safety if they differ', () => {
    expect(messagesOf(printing({ n1: [{ apply: 4, command: ['x', 1] }], n3: [{ apply: 4 }] }))).toEqual([
      'state-machine-safety: at index 4, n1 applied ["x",1], but n3 applied a no-op.',
    ]);
  });

  it('are quoted where they differ if they are long', () => {
    const long = (end: string) => [{ apply: 1, command: `${'a'.repeat(5000)}${end}` }];
    expect(messagesOf(printing({ n1: long('X'), n2: long('Y') }))[0]).toMatch(
      /applied …a{60}X", but n2 applied …a{60}Y"/,
    );
  });

  it.each([
    [undefined, undefined],
    ['all', undefined],
    [['all'], undefined],
    [['all', 'state-machine-safety'], 'inconclusive'],
    [['state-machine-safety'], 'inconclusive'],
  ])('are required only if the scenario names the property: always: %j', (always, withoutReports) => {
    const verdictOf = (program: Program) => {
      const scenario = loadWith(program, { run: { for: '1s', seeds: 1 }, expect: { always } }).scenarios[0]!;
      const sweep = new Sweep(scenario, { seedsArePartial: false });
      sweep.add(runSeed(scenario, 1).result);
      const { expectations } = sweep.finish();
      return expectations.find(({ name }) => name === 'state-machine-safety')?.verdict;
    };
    expect(verdictOf(printing({}))).toBe(withoutReports);
    expect(verdictOf(printing({ n1: [{ apply: 1, command: 'a' }], n2: [{ apply: 1 }] }))).toBe('fail');
  });

  it('are not checked if no program reports any', () => {
    expect(run(printing({})).idle).toContainEqual(expect.objectContaining({ property: 'state-machine-safety' }));
  });

  it.each([
    ['1ms', 'pass'],
    ['20ms', 'fail'],
  ])('count only once earlier writes are durable: a crash at %s is a %s', (at, verdict) => {
    // A single node that commits a different entry in each incarnation, without reading its disk.
    const forgetful: Program = () => (input) =>
      input.body?.type === 'init' ? [{ store: ['entry', input.now] }, { apply: 1, command: input.now }] : [];
    const scenario = { nodes: 1, disk: { sync: '10ms' }, faults: [{ at, crash: 'n1', for: '100ms' }] };
    expect(run(forgetful, scenario).verdict).toBe(verdict);
  });

  it.each([
    [{ apply: -1 }, 'is not a log index'],
    [{ apply: '7' }, 'is not a log index'],
    [{ members: ['n1'] }, 'is not a configuration'],
    [{ members: [], index: 1 }, 'is not a configuration'],
    [{ members: [1], index: 1 }, 'whose member 1 is not one of n1, n2, n3'],
    [{ members: ['lin-kv'], index: 1 }, 'is not one of n1, n2, n3'],
  ])('refuse the line %j', (line, why) => {
    expect(messagesOf(printing({ n1: [line] }))).toEqual([expect.stringContaining(why)]);
  });
});

describe('a reconfigure request', () => {
  /** Runs a cluster whose leader n1 responds to each request with these lines. */
  function reconfigured(reconfigure: object, response: readonly object[]) {
    const received: (Input & { readonly node: string })[] = [];
    const program: Program = (node) => (input) => {
      received.push({ ...input, node });
      if (input.body?.type === 'reconfigure') return response;
      return node === 'n1' && input.body?.type === 'init' ? [{ role: 'leader', epoch: 1 }] : [];
    };
    const { faults } = run(program, { faults: [{ at: '700ms', reconfigure }] });
    const ofType = (type: string) => received.filter(({ body }) => body?.type === type);
    return { requests: ofType('reconfigure'), inits: ofType('init'), noEffect: faults[0]!.noEffect };
  }

  it('reaches the leader, and ends when the new members are reported', () => {
    const { requests, inits, noEffect } = reconfigured({ add: 'n4' }, [
      { members: ['n1', 'n2', 'n3', 'n4'], index: 5 },
    ]);
    expect(requests).toMatchObject([{ node: 'n1', src: 'c0', body: { change: 'add', node: 'n4' } }]);
    expect(inits.at(-1)!.body).toMatchObject({ node_id: 'n4', node_ids: ['n1', 'n2', 'n3'] });
    expect(noEffect).toBeUndefined();
  });

  it.each([{ remove: 'n3' }, { transfer: 'n2' }])('%j is repeated and reported if the program ignores it', (change) => {
    const { requests, noEffect } = reconfigured(change, []);
    expect([requests.length, noEffect]).toEqual([3, true]);
  });
});
