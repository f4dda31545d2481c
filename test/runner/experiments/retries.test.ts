// The experiments that retry operations. The rules are in docs/reference/verdicts.md.
import { describe, expect, it } from 'vitest';
import { type OperationGroup, openGroups, widestOf } from '../../../src/runner/experiments/operation-groups.js';
import { retry } from '../../../src/runner/experiments/retries.js';
import { namesOf } from '../../../src/runner/experiments/stop-wording.js';
import {
  eventually,
  experimented,
  FOREVER,
  idOf,
  LISTED,
  mayStop,
  type Request,
  type Script,
  ScriptedRun,
} from './scripted-run.js';

const progress = (fields: object) => ({ expect: { eventually: [eventually('progress', fields)] } });
const own = { choosesOwnOperations: true };
const threads = { ...own, clients: { from: ['c1'] } };
const checking = (...properties: object[]) => ({
  onTime: ({ judge }: ScriptedRun) => Object.assign(judge, { properties }),
});
const without = (list: 'clients' | 'members', ...names: string[]) => ({
  onTime: ({ simulation }: ScriptedRun) =>
    (simulation[list] = simulation[list].filter((node) => !names.map(idOf).includes(node))),
});

/** Every operation works at 7 s. From 9 s, those with a word that matches have this outcome until the given time. */
function stopping(pattern: RegExp, outcome = 'info', until = Infinity): Script {
  const operations = ['c1 write x', 'c1 cas x', 'c2 write y', 'c2 read y', 'c1 read x'];
  const stopped = operations.filter((each) => pattern.test(each));
  return {
    history: [...operations.map((each) => `7 ${each} ok`), ...stopped.map((each) => `9 ${each} ${outcome}`)].join(', '),
    answer: ({ client, f, key, seconds }: Request) =>
      pattern.test(`${client} ${f} ${key}`) && seconds < until ? outcome : 'ok',
  };
}

describe('the open groups', () => {
  it.each<[string, string[], Script?]>([
    ['6 c1 write x ok', []],
    ['5 c1 write x ok', ['operations']],
    ['5 c1 write x ok', [], own],
    ['4 c1 write y ok, 9 c1 write x ok', []],
    ['3 c1 write y ok, 9 c1 write x ok', ["'write' operations on y"]],
    ['8 c1 write  info, 9 c1 write x ok', []],
    ['8 c1 write x info, 9 c1 read x ok', ['updates']],
    ['8 c1 write x info, 8 c1 read x info, 9 c1 cas x ok', ["'read' operations", "'write' operations"]],
    ['8 c2 write x pending, 9 c1 write x ok', ['the operations of c2']],
    ['8 c2 write x pending, 9 c1 write x ok', [], without('clients', 'c2')],
    ['8 c2 write y info, 9 c1 write x ok', ['the operations of c2', "'write' operations on y"]],
    ['8 c2 read x info, 9 c1 write x ok', ["'read' operations", 'the operations of c2']],
    ['9 c1 write x fail', ["'write' operations"]],
    ['8 c1 write x ok, 9 c1 read x fail', []],
    ['8 c1 read x ok, 9 c1 read x fail', ["'read' operations"]],
    ['9 c1 cas x fail', []],
    ['8 c1 cas x ok, 9 c1 cas x fail', ['updates']],
    ['8 c1 cas x ok, 9 c1 cas x fail', [], checking({ name: 'linearizable' })],
    [
      '8 c1 read x info a, 8 c1 read x info b, 9 c1 read x ok c',
      ['the operations of process b on c1', 'the operations of process a on c1'],
      threads,
    ],
  ])('after %s are %j', (history, expected, script = {}) => {
    const groups = openGroups(new ScriptedRun({ history, ...script }).continuation(), false).open;
    expect(widestOf(groups).map(({ name }) => name)).toEqual(expected);
  });

  it.each([
    [[{ name: 'reads on x', key: 'x' }], 'reads on x'],
    [[...'cab'].map((key) => ({ key })), 'operations on a, b and c'],
    [[...'abcdee'].map((key) => ({ key })), 'operations on a, b, c and 2 more'],
    [[{ key: 'x' }, { owner: 'c1' }, { name: 'updates' }], 'updates, the operations of c1 and operations on x'],
  ])('%j are called "%s"', (groups, expected) => {
    expect(namesOf(groups as OperationGroup[])).toBe(expected);
  });
});

