import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { NodeNames } from '../../../src/core/runner/recording/node-names.ts';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { SteppedRun } from '../../../src/core/runner/stepped-run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { Raft } from '../../../src/protocols/consensus/raft/raft.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { wordsOf } from '../../../src/report/counterexample/counterexample.ts';
import { timelineRows } from '../../../src/report/counterexample/format-timeline.ts';
import { notationOf } from '../../../src/report/counterexample/notation.ts';
import { captionsOf } from '../../../src/report/narration/captions.ts';
import { effectsOf } from '../../../src/report/narration/effects.ts';
import { reasonsOf } from '../../../src/report/narration/reasons.ts';
import { sized } from '../../size.ts';
import { Facts } from './facts.ts';
import { actions, confirm, Decision, grounds } from './false-reasons.ts';

/** The checks search the trace for every decision, so a longer run is cut off. */
const MOST_ROWS = 6000;

const unused = new Set([...actions, ...grounds]);
const example = (name: string) => readFileSync(`scenarios/examples/${name}.yaml`, 'utf8');

/** Runs a scenario, and notes the real state of each server around each event. */
function record(text: string, seed: number, node?: typeof Raft) {
  const changed =
    node &&
    ({ ...protocols.find(({ name }) => name === 'raft')!, name: 'changed', node, bugs: [] } as ProtocolDefinition);
  const { scenarios, problems } = loadScenarios({ file: 'test.yaml', text, registry: defaultRegistry(changed) });
  expect(problems).toEqual([]);
  const scenario = scenarios[0]!;
  const run = new SteppedRun(scenario, seed, { record: true });
  const { simulation } = run;
  const names = new NodeNames(simulation, scenario.protocol.nodeFields);
  const sample = () => new Map(simulation.servers.map((id) => [simulation.nameOf(id), simulation.statusOf(id)]));
  const samples = new Map<TraceRow, readonly ReturnType<typeof sample>[]>();
  run.start();
  for (let before = sample(), goesOn = true; goesOn && samples.size < MOST_ROWS;) {
    goesOn = run.advance();
    const after = sample();
    for (const row of run.record()!.trace.slice(samples.size)) samples.set(row, [before, after]);
    before = after;
  }
  const states = (row: TraceRow) => {
    const [before, after] = samples.get(row)!.map((each) => names.within(each.get(row.node!) ?? {}) as object);
    return { before: before!, after: after! };
  };
  return { scenario, trace: run.record()!.trace, states };
}

/** Checks every reason of a run, and returns them as text. */
function explained(text: string, seed = 1, node?: typeof Raft): string {
  const { scenario, trace, states } = record(text, seed, node);
  const facts = new Facts(trace, scenario);
  const untrue: string[] = [];
  const sentences = [...reasonsOf(trace, scenario)].map(([row, { action, because }]) => {
    const decision = new Decision(facts, trace.indexOf(row), action, states);
    const parts =
      because
        ?.replace('this breaks the rule, because ', '')
        .split(/, (?:but|so(?= it asks| it tells| it starts view)) |; (?=backups must)/) ?? [];
    const sentence = `${row.node} ${action}: ${because}`;
    for (const claim of [
      confirm(actions, action, decision),
      ...parts.map((part) => confirm(grounds, part, decision)),
    ]) {
      if (claim === undefined) untrue.push(`${row.timeUs} ${sentence}`);
      else unused.delete(claim);
    }
    return sentence;
  });
  expect(untrue.slice(0, 3)).toEqual([]);
  return sentences.join('\n');
}

function stormy(protocol: string, bug?: string): string {
  const hasClients = !/^(paxos|heartbeat)/.test(protocol);
  const target = { r: 'leader', t: 'coordinator', p: 'primary' }[hasClients ? protocol[0]! : ''] ?? 'n1';
  return `
scenario: stormy
protocol: { use: ${protocol} }
nodes: ${/^(raft|paxos)/.test(protocol) ? 5 : 3}
${bug ? `bug: ${bug}` : ''}
clients: ${hasClients ? '{ count: 3, rate: 15/s }' : 0}
network: { latency: 1..20ms, loss: 12%, duplicate: 5% }
run: { for: 3s, settle: 200ms, start: 0 }
faults:
  - { at: 600ms, isolate: ${target}, for: 700ms }
  - { at: 1400ms, link: { from: any, to: all }, delay: 100..500ms, for: 400ms }
  - { at: 1900ms, crash: any, for: 20ms }
  - { at: 2200ms, crash: ${target}, for: 400ms }`;
}

const MAIN = ['raft', 'paxos, proposers: 3', 'two-phase-commit', 'primary-backup', 'heartbeat'];
const VARIANTS = [
  'raft, textbook: true',
  'raft, preVote: false',
  'two-phase-commit, voteYes: 80%, readOnly: true, onePhase: true',
  'primary-backup, mode: semi-synchronous, lease: 100ms, failback: true',
  'primary-backup, minInSync: 3',
  'heartbeat, timeout: 150ms',
];

