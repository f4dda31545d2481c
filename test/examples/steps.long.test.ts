import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { resultOfSeed } from '../../src/core/runner/sweep/sweep.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { parseRanges, parseSeed } from '../../src/operations/jobs/seeds/seeds.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { keyMoments } from '../../src/report/narration/summary.ts';
import { HandsOnSession, takeoverAt } from '../../src/tools/explore/interactive/hands-on.ts';
import { scenarioWithSteps } from '../../src/tools/explore/interactive/saved-steps.ts';
import { recorded, scenariosOf } from '../core/runner/scenario-of.ts';
import { explore } from '../tools/explore/explore.ts';
import { example, logs, outcomesOf } from './example.ts';

it.each([1, 2, 3, 4, 5])(
  'the server whose timer is fired wins, although other timers were due first (seed %i)',
  (seed) => {
    const { trace } = recorded(example({ nodes: 5, steps: ['fire n3 Election'] }), seed);
    expect(trace.filter(({ kind }) => kind === 'role').map(({ node, role }) => `${node} ${role}`)).toEqual([
      'n3 candidate',
      'n3 leader',
    ]);
  },
);

it.each(readdirSync('scenarios/examples'))('the bundled example %s shows what it describes', (file) => {
  const scenario = scenariosOf(readFileSync(`scenarios/examples/${file}`, 'utf8'))[0]!;
  const marks = expect.arrayContaining(scenario.expect.sometimes.map(({ mark }) => mark));
  expect(runSeed(scenario, 1).result).toMatchObject({ verdict: 'pass', marks });
});

const STUCK = ['fire n1 Election', 'deliver n2 n1 RequestVote'];

it('a step that does not apply is neither a violation nor a pass, and says what was possible', () => {
  const scenario = example({ steps: STUCK, expect: { sometimes: ['log-truncated'] } });
  const { result } = runSeed(scenario, 1);
  expect(result.violations).toEqual([]);
  expect(result.inconclusive[0]!.why).toMatch(
    /^step 2 on line 1, .* Possible: deliver n1 n2 RequestVote, deliver n1 n3/,
  );
  expect(resultOfSeed(scenario, result).verdict).toBe('inconclusive');
});

it('explore refuses a step that does not apply', () => {
  expect(() => explore(example({ steps: STUCK }))).toThrow("'deliver n2 n1 RequestVote', does not apply");
});

it('a wait lasts its whole duration, however many events it takes', () => {
  const { trace } = recorded(example({ protocol: 'raft', nodes: 5, clients: 3, steps: ['wait 2s', 'crash n1'] }));
  const crash = trace.findIndex(({ kind }) => kind === 'crash');
  expect(trace.slice(0, crash).filter(({ kind }) => kind === 'deliver').length).toBeGreaterThan(2_000);
  expect(trace[crash]!.timeUs / 1e6).toBeCloseTo(2.001, 2);
});

it.each([
  [
    'election-safety',
    {},
    ['fire n1 Election', 'flush n1 n2 except AppendEntries', 'drop'],
    'forget n2 votedFor',
    'fire n3 Election',
  ],
  [
    'leader-completeness',
    {},
    ['fire n1 Election', 'flush', 'request c1 n1 write x 1', 'flush c1 n1 n2', 'drop', 'crash n1'],
    'forget n2 log from 1',
    'fire n3 Election',
  ],
  [
    'agreement',
    { protocol: 'paxos' },
    ['fire n1 Propose', 'flush n1 n3', 'drop', 'crash n1'],
    'forget n3 promised accepted',
    'fire n2 Propose',
  ],
  [
    'agreement',
    { protocol: 'multi-paxos' },
    ['fire n1 Leader', 'flush', 'request c1 n1 write x 1', 'flush c1 n1 n2 except Decided', 'drop', 'crash n1'],
    'forget n2 accepted',
    'fire n3 Leader',
  ],
])('%s holds in %j unless a node forgets', (property, fields, before, forget, timer) => {
  const after = [timer, 'flush n2 n3', 'request c1 n3 write x 2'].slice(
    0,
    'protocol' in fields && fields.protocol === 'paxos' ? 2 : 3,
  );
  const restart = `restart ${forget.split(' ')[1]}`;
  expect(runSeed(example({ ...fields, steps: [...before, restart, ...after] }), 1).result.verdict).toBe('pass');
  const scenario = example({ ...fields, steps: [...before, forget, ...after] });
  const { result, record } = runSeed(scenario, 1, { record: true });
  expect(result.violations.map((each) => each.property)).toContain(property);
  const summary = keyMoments(record!.trace, scenario, {}).map(({ text, note }) => `${text}: ${note}`);
  expect(summary).toContainEqual(expect.stringMatching(/^n\d loses /));
  expect(summary).not.toContainEqual(expect.stringContaining('breaks the rule'));
});

