import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

/** Returns the errors and warnings for a scenario with this protocol. */
function said(protocol: string, rest = '') {
  const text = `scenario: advice\nprotocol: ${protocol}\n${rest}`;
  const { problems, warnings } = loadScenarios({ file: 'advice.yaml', text, registry: defaultRegistry() });
  return {
    errors: problems.map(({ message }) => message),
    warnings: warnings.map(({ message }) => message),
  };
}

describe('conflicting options', () => {
  it.each([
    ['acks: 2', 'nodes: 2', 'nodes: 3'],
    ['acks: 2, witnesses: 1', 'nodes: 3', 'nodes: 4'],
    ['acks: 1', 'nodes: 1', 'nodes: 2'],
  ])('%s needs more backups than %s provides', (options, few, enough) => {
    const protocol = `{ use: primary-backup, mode: semi-synchronous, ${options} }`;
    expect(said(protocol, few).warnings).toEqual([expect.stringContaining("Raise 'nodes', or lower 'acks'")]);
    expect(said(protocol, enough)).toEqual({ errors: [], warnings: [] });
  });

  it.each([
    ['{ use: swim, timeout: 200ms, period: 200ms }', '{ use: swim, timeout: 199ms, period: 200ms }', /'timeout'/],
    ['{ use: primary-backup, deadAfter: 20ms }', '{ use: primary-backup, deadAfter: 21ms }', /'deadAfter'/],
    [
      '{ use: primary-backup, mode: semi-synchronous, acks: 3 }',
      '{ use: primary-backup, mode: semi-synchronous, acks: 2 }',
      /'acks'/,
    ],
    [
      '{ use: primary-backup, failback: true, backups: 0 }',
      '{ use: primary-backup, failback: true, backups: 1 }',
      /'failback'/,
    ],
    ['{ use: raft, heartbeat: 150ms }', '{ use: raft, heartbeat: 149ms }', /'heartbeat'/],
    [
      '{ use: two-phase-commit, initiator: participant, onePhase: true }',
      '{ use: two-phase-commit, initiator: coordinator, onePhase: true }',
      /'onePhase'/,
    ],
    ['{ use: multi-paxos, heartbeat: 150ms }', '{ use: multi-paxos, heartbeat: 149ms }', /'heartbeat'/],
    ['{ use: paxos, proposers: 6 }', '{ use: paxos, proposers: 5 }', /'proposers'/],
    ['{ use: paxos, timeout: 7ms }', '{ use: paxos, timeout: 8ms }', /'timeout'/],
    ['{ use: primary-backup, acks: 2 }', '{ use: primary-backup, mode: semi-synchronous, acks: 2 }', /'acks' has no/],
    [
      '{ use: primary-backup, detector: phi-accrual, deadAfter: 1s }',
      '{ use: primary-backup, detector: swim, deadAfter: 1s }',
      /'deadAfter' has no effect here: it applies only with 'detector: heartbeat' or 'detector: swim'/,
    ],
    ['{ use: swim, rejoin: false, reconnect: 2 }', '{ use: swim, reconnect: 2 }', /'reconnect' has no/],
    ['{ use: raft, maxInflight: 2 }', '{ use: raft, pipeline: true, maxInflight: 2 }', /'maxInflight' has no/],
    ['{ use: raft, clockDrift: 2% }', '{ use: raft, reads: lease, clockDrift: 2% }', /'clockDrift' has no/],
  ])('%s gets a warning, but %s does not', (wrong, right, warning) => {
    expect(said(wrong)).toEqual({ errors: [], warnings: [expect.stringMatching(warning)] });
    expect(said(right)).toEqual({ errors: [], warnings: [] });
  });

  it.each([
    // The fastest round trip is twice the shortest latency of any link.
    ['two-phase-commit', '3999us', '4ms', 'network: { latency: 2..10ms }\n'],
    [
      'two-phase-commit',
      '1us',
      '2ms',
      'network: { latency: 2..10ms, links: [{ from: coordinator1, latency: 1ms }] }\n',
    ],
    // The slowest round trip is twice the longest latency, plus the current and the next sync at each end.
    ['three-phase-commit', '24ms', '24001us', 'network: { latency: 2..10ms }\n'],
    ['three-phase-commit', '44ms', '44001us', 'network: { latency: 2..10ms }\ndisk: { sync: 5..6ms }\n'],
    ['three-phase-commit', '84ms', '85ms', 'network: { links: [{ to: participant1, latency: 40ms }] }\n'],
  ])('%s gets a warning with a decisionTimeout of %s but not %s: %s', (use, wrong, right, surroundings) => {
    const at = (decisionTimeout: string) => said(`{ use: ${use}, decisionTimeout: ${decisionTimeout} }`, surroundings);
    expect(at(wrong)).toEqual({ errors: [], warnings: [expect.stringMatching(/'decisionTimeout'/)] });
    expect(at(right)).toEqual({ errors: [], warnings: [] });
  });

  it('checkpoint settings that delay clients beyond the bound get a warning with a suggestion', () => {
    const at = (options: string, expectations = '') =>
      said(`{ use: checkpointing, ${options} }`, `run: { for: 1h, settle: 30m }\n${expectations}`).warnings;
    const tight =
      '[{ progress: true, within: 2s, after: settle }, { payments-arrive: true, within: 2s, after: settle }]';
    const [progress, arrival, ...others] = at('interval: 10m, save: 30s', `expect: { eventually: ${tight} }\n`);
    expect(progress).toMatch(/'progress' .* within 2s, .* 660s .*'{ progress: true, within: 726s, after: settle }'/);
    expect(arrival).toMatch(/'payments-arrive' .* 30s .*'{ payments-arrive: true, within: 33s, after: settle }'/);
    expect(others).toEqual([]);
    const remedy =
      '[{ progress: true, within: 726s, after: settle }, { payments-arrive: true, within: 33s, after: settle }]';
    expect(at('interval: 10m, save: 30s', `expect: { eventually: ${remedy} }\n`)).toEqual([]);
    expect(at('interval: 10m, save: 1s, method: logging')).toEqual([]);
    expect(at('interval: 1s')).toEqual([]);
  });

  it('the node count excludes the coordinator', () => {
    const at = (replicas: number) => said(`{ use: hash-ring, replicas: ${replicas} }`, 'nodes: 6\n').warnings;
    expect(at(7)).toEqual([expect.stringMatching(/'replicas'/)]);
    expect(at(6)).toEqual([]);
  });

  it('three-phase commit gets a warning if a delay is unbounded', () => {
    const { warnings } = said('three-phase-commit', 'network: { latency: { exponential: { mean: 5ms } } }\n');
    expect(warnings).toEqual([expect.stringMatching(/'decisionTimeout'/)]);
  });

  it('three-phase commit gets a warning if any link loses messages', () => {
    for (const loss of ['loss: 1%', 'links: [{ from: coordinator1, corrupt: 1% }]']) {
      const { warnings } = said('three-phase-commit', `network: { ${loss} }\n`);
      expect(warnings).toEqual([expect.stringMatching(/loses messages/)]);
    }
    expect(said('two-phase-commit', 'network: { loss: 1% }\n').warnings).toEqual([]);
  });

  it("are checked against the scenario's node count, unless the nodes have fixed roles", () => {
    const protocol = '{ use: paxos, proposers: 9 }';
    expect(said(protocol, 'nodes: 8').warnings).toEqual([expect.stringMatching(/'proposers'/)]);
    expect(said(protocol, 'nodes: 9').warnings).toEqual([]);
    expect(said(protocol, 'nodes: { proposer: 2, acceptor: 3 }').warnings).toEqual([]);
  });

  it('are not reported if an option is invalid', () => {
    const { errors, warnings } = said('{ use: swim, timeout: 300ms, suspicion: 101 }');
    expect(errors).toEqual(['101 is too large']);
    expect(warnings).toEqual([]);
  });
});