describe('operations that stop', () => {
  const all = stopping(/./);
  const listedWithLastingFault = { ...progress(LISTED), tolerance: 'unknown' } as const;
  const onlyReads = { expect: { eventually: [eventually('reads-converge')] } };

  it.each<[string, string, Script]>([
    ['briefly', 'nothing at 11', stopping(/./, 'info', 11)],
    ['for a while', 'needed-more-time at 20', stopping(/./, 'info', 20)],
    ['for good', 'stopped-working at 30', all],
    ['with rejections', 'always-rejected at 30', stopping(/write/, 'fail')],
    [
      'after rejections in the run',
      'stopped-working at 30',
      { ...stopping(/write/, 'fail'), answer: stopping(/write/).answer },
    ],
    ['without a retry', 'undeclared-stop at 30', { ...all, answer: () => null }],
    ['with one in flight', 'stopped-working at 30', { history: '9 c1 write x pending', answer: () => null }],
    ['without ever working', 'always-rejected at 30', { ...all, history: '9 c1 write x info', controls: null }],
    ['before the settle phase', 'stopped-working at 30', { ...all, history: '5 c1 write x info' }],
    ['at the last instant', 'stopped-working at 30', { ...all, history: '10 c1 write x ok, 10 c1 write x info' }],
    [
      'with only early retries',
      'stopped-working at 30',
      { ...all, answer: ({ seconds }) => (seconds < 15 ? 'info' : null) },
    ],
    [
      'last on a declared key',
      'stopped-working at 30',
      { ...all, history: '8 c1 write x ok, 9 c1 write y info', expect: mayStop({ keys: ['y'] }) },
    ],
    [
      'in two ways',
      'always-rejected, stopped-working at 90',
      {
        ...progress(FOREVER),
        history: '8 c1 read x info, 9 c1 write x fail',
        answer: ({ f }) => (f === 'read' ? 'info' : 'fail'),
      },
    ],
    [
      'also in the retries of a control',
      'same-in-control at 12',
      { ...all, ...progress(FOREVER), controls: [{ answer: all.answer }] },
    ],
    [
      'and are all reads and one client',
      'stopped-working, undeclared-stop at 30',
      { ...stopping(/read|c2/), ...listedWithLastingFault },
    ],
    ['before an exception', 'nothing at 15', { ...all, throwsAt: 15 }],
    ['after a violation', 'nothing at 10', { ...all, violated: ['safe'] }],
    [
      'as expected',
      'nothing at 10',
      { ...all, violated: ['progress'], expect: { violated: [{ property: 'progress' }] } },
    ],
    ['unchecked', 'nothing at 10', { ...all, expect: { eventually: [] } }],
    ['with all clients', 'nothing at 10', { ...all, ...without('clients', 'c1', 'c2') }],
    ['beyond the tolerance', 'may-stop at 12', { ...all, tolerance: 'exceeded' }],
    ['as declared', 'may-stop at 12', { ...stopping(/y/), expect: mayStop({ keys: ['y'] }) }],
    ['beyond the declaration', 'stopped-working at 30', { ...all, expect: mayStop({ keys: ['y'] }) }],
    ['without a deadline', 'stopped-working at 90', { ...all, ...progress(FOREVER), controls: [{}, {}, {}, all] }],
    ['also in the third control', 'same-in-control at 12', { ...all, ...progress(FOREVER), controls: [{}, {}, all] }],
    ['in a lasting fault', 'undeclared-stop at 30', { ...all, ...progress(FOREVER), tolerance: 'unknown' }],
    ['and are all reads', 'stopped-working at 30', { ...stopping(/read/), ...listedWithLastingFault }],
    ['and are some updates', 'undeclared-stop at 30', { ...stopping(/cas/), ...listedWithLastingFault }],
    ['on one key', 'undeclared-stop at 30', { ...stopping(/y/), ...listedWithLastingFault }],
    ['for one client', 'undeclared-stop at 30', { ...stopping(/c2/), ...listedWithLastingFault }],
    [
      'but are not the checked reads',
      'nothing at 10',
      { ...stopping(/write/), ...onlyReads, silent: ['n1'], respondsAt: { n1: 99 } },
    ],
    ['and are the checked reads', 'stopped-working at 30', { ...stopping(/read/), ...onlyReads }],
  ])('%s: %s', (_, outcome, script) => {
    expect(experimented(script).outcome).toBe(outcome);
  });

  it.each<[Script, number[]]>([
    [{ throwsAt: 11 }, []],
    [{ controls: [all] }, [1]],
  ])('need no further control once the result is known (%#)', (script, seeds) => {
    expect(experimented({ ...all, ...progress(FOREVER), ...script }).controlSeeds).toEqual(seeds);
  });

  const from = (seconds: number, operation: string) => ({
    onTime: (run: ScriptedRun) => run.seconds >= seconds && run.perform(operation),
  });
  const pending = { history: '9 c1 write x pending', ...progress(FOREVER) };
  const tryingUntil = (until: number, outcome = 'info') => ({
    history: '7 c1 write x ok',
    onTime: (run: ScriptedRun) => run.seconds < until && run.perform(`c1 write x ${outcome}`),
  });

  it.each<[string, Script]>([
    ['nothing at 10', { history: '5 c1 write x info' }],
    ['nothing at 12', { history: '7 c1 write x info' }],
    ['undeclared-stop at 30', { history: '8 c1 write x info' }],
    ['nothing at 11', { history: '9 c1 write x info', ...from(11, 'c1 write x ok') }],
    ['nothing at 20', { history: '9 c1 write x info', ...from(20, 'c1 write x ok'), throwsAt: 20 }],
    ['undeclared-stop at 30', { history: '8 c1 read x info, 9 c1 write x info', ...from(20, 'c1 write x ok') }],
    [
      'undeclared-stop at 30',
      { history: '8 c1 write x info', ...from(11, 'c1 write y info'), expect: mayStop({ keys: ['y'] }) },
    ],
    ['undeclared-stop at 30', tryingUntil(19)],
    ['stopped-working at 30', tryingUntil(21)],
    ['always-rejected at 30', tryingUntil(21, 'fail')],
    ['nothing at 10', { ...pending, ...without('clients', 'c1') }],
    ['stopped-working at 90', { ...pending, controls: [{ history: '9 c1 read x info, 9 c1 read x pending' }] }],
    ['same-in-control at 12', { ...pending, controls: [{ history: '9 c1 write x info' }] }],
    ['same-in-control at 12', { ...pending, controls: [pending] }],
    ['nothing at 12', { ...threads, history: '9 c1 write x info a, 9 c1 write x ok b' }],
    [
      'stopped-working at 30',
      { ...threads, history: '9 c1 write x pending a', onTime: (run) => run.perform('c1 write x ok b') },
    ],
  ])('in a program that chooses them: %s (%#)', (outcome, script) => {
    expect(experimented({ ...own, ...script })).toMatchObject({ outcome, requests: [] });
  });

  it.each<[Script, string, string]>([
    [all, 'everything', 'operations stopped working. They last worked at 7.000 s'],
    [stopping(/write/, 'fail'), 'type', "'write' operations are all rejected"],
    [stopping(/c2/), 'client', 'the operations of c2 stopped working'],
    [stopping(/y/), 'key', 'mayStop: [{ keys: [y] }]'],
    [{ ...all, history: '9 c1 write x info' }, 'everything', 'get no result. They never worked'],
    [{ ...all, answer: () => null }, 'everything', 'the clients did not keep trying'],
    [{ ...all, ...onlyReads }, 'type', "'read' operations stopped"],
  ])('are described (%#)', (script, extent, words) => {
    const [fact] = experimented(script).facts;
    expect(fact).toMatchObject({ extent, message: expect.stringContaining(words) });
    expect(fact!.evidence!().length === 0).toBe(extent === 'everything');
  });

  it('cite the last success, the first unanswered operation, and the first one in the settle phase', () => {
    const history = [
      '1 c1 write a ok, 1 c1 write z ok, 2 c1 write y ok, 3 c1 write y fail, 3 c1 write a info',
      '4 c1 write y info, 6 c2 write y info, 8 c1 write z info, 9 c1 write x ok',
    ].join(', ');
    const [fact] = experimented({ history, answer: ({ key }) => (key === 'x' ? 'ok' : 'info') }).facts;
    expect(fact!.evidence!().map(({ atUs }) => atUs / 1e6)).toEqual([2, 4, 6]);
    expect(fact!.nodes).toEqual([idOf('c2')]);
  });

  it('are undecided if they still recover one by one after a long wait', () => {
    const history = `${Array.from({ length: 14 }, (_, n) => `8 c1 write ${25 + 14 * n} info`).join(', ')}, 9 c1 write x ok`;
    const { facts } = experimented({ history, answer: ({ key, seconds }) => (seconds > Number(key) ? 'ok' : 'info') });
    expect(facts).toMatchObject([{ kind: 'undecided', message: expect.stringContaining('Use fewer keys') }]);
  });

  it.each<[Script, string[]]>([
    [stopping(/y/), []],
    [{ ...stopping(/y/), ...progress(LISTED) }, ['Late. If that is intended']],
    [stopping(/y|cas/), ['Late. If that is intended']],
    [{ ...stopping(/read/), ...progress(LISTED) }, ['Late. If that is intended']],
    [stopping(/y/, 'info', 11), ['Late.']],
    [{ ...stopping(/y/), tolerance: 'tolerated' }, ['Late.']],
    [{ ...stopping(/y/), violated: ['leader'] }, ['Late.']],
  ])('in a lasting fault excuse a missed default deadline only if they are lost keys (%#)', (script, expected) => {
    const { judge } = experimented({ violated: ['progress'], tolerance: 'unknown', ...script });
    expect(judge.violations.map(({ message }) => message.split(',')[0])).toEqual(expected);
  });

  it.each<[Script, number, string[]]>([
    [stopping(/nothing/), 0, []],
    [stopping(/./, 'info', 11), 1, []],
    [stopping(/./, 'info', 13), 1, ['own', 'nothing-lost']],
    [{ ...own, history: '7 c1 write x info' }, 1, ['own']],
    [{ history: '3 c1 write x ok, 9 c1 write x info' }, 1, ['own', 'nothing-lost']],
    [{ history: '3 c1 read x ok, 9 c1 read x info' }, 1, ['own']],
    [all, 0, []],
  ])('are checked once they work, and a note names the checks that cannot be repeated (%#)', (script, count, names) => {
    const listener = { onEnd() {} };
    const builtIn = ['nothing-lost', 'linearizable'].map((name) => ({ name, user: null, listener }));
    const properties = checking(
      { name: 'own', user: {}, listener },
      { name: 'online', user: {}, listener: {} },
      ...builtIn,
    );
    const { rechecks, facts } = experimented({ ...script, ...properties });
    expect(rechecks).toHaveLength(count);
    expect(facts.filter(({ kind }) => kind === 'not-covered').map(({ property }) => property)).toEqual(names);
  });
});