it('explore starts from the disk that a node has after it forgets', () => {
  const given = logs([1, 1], [1, 1], [1]);
  expect(outcomesOf(example({ given }))).toEqual(['n1', 'n2']);
  expect(outcomesOf(example({ given, steps: ['forget n2 log from 2'] }))).toEqual(['n1', 'n2', 'n3']);
});

it('explore refuses a step that depends on time', () => {
  expect(() => explore(example({ steps: ['wait 1s'] }))).toThrow("the step 'wait 1s' on line 1 depends on time");
});

it.each([
  ['raft', 'n1 write x2 7', { key: 'x2', value: 7 }],
  ['raft', 'n1 write x = 4', { key: 'x', value: 4 }],
  ['raft', 'n1 write x=4', { key: 'x', value: 4 }],
  ['raft', 'n1 write x "a, flush = b"', { key: 'x', value: 'a, flush = b' }],
  ['raft', 'n1 cas x1 1 2', { value: [1, 2] }],
  ['raft', 'n1 cas x1 [none 2]', { value: [null, 2] }],
  ['raft', 'n1 transfer {from a to c amount 3}', { value: { from: 'a', to: 'c', amount: 3 } }],
  [
    'raft',
    'n1 txn [[append x1 4] [r x2 none]]',
    {
      value: [
        ['append', 'x1', 4],
        ['r', 'x2', null],
      ],
    },
  ],
  ['raft', 'n1 put x1 red', { value: 'red' }],
  ['raft', 'n1 transfer from=a to=c amount=3', { value: { from: 'a', to: 'c', amount: 3 } }],
])('a request names its values: %s, %s', (protocol, words, operation) => {
  const { trace } = recorded(example({ protocol, steps: [`request c1 ${words}`] }));
  expect(trace.filter(({ kind }) => kind === 'invoke')).toMatchObject([operation]);
});

it.each([
  ['transfer', ['participant2', 'participant4']],
  ['txn', ['participant1', 'participant3', 'participant4']],
])('a %s involves exactly the participants that it names', (f, names) => {
  const { trace } = recorded(
    example({ protocol: 'two-phase-commit', nodes: 4, steps: [`request c1 coordinator1 ${f} ${names.join(' ')}`] }),
  );
  const deciders = trace.filter(({ kind }) => kind === 'transaction:decided').map(({ node }) => node);
  expect(deciders.sort()).toEqual(['coordinator1', ...names]);
});

it.each([
  [[], ['abort', 'commit']],
  [['flush except Vote', 'crash coordinator1'], []],
  [['flush except Vote', 'restart coordinator1'], ['abort']],
  [['flush except Decision', 'drop', 'restart coordinator1'], ['commit']],
  [['flush except Prepare', 'restart participant1'], ['abort']],
])('after %j, a transaction can end in %j', (steps, outcomes) => {
  const request = 'request c1 coordinator1 transfer participant1 participant2';
  expect(outcomesOf(example({ protocol: 'two-phase-commit', nodes: 2, steps: [request, ...steps] }))).toEqual(outcomes);
});

it('servers that heard from a leader during the steps can elect its successor', () => {
  expect(outcomesOf(example({ protocol: 'raft', steps: ['fire n1 Election', 'flush', 'crash n1'] }))).toEqual([
    'n2',
    'n3',
  ]);
});

function takenOver(fields: object, commands: readonly string[], atUs = 0) {
  const document = { scenario: 'a', run: { for: '1s', settle: '1s' }, ...fields };
  const scenario = scenariosOf(JSON.stringify(document))[0]!;
  const rows = atUs === 0 ? 0 : recorded(scenario, 3).trace.findIndex(({ timeUs }) => timeUs > atUs);
  const session = new HandsOnSession(scenario, takeoverAt(scenario, { seed: 3, strict: false, atUs }, rows));
  session.start();
  for (const command of commands) session.execute(command);
  return { trace: session.trace, text: '', ...scenarioWithSteps(session, document, defaultRegistry()) };
}

it.each(protocols.map(({ name }) => name))('saved steps repeat a hands-on session of %s', (protocol) => {
  const { trace, text } = takenOver({ protocol }, ['next', 'next', 'flush', 'wait 20ms', 'drop']);
  expect(recorded(scenariosOf(text)[0]!, 3).trace.slice(0, trace.length)).toEqual(trace);
});

it('a takeover in the middle of a run is saved only if steps reproduce it', () => {
  const fields = { protocol: 'raft', clients: 0, faults: [{ at: '600ms', crash: 'n1' }] };
  expect(takenOver(fields, ['crash n2'], 500_000).text).toContain('- crash n2');
  expect(takenOver(fields, ['crash n2'], 700_000)).toMatchObject({
    whyNot: "the scenario's crash at 0.600 s precedes your first action",
  });
});

it.each(['alice', 'Zoë Müller', 's1234567'])('the seed %s is the one that --seeds derives from the name', (name) => {
  expect(parseSeed(name)).toBe(parseRanges(`1@${name}`)[0]!.first);
});