describe('a timeout that is as long as the liveness bound', () => {
  const FAULTY = 'run: { for: 5s, settle: 4s }\nfaults: [{ at: 1s, crash: any }]\n';

  it.each([
    ['two-phase-commit', 'decisionTimeout', '2s', '1999ms', 'progress'],
    ['raft', 'electionTimeout', '2..4s', '1..4s', 'progress'],
    ['paxos', 'learnTimeout', '2s', '1s', 'all-decided'],
  ])('%s with %s: %s gets a warning, but %s does not', (use, option, wrong, right, property) => {
    const written = `${FAULTY}expect: { eventually: [{ ${property}: true, within: 2s, after: settle }] }\n`;
    const at = (value: string, rest = written) => said(`{ use: ${use}, ${option}: ${value} }`, rest).warnings;
    expect(at(wrong)).toEqual([`'${option}' is at least as long as the 2s bound of '${property}'`]);
    expect(at(right)).toEqual([]);
    expect(at(wrong, FAULTY)).toEqual([]);
  });

  it('gets no warning without faults, with a longer bound, or in a control', () => {
    const slow = (rest: string) => said('{ use: two-phase-commit, decisionTimeout: 3s }', rest).warnings;
    expect(slow('run: { for: 5s }\n')).toEqual([]);
    expect(slow(`${FAULTY}expect: { eventually: [{ ac5-termination: true, within: 4s, after: settle }] }\n`)).toEqual(
      [],
    );
    expect(slow(`${FAULTY}expect: { violated: ac5-termination, always: all }\n`)).toEqual([]);
  });
});