describe('each reason agrees with the trace and with the state of its node', () => {
  it.each([...MAIN, ...VARIANTS])('in %s, where every decision has a reason and follows the rules', (protocol) => {
    for (let seed = 1; seed <= sized(2, 10); seed += 1) {
      expect(explained(stormy(protocol), seed).match(/.*(breaks the rule.*|: null)/g)).toBeNull();
    }
  });

  const bugsOf = (protocol: string) => protocols.find(({ name }) => name === protocol.split(',')[0])!.bugs;
  it.each(MAIN.flatMap((protocol) => bugsOf(protocol).map(({ name }) => [protocol, name])))(
    'in %s with the bug %s',
    (protocol, bug) => {
      explained(stormy(protocol, bug));
    },
  );

  it.each([
    [
      'figure-8',
      '',
      'n1 does not commit entry 2: 3 of 5 are known to have it (n1, n2, n3), but it is from term 2, not the current term 4',
    ],
    ['figure-8', 'bug: commits-earlier-terms', 'n1 commits entry 2: this breaks the rule, because it is from term 2'],
    ['adopted-value', '', 'the highest vote in the promises of n2, n3 is for X'],
    ['adopted-value', 'bug: own-value-always', 'n3 proposes Y in ballot (2, n3): this breaks the rule'],
    ['blocked-participant', '', 'participant1 must wait for the outcome of T1: it voted yes'],
  ])('in the example %s %s', (name, bug, sentence) => {
    expect(explained(`${example(name)}${bug}`)).toContain(sentence);
  });

  const TRANSFER = 'request c1 coordinator1 transfer participant1 participant2';
  const CLIENTS = 'clients: { count: 2, rate: 40/s }';
  const failing = (options: string, ...faults: string[]) =>
    `protocol: { use: primary-backup, ${options} }, ${CLIENTS}, faults: [{ ${faults.join(' }, { ')} }]`;
  it.each([
    [
      'lost its locks',
      `protocol: two-phase-commit, steps: [${TRANSFER}, flush except Prepare, crash participant1, restart participant1]`,
    ],
    [
      'it has not voted',
      `protocol: two-phase-commit, steps: [${TRANSFER}, flush except Prepare, deliver coordinator1 participant1 Prepare, drop, fire participant1 Decision, flush]`,
    ],
    [
      'so it tells participant1, participant2',
      `protocol: two-phase-commit, steps: [${TRANSFER}, flush except Decision, drop, restart coordinator1]`,
    ],
    [
      'n1 does not add n4 yet: it has not committed an entry in its term 1',
      'protocol: { use: raft, textbook: true }, steps: [fire n1 Election, flush], faults: [{ at: 1s, reconfigure: { add: n4 } }]',
    ],
    [
      'n1 ignores the vote of n2: it is in term 2, and the vote is for term 1',
      'protocol: { use: raft, textbook: true }, steps: [fire n1 Election, flush except RequestVoteReply, fire n1 Election]',
    ],
    [
      'n1 ignores Promise from n2 for ballot (1, n1): it has restarted',
      'protocol: paxos, steps: [fire n1 Propose, deliver n1 n2 Prepare, restart n1, flush]',
    ],
    ['would overdraw', 'protocol: two-phase-commit, clients: { count: 1, rate: 200/s, mix: { transfer: 1 } }'],
    ['is stopping', failing('backups: 2', 'at: 500ms, stop: n2')],
    ['closed connection', failing('dropDisconnected: true, failoverOnDisconnect: false', 'at: 500ms, kill: n2')],
    ['asks for a switchover', failing('backups: 2', 'at: 500ms, reconfigure: { transfer: n2 }')],
    ['has no backup that', failing('backups: 2', 'at: 500ms, crash: [n1, n2, n3]')],
    ['only a backup can take over', failing('backups: 2', 'at: 500ms, crash: [n2, n3]', 'at: 1500ms, crash: n1')],
    ['has no backup that', failing('uncleanElection: true', 'at: 500ms, crash: [n2, n3]', 'at: 1500ms, crash: n1')],
    ['has not acknowledged view', failing('backups: 2', 'at: 500ms, crash: n2', 'at: 600ms, crash: n1')],
    ['too few replicas have voted', failing('voting: true', 'at: 500ms, block: { from: n1, to: view1 }')],
    [
      'maxLag is 1',
      failing('mode: asynchronous, maxLag: 1', 'at: 500ms, block: { from: n1, to: [n2, n3] }', 'at: 1s, crash: n1'),
    ],
    [
      'does not fence off',
      failing(
        'fencing: false, mode: asynchronous',
        'at: 500ms, link: { from: n1, to: [n2, n3] }, delay: 900ms',
        'at: 500ms, block: { from: n1, to: view1 }',
      ),
    ],
    ['minReplicas is 2', failing('mode: asynchronous, minReplicas: 2', 'at: 500ms, kill: n2')],
  ])('in a run that says "%s"', (words, fields) => {
    expect(explained(`{ scenario: a, nodes: 3, run: { for: 2s, settle: 100ms, start: 0 }, ${fields} }`)).toContain(
      words,
    );
  });

  it.each([
    [
      'isUpToDate',
      true,
      'n7',
      "n2 votes for n7 in term 9: this breaks the rule, because its last term is 6, and n7's is 3",
    ],
    ['isUpToDate', false, 'n5', "n2 refuses n5: this breaks the rule, because its last term is 6, and n5's is 7"],
    ['containsPrevious', true, 'n5', 'n3 accepts AppendEntries from n5: this breaks the rule, because it lacks'],
  ])('when a subclass makes %s return %s', (method, result, candidate, sentence) => {
    class Changed extends Raft {}
    Object.assign(Changed.prototype, { [method]: () => result });
    const text = `${example('figure-7').replace('raft, textbook: true', './changed.js, preVote: false')}steps: [fire ${candidate} Election, flush]`;
    expect(explained(text, 1, Changed)).toContain(sentence);
  });

  it('and the runs above contain every kind of sentence', () => {
    expect([...unused].map(([pattern]) => pattern.source)).toEqual([]);
  });
});

