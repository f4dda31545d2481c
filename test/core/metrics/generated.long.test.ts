import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import type { HistoryEvent } from '../../../src/core/workloads/history.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { sized } from '../../size.ts';
import { scenariosOf } from '../runner/scenario-of.ts';
import { referenceMetrics } from './reference.ts';

const clients = fc.record({
  count: fc.integer({ min: 1, max: 4 }),
  rate: fc.constantFrom('0.5/s', '4/s', '12/s'),
  timeout: fc.constantFrom('100ms', '250ms', '1s'),
  arrivals: fc.constantFrom('closed', 'open'),
  ask: fc.constantFrom('sticky', 'any'),
  retry: fc.record({ attempts: fc.constantFrom(1, 3, 20) }),
});

const fault = fc
  .record({
    at: fc.integer({ min: 0, max: 2500 }),
    verb: fc.constantFrom('crash', 'pause', 'isolate'),
    any: fc.integer({ min: 1, max: 3 }),
    lasts: fc.constantFrom('20ms', '600ms', '2500ms', 'forever'),
  })
  .map(({ at, verb, any, lasts }) => ({ at: `${at}ms`, [verb]: { any }, for: lasts }));

function run(protocol: string | object, given: object, faults: readonly object[], seed: number, deadline = '1s') {
  const document = { scenario: 'generated', protocol, clients: given, run: { for: '5s', settle: '1s' }, faults };
  const expectations = { always: [], eventually: [], outageThreshold: deadline };
  const scenario = scenariosOf(JSON.stringify({ ...document, expect: expectations }))[0]!;
  const { result, record } = runSeed(scenario, seed, { record: true });
  const setting = {
    clients: scenario.clients.count,
    deadline: scenario.expect.outageThresholdUs,
    timeout: scenario.clients.timeoutUs,
    settle: scenario.run.forUs,
    end: result.virtualTimeUs,
    rejectable: scenario.protocol.name.endsWith('-commit') ? [] : ['cas', 'acquire', 'release', 'transfer'],
    reads: ['read', 'get'],
    faults: result.faults.map(({ startUs, endUs }) => ({
      from: startUs,
      to: endUs ?? Infinity,
    })),
  };
  return { result, trace: record!.trace, reference: referenceMetrics(historyIn(record!.trace), setting) };
}

/** What the clients experienced. The run's own history also has the responses that came too late for them. */
function historyIn(trace: readonly TraceRow[]): readonly HistoryEvent[] {
  const calls = new Map<unknown, TraceRow>();
  const refused = trace.filter((row) => row.refused === true).map(({ transaction }) => transaction);
  const refusedCalls = trace.filter((row) => row.kind === 'transaction:begun' && refused.includes(row.transaction));
  return trace
    .filter(({ kind }) => ['invoke', 'ok', 'fail', 'info'].includes(kind))
    .map((row) => {
      const { process, kind: type, value, timeUs } = row;
      if (type === 'invoke') calls.set(process, row);
      const { f, key } = calls.get(process)!;
      // A refusal counts as a success does.
      const isRefused =
        type === 'fail' && refusedCalls.some((each) => each.session === process && each.sequence === row.sequence);
      return { process, type: isRefused ? 'ok' : type, f, key, value, timeUs } as HistoryEvent;
    });
}

function sampleOf({ metrics }: RunResult, name: string, id: number | null = null): number | undefined {
  const sample = metrics[name]?.find(({ fault }) => fault === id);
  // The reference reads only the history, which does not show whether a time is a lower limit.
  if (sample?.isCutShort) return sample.observedUs;
  return sample === undefined ? undefined : (sample.value ?? Infinity);
}

function expectAgreement({ result, reference }: ReturnType<typeof run>): void {
  const reported = (expected: object, id: number | null) =>
    Object.fromEntries(Object.keys(expected).map((name) => [name, sampleOf(result, name, id)]));
  expect(reported(reference.ofRun, null)).toEqual(reference.ofRun);
  const isClean = result.faults.length === 1 && result.faults[0]!.verb !== 'link';
  const losesLeader = sampleOf(result, 'recovery-time.leader', 0) !== undefined;
  const failover = sampleOf(result, 'failover-time', 0) ?? 0;
  const ofFault = isClean ? reference.ofOnlyFault(losesLeader, failover) : null;
  if (ofFault !== null) expect(reported(ofFault, 0)).toEqual(ofFault);
}

describe.each(protocols.filter(({ workloads, runsPrograms }) => workloads.length > 0 && !runsPrograms))(
  '$name',
  ({ name }) => {
    it('agrees with a second implementation that reads only the client history', async () => {
      const faults = fc.oneof(fc.tuple(fault), fc.array(fault, { minLength: 1, maxLength: 3 }));
      const deadline = fc.constantFrom('200ms', '1s');
      const agrees = fc.property(fc.tuple(clients, faults, fc.nat(1000), deadline), (given) => {
        const outcome = run(name, ...given);
        fc.pre(outcome.result.metrics.throughput !== undefined);
        expectAgreement(outcome);
      });
      await fc.assert(agrees, { numRuns: sized(4, 60), seed: name.length, endOnFailure: true });
    });

    it('has no outage after start-up and loses no write in a run without faults', () => {
      const { result, reference } = run(name, { count: 3, rate: '4/s', timeout: '500ms' }, [], 1);
      expect(reference.outages.filter(({ from }) => from >= reference.firstAnswer)).toEqual([]);
      expect(sampleOf(result, 'available-time')).toBe(reference.ofRun['available-time']);
      expect(sampleOf(result, 'lost-writes') ?? 0).toBe(0);
    });
  },
);