describe('a retry', () => {
  it("of one client's operations goes to that client", () => {
    const { requests } = experimented({ history: '8 c2 write x info, 9 c1 write x ok', answer: () => 'info' });
    expect(new Set(requests.map(({ client }) => client))).toEqual(new Set(['c2']));
  });

  it('gets more time for as long as it reaches untried keys', () => {
    const history = '8 c1 write y info, 9 c1 write x ok';
    const answer = ({ seconds }: Request) => (seconds < 11 ? null : 'info');
    expect(experimented({ history, answer, tolerance: 'exceeded' }).outcome).toBe('may-stop at 13');
  });

  it('goes to one client at a time, and to the untried keys first', () => {
    const history = `${[...'abcdef'].map((key) => `8 c1 write ${key} info`).join(', ')}, 9 c1 write x ok`;
    const { requests } = experimented({ history, answer: () => 'info', tolerance: 'exceeded' });
    expect(requests.slice(0, 6).map(({ key }) => key)).toEqual([...'fedcba']);
  });

  it.each([
    ['nearest', FOREVER, true],
    ['nearest', {}, false],
    ['leader', FOREVER, false],
  ])('by a client that asks the %s server, with %j, chooses a server: %s', (ask, fields, expected) => {
    const { requests } = experimented({ history: '9 c1 write x info', clients: { ask }, ...progress(fields) });
    expect(requests[0]!.server !== undefined).toBe(expected);
  });

  it.each<[string, Script, string]>([
    ['11 c1', {}, 'onCommand'],
    ['12 c1', {}, 'onRetry'],
    ['11 c2', {}, 'onRetry'],
    ['11 c1', { clients: { isOpen: true } }, 'onRetry'],
    ['10 c1', {}, 'onRetry'],
    ['10 c1', { tolerance: 'unknown' }, 'onCommand'],
    ['10 c1', { expect: mayStop({ keys: ['x'] }) }, 'onCommand'],
  ])('by c1 at 14 s, while "%s" is in flight with %j, calls %s', (invocation, script, method) => {
    const [seconds, client] = invocation.split(' ');
    const run = new ScriptedRun({ history: '9 c2 read y pending', ...script });
    const continuation = run.continuation();
    run.simulation.advanceTo(Number(seconds) * 1e6);
    run.perform(`${client} write x pending`);
    run.simulation.advanceTo(14e6);
    retry(continuation, idOf('c1'), { f: 'read', key: 'x', server: undefined });
    expect(run.requests).toMatchObject([{ method }]);
  });
});