it('a fault at the end of the fault phase gets a warning', () => {
  const at = (time: string) => said('raft', `run: { for: 3s }\nfaults: [{ at: ${time}, crash: any }]\n`);
  expect(at('3s')).toEqual({ errors: [], warnings: [expect.stringMatching(/starts at the end of the fault phase/)] });
  expect(at('2s..3s')).toEqual({ errors: [], warnings: [] });
});

it('a partition of single nodes gets a warning if other nodes can still reach them', () => {
  const cut = (groups: string) => said('raft', `faults: [{ at: 1s, partition: ${groups} }]\n`).warnings;
  expect(cut('[n1, n2]')).toEqual([expect.stringMatching(/partitioned only from each other/)]);
  expect(cut('[[n1, n2], [all]]')).toEqual([]);
  expect(cut('[n1, n2, n3, n4, n5]')).toEqual([]);
});

it('clock skew gets a warning if the protocol does not tolerate it', () => {
  const clocks = 'clocks: { drift: 100ppm }\n';
  expect(said('heartbeat', clocks).warnings).toEqual([
    expect.stringMatching(/heartbeat is not designed to tolerate clock skew/),
  ]);
  expect(said('{ use: heartbeat, mode: ping }', clocks).warnings).toEqual([]);
  expect(said('swim', clocks).warnings).toEqual([]);
  expect(said('heartbeat', 'clocks: { drift: 0 }\n').warnings).toEqual([]);
});

it("'all' gets a warning if the protocol guarantees nothing, but a named property does not", () => {
  const unfenced = '{ use: primary-backup, fencing: false }';
  expect(said(unfenced, 'expect: { always: all }\n').warnings).toEqual([expect.stringMatching(/'all' checks nothing/)]);
  expect(said(unfenced, 'expect: { always: linearizable }\n').warnings).toEqual([]);
  expect(said('primary-backup', 'expect: { always: all }\n').warnings).toEqual([]);
  expect(said('heartbeat', 'expect: { always: all }\n').warnings).toEqual([]);
});

it('no duration may exceed the longest run', () => {
  expect(said('{ use: swim, period: 24000h, timeout: 1s }').errors).toEqual([]);
  expect(said('{ use: swim, period: 24001h, timeout: 1s }').errors).toEqual(["'24001h' is too large"]);
});

it("a partition with 'all' gets a warning if it leaves the view service in no group", () => {
  const cut = (rest: string) => said('primary-backup', `faults: [{ at: 1s, partition: [[primary], ${rest}] }]\n`);
  expect(cut('[all]').warnings).toEqual([expect.stringMatching(/only the replicas.*still reach view1/)]);
  for (const rest of ['[all-servers]', '[all, view-service]', '[{ all: replica }]'])
    expect(cut(rest)).toEqual({ errors: [], warnings: [] });
});