describe.each([
  ['raft', 'leader'],
  ['primary-backup', 'primary'],
])('overlapping faults in %s', (protocol, leader) => {
  it.each([
    { at: '1050ms', isolate: 'any', for: '2s' },
    { at: '1500ms', pause: leader, for: '1500ms' },
    { at: '500ms', isolate: ['c1', 'c2'], for: '3s' },
    { at: '2s', crash: 'all', for: '1200ms' },
    { at: '900ms', crash: 'n3', for: '3s' },
  ])('have the documented recovery and failover times: %j', (second) => {
    const outcome = run(protocol, { count: 3, rate: '8/s' }, [{ at: '1s', crash: leader, for: '2s' }, second], 1);
    expectAgreement(outcome);
    const { result, trace } = outcome;
    const { id, startUs, nodes } = result.faults.find(({ entry }) => entry === 'faults[0]')!;
    const next = trace.find(({ kind, role, timeUs }) => kind === 'role' && role === leader && timeUs > startUs)!;
    const completed = result.metrics['failover-time']?.find(({ fault }) => fault === id)?.value ?? undefined;
    expect(completed).toBe(nodes.includes(next.node!) ? undefined : next.timeUs - startUs);
  });
});

describe('a fault that only affects the messages of clients', () => {
  const clients = { count: 3, rate: '4/s' };
  const replies = { from: 'all', to: ['c1', 'c2', 'c3'] };
  const crash = { at: '500ms', crash: 'follower', for: '100ms' };

  it.each([
    { at: '2s', link: replies, delay: '2s', for: '2s' },
    { at: '2s', link: replies, loss: '99%', for: '2s' },
  ])('has a recovery time if it causes an outage: %j', (fault) => {
    const outcome = run('raft', clients, [crash, fault], 1, '200ms');
    expectAgreement(outcome);
    const id = outcome.result.faults.findLast(({ entry }) => entry === 'faults[1]')!.id;
    expect(sampleOf(outcome.result, 'recovery-time', id)).toBeGreaterThan(200_000);
  });

  it('has a recovery time of 0 if service continues', () => {
    const outcome = run('raft', clients, [{ at: '2s', link: replies, delay: '5ms', for: '2s' }], 1);
    expectAgreement(outcome);
    expect(sampleOf(outcome.result, 'recovery-time', 0)).toBe(0);
  });
});

describe('a fault that disables the leader some time after it starts', () => {
  const ofLeader = (leader: string) => [
    { link: { from: leader, to: 'all' }, loss: '70%' },
    { link: { from: 'all', to: leader }, loss: '85%' },
    { link: { from: 'all', to: 'all' }, loss: '60%' },
    { link: { from: leader, to: 'all' }, delay: '400ms' },
  ];

  it.each([
    ['raft', 'leader'],
    ['multi-paxos', 'leader'],
    ['primary-backup', 'primary'],
  ])('has a recovery time that covers the longest outage that it causes in %s', (protocol, leader) => {
    let outages = 0;
    for (const fault of ofLeader(leader)) {
      for (let seed = 1; seed <= sized(2, 20); seed += 1) {
        const faults = [{ at: '1s', for: '3s', ...fault }];
        const { result, reference } = run(protocol, { count: 2, rate: '8/s' }, faults, seed, '200ms');
        const during = reference.outages.filter(({ from, to }) => to > 1_000_000 && from < 4_000_000);
        if (during.length === 0) continue;
        outages += during.length;
        const longestUs = Math.max(...during.map(({ from, to }) => to - Math.max(from, 1_000_000)));
        const place = `${JSON.stringify(fault)}, seed ${seed}`;
        expect(sampleOf(result, 'recovery-time', 0), place).toBeGreaterThanOrEqual(longestUs);
      }
    }
    expect(outages).toBeGreaterThan(0);
  });
});

it('does not attribute the loss of a leader to a fault that is ending', () => {
  const clients = { count: 1, rate: '0.5/s', timeout: '100ms', arrivals: 'open', retry: { attempts: 1 } };
  const faults = [
    { at: '114ms', pause: ['n2', 'n3'], for: '600ms' },
    { at: '9ms', isolate: ['n1', 'n2'], for: 'forever' },
  ];
  const outcome = run('primary-backup', clients, faults, 821, '200ms');
  expectAgreement(outcome);
  expect(outcome.result.metrics['recovery-time.leader']!.map(({ fault }) => fault)).toEqual([0]);
});