it.each<[Script, string, number]>([
  [{}, 'undeclared-stop, undeclared-stop at 50', 1],
  [{ respondsAt: { n1: 11 } }, 'nothing at 11', 0],
  [{ respondsAt: { n1: 20 } }, 'nothing at 20', 1],
  [{ throwsAt: 11 }, 'nothing at 11', 0],
  [{ throwsAt: 20 }, 'nothing at 20', 1],
  [{ controls: null }, 'same-in-control at 12', 0],
  [{ controls: [{ respondsAt: { n3: 99 } }] }, 'same-in-control at 12', 1],
  [{ expect: mayStop({ servers: ['n1'] }) }, 'may-stop, undeclared-stop at 32', 1],
  [{ down: ['n1'], ...without('members', 'n2') }, 'nothing at 10', 0],
  [own, 'nothing at 10', 0],
  [stopping(/./, 'info', 15), 'needed-more-time, undeclared-stop, undeclared-stop at 55', 1],
  [{ ...stopping(/./), tolerance: 'exceeded' }, 'may-stop at 12', 0],
])('two silent servers with %j: %s, after %i controls', (script, ...expected) => {
  const run = experimented({
    history: '9 c1 write x ok',
    silent: ['n1', 'n2'],
    respondsAt: { n1: 99, n2: 99 },
    ...script,
  });
  expect([run.outcome, run.controlSeeds.length]).toEqual(expected);
  for (const { message } of run.facts) expect(message).toContain('the run was continued until');
});

it.each([
  [32, 'ok', []],
  [34, 'ok', ['It left out 2']],
  [34, 'info', ['stopped working']],
])(
  '%i keys that nobody has tried since the faults, and whose retries end with %s, give %j',
  (length, outcome, words) => {
    const history = [...Array.from({ length }, (_, key) => `3 c1 write k${key} ok`), '9 c1 write x ok'].join(', ');
    const { facts } = experimented({ history, answer: () => outcome });
    expect(facts.map(({ message }) => message)).toEqual(words.map((each) => expect.stringContaining(each)));
  },
);

it('retries only 32 of the keys that nobody has tried since the faults', () => {
  const history = [...Array.from({ length: 40 }, (_, key) => `3 c1 write k${key} ok`), '9 c1 write x ok'].join(', ');
  expect(experimented({ history, answer: () => 'ok' }).requests).toHaveLength(32);
});