describe('a leader that cannot commit a membership change', () => {
  function reasonsAfter(...changes: string[]): readonly string[] {
    const requests = changes.map((change, index) => `{ at: ${600 + index}ms, reconfigure: { ${change} } }`);
    const text = `
scenario: a
protocol: { use: raft, catchUpRounds: 0, checkQuorum: false }
nodes: 3
clients: 0
steps: [fire n1 Election, flush]
run: { for: 1500ms, settle: 100ms }
faults: [{ at: 500ms, crash: [n2, n3] }, ${requests.join(', ')}]`;
    const { scenario, trace } = record(text, 1);
    return [...reasonsOf(trace, scenario).values()]
      .filter(({ kind }) => kind === 'postponed change')
      .map(({ action, because }) => `${action}: ${because}`);
  }

  it.each([
    ['add: n4', 'add n4'],
    ['addLearner: n4', 'add n4'],
    ['remove: n3', 'remove n3'],
  ])('does not call %s a previous change when the request is repeated', (change, words) => {
    expect(reasonsAfter(change)).toEqual([
      `does not ${words} again: entry 2 already contains this change, and is not committed yet`,
    ]);
  });

  it.each([
    ['add: n4', 'add: n5', 'add n5'],
    ['add: n4', 'remove: n3', 'remove n3'],
    ['remove: n3', 'addLearner: n4', 'add n4'],
  ])('names %s as the previous change when it postpones %s', (first, second, words) => {
    expect(reasonsAfter(first, second)).toContain(
      `does not ${words} yet: the previous change, entry 2, is not committed`,
    );
  });
});

it('the timeline, the captions and the hands-on mode give the same reason', () => {
  const { scenario, trace } = record(
    `${example('figure-7')}steps: [fire n7 Election, flush, fire n2 Election, flush]`,
    1,
  );
  const notation = notationOf(scenario);
  const upToElection = trace.slice(0, trace.findIndex(({ role }) => role === 'leader') + 100);
  const effects = effectsOf(
    upToElection,
    scenario,
    wordsOf(trace, 'leader', notation),
    trace.findIndex(({ timer }) => timer),
  );
  for (const lines of [timelineRows(trace, { notation }), captionsOf(trace, scenario), effects]) {
    const said = lines.map((line) => `${('node' in line && line.node) || ''} ${line.text}: ${line.note}`.trim());
    expect(said).toContain("n2 refuses n7: its last term is 6, and n7's is 3");
  }
  expect(effects.map(({ text }) => text)).toContain('n2 is the leader of term 10');
});

it.each([
  ['two-phase-commit', 'Decision, nth: 12', /votes yes.*decides to commit.*crashes/s],
  ['primary-backup', 'Reply, nth: 8', /appends entry.*crashes/s],
])('the captions of %s follow a late operation that a fault hits', (protocol, message, steps) => {
  const fault = `{ when: { sent: ${message} }, crash: sender, for: 1s }`;
  const { scenario, trace } = record(
    `{ scenario: a, protocol: ${protocol}, clients: { count: 1, rate: 5/s }, run: { for: 5s }, faults: [${fault}] }`,
    1,
  );
  const crashUs = trace.find(({ kind }) => kind === 'crash')!.timeUs;
  const invoked = trace.filter(({ kind, timeUs }) => kind === 'invoke' && timeUs <= crashUs);
  const captions = captionsOf(trace, scenario).filter(
    ({ weight, timeUs }) => weight > 1 && timeUs >= invoked.at(-1)!.timeUs,
  );
  expect(invoked.length).toBeGreaterThan(3);
  expect(captions.map(({ text }) => text).join('\n')).toMatch(steps);
});
