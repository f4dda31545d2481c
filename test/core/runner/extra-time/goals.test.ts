// Each goal of docs/reference/liveness.md has a lasting defect that fails, and a correct twin that passes.

import { describe, expect, it } from 'vitest';
import { replacing, type Untyped } from '../../../laws/verdicts/defects.ts';
import { builtIn, derived, sweepOf } from '../rules/one-seed.ts';

/** Derives a protocol whose nodes ignore one handler from a given time. */
function ignoring(name: string, handler: string, fromMs: number, applies = (_: Untyped) => true, changes = {}) {
  const timed = (Base: Untyped) =>
    replacing(Base, ['onStart'], (node, start) => {
      node.startedAt = node.wallClock();
      start();
    });
  const deaf = (Base: Untyped) =>
    replacing(timed(Base), [handler], (node, handle) => {
      if (node.wallClock() < fromMs * 1000 || !applies(node)) handle();
    });
  const { node } = builtIn(name);
  const ofRoles = () =>
    Object.entries<Untyped>(node).map(([role, Base]) => [role, handler in Base.prototype ? deaf(Base) : Base]);
  return derived(name, { node: typeof node === 'function' ? deaf(node) : Object.fromEntries(ofRoles()), ...changes });
}

const isNode = (id: number) => (node: Untyped) => node.id === id;
const hasRestarted = (node: Untyped) => node.startedAt >= 1_000_000;
const LIGHT = 'clients: { count: 2, rate: 10/s }\nrun: { for: 2s, settle: 1s }\n';
const crashOf = (node: string, length = '300ms') => `faults: [{ at: 1s, crash: ${node}, for: ${length} }]\n`;
const own = (text: string) => `protocol: ./own.mjs\n${text}`;

describe.each([
  {
    goal: 'a follower catches up',
    property: 'converged',
    protocol: 'raft',
    text: `nodes: 3\n${LIGHT}${crashOf('n1')}`,
    defect: ['onAppendEntries', 1000, (node: Untyped) => node.id === 0 && hasRestarted(node)],
  },
  {
    goal: 'a backup returns to the view',
    property: 'converged',
    protocol: 'primary-backup',
    text: LIGHT + crashOf('n2'),
    defect: ['onReportTimeout', 1000, (node: Untyped) => node.id === 1 && hasRestarted(node)],
  },
  {
    goal: 'a backup that has every entry returns to the view',
    property: 'converged',
    protocol: 'primary-backup',
    text: `nodes: 3\nclients: { count: 1, rate: 2/s }\nrun: { for: 2s, settle: 1s }\n${crashOf('n2', '900ms')}`,
    defect: ['changeBackups', 1900],
  },
  {
    goal: 'a requested server is added',
    property: 'members-changed',
    protocol: 'raft',
    text: `nodes: 3\n${LIGHT}faults: [{ at: 1s, reconfigure: { add: n4 } }]`,
    defect: ['onReconfigure', 0],
  },
  {
    goal: 'a cluster without clients elects a leader',
    property: 'leader',
    protocol: 'raft',
    text: `nodes: 3\nclients: { count: 0 }\nrun: { for: 2s }\n${crashOf('all')}`,
    defect: ['onElectionTimeout', 1000, hasRestarted],
  },
  {
    goal: 'a coordinator decides each transaction',
    property: 'transactions-decided',
    protocol: 'two-phase-commit',
    text: `${LIGHT}${crashOf('participant1', '500ms')}expect: { eventually: [progress], implied: [transactions-decided] }`,
    defect: ['onVoteTimeout', 1000],
  },
  {
    goal: "each client's transactions commit",
    property: 'progress',
    protocol: 'two-phase-commit',
    text: `nodes: { coordinator: 2, participant: 3 }\n${LIGHT}${crashOf('coordinator1')}`,
    defect: ['onVote', 1000, hasRestarted],
  },
  {
    goal: 'a view service retracts its suspicions',
    property: 'eventual-strong-accuracy',
    protocol: 'primary-backup',
    text: LIGHT + crashOf('view1'),
    defect: ['onPing', 1400, hasRestarted],
  },
  {
    goal: 'a detector notices a crash that has ended',
    property: 'strong-completeness',
    protocol: 'heartbeat',
    text: `nodes: 3\nrun: { for: 3s }\n${crashOf('n1', '1500ms')}`,
    defect: ['onFreshnessTimeout', 0, isNode(1)],
  },
  {
    goal: 'a detector retracts a suspicion after random loss',
    property: 'eventual-strong-accuracy',
    protocol: 'heartbeat',
    text: 'nodes: 3\nnetwork: { loss: 10% }\nrun: { for: 3s }',
    defect: ['onHeartbeat', 0, (node: Untyped) => !node.suspicions.isEmpty],
  },
])('$goal', ({ property, protocol, text, defect }) => {
  it('fails with a lasting defect', () => {
    const broken = (ignoring as Untyped)(protocol, ...defect);
    expect(sweepOf(own(text), broken).violated).toEqual([property]);
  });

  it('passes in the correct protocol, whose report names it', () => {
    const { verdict, passed, remarks } = sweepOf(`protocol: ${protocol}\n${text}`);
    expect(verdict).toBe('pass');
    expect(remarks).not.toContain('warning');
    // A crash that every node has noticed needs no second one.
    if (property !== 'strong-completeness') expect(passed).toContain(property);
  });
});

// In these seeds, the participant that crashes has voted to commit, and so holds locks.
describe.each([
  ['bank, mix: { transfer: 1 }', 1],
  ['txn', 2],
])('a lock that leaks in the workload %s', (workload, seed) => {
  const { node } = builtIn('two-phase-commit');
  class Leaky extends node.participant {
    releaseLocks(work: Untyped) {
      if (!work.recovered) super.releaseLocks(work);
    }
  }
  const text = own(`clients: { workload: ${workload} }
run: { for: 1s, settle: 1s }
faults: [{ when: { sent: Vote, nth: 20 }, crash: sender, for: 200ms }]`);

  it('fails, although other transactions commit', () => {
    const leaky = derived('two-phase-commit', { node: { ...node, participant: Leaky } });
    const { violated, failure } = sweepOf(text, leaky, seed);
    expect(violated).toEqual(['progress']);
    expect(failure).toContain('are all rejected');
  });

  it('is not suspected if transactions only conflict', () => {
    expect(sweepOf(text, derived('two-phase-commit', {}), seed)).toMatchObject({ verdict: 'pass', violated: [] });
  });
});

describe('a replica need not catch up', () => {
  it.each([
    ['if it is a spare', 'protocol: { use: primary-backup, backups: 1 }\nnodes: 4', crashOf('n1')],
    ['if it is a witness', 'protocol: { use: primary-backup, backups: 1, witnesses: 1 }', crashOf('n1')],
    ['behind a link that loses everything', 'protocol: raft\nnetwork: { links: [{ to: n3, loss: 100% }] }', ''],
    [
      'behind a cut link',
      'protocol: raft\nnodes: 3',
      'faults: [{ at: 1s, block: { from: leader, to: { any: 1, of: follower } }, for: forever }]',
    ],
  ])('%s', (_, cluster, faults) => {
    const { verdict, remarks } = sweepOf(`${cluster}\n${LIGHT}${faults}`);
    expect(verdict).toBe('pass');
    expect(remarks).not.toMatch(/warning.*durably/);
  });

  it('if it stays behind without faults too, which gives a warning', () => {
    const { verdict, remarks } = sweepOf(
      own(`nodes: 3\n${LIGHT}${crashOf('n2')}`),
      ignoring('raft', 'onAppendEntries', 500, isNode(0)),
    );
    expect(verdict).toBe('pass');
    expect(remarks).toMatch(/warning: .*n1 did not durably store/);
  });
});

it('a replica that is still catching up at the horizon has not stopped', () => {
  const text = `protocol: { use: raft, batch: 1, electionTimeout: 3..6s, heartbeat: 500ms }\nnodes: 3
options: { n3: { priority: 0 } }\nclients: { count: 2, rate: 4/s }
network: { links: [{ from: any, to: n3, latency: 900ms }] }
run: { for: 30s, settle: 2s }\nfaults: [{ at: 8s, crash: n3, for: 20s }]`;
  const { verdict, passed } = sweepOf(text);
  expect([verdict, passed]).toEqual(['pass', expect.arrayContaining(['converged'])]);
});

describe('a follower that is slower than the clients', () => {
  const cluster = `protocol: { use: ./own.mjs, batch: 1 }\nnodes: 3\noptions: { n3: { priority: 0 } }
network: { links: [{ from: n3, latency: 50ms }, { to: n3, latency: 50ms }] }
clients: { count: 3, rate: 40/s, mix: { write: 1 }, ask: [n1, n2] }\nrun: { for: 2s, settle: 1s }\n`;

  it('catches up while they pause, also if the scenario lists the goal', () => {
    const listed = 'expect: { eventually: [progress, { converged: true, within: forever }] }';
    expect(sweepOf(cluster + listed, derived('raft', {})).verdict).toBe('pass');
  });

  it('fails if a restart stops it, because the run without faults has the same time', () => {
    const stuck = ignoring('raft', 'onAppendEntries', 1000, (node) => node.id === 2 && hasRestarted(node));
    expect(sweepOf(cluster + crashOf('n3'), stuck).violated).toEqual(['converged']);
  });
});

it('a replica that catches up more slowly than the first waits add entries has not stopped', () => {
  const text = `protocol: { use: raft, batch: 1, electionTimeout: 3..6s, heartbeat: 500ms }\nnodes: 3
options: { n3: { priority: 0 } }\nclients: { count: 2, rate: 3/s, mix: { write: 1 }, ask: [n1, n2] }
run: { for: 30s }\nfaults: [{ at: 10s, disk: n3, slow: 2s, for: forever }]
expect: { eventually: [progress, { converged: true, within: forever }] }`;
  expect(sweepOf(text).verdict).toBe('pass');
});

it('a replica that stores nothing before its transfer is complete has time for every entry', () => {
  const text = `protocol: { use: primary-backup, batch: 1 }\nclients: { count: 3, rate: 4/s, mix: { write: 1 } }
network: { links: [{ from: n3, to: [n1, n2], latency: 600ms }, { from: [n1, n2], to: n3, latency: 600ms }] }
run: { for: 30s, settle: 2s }\nfaults: [{ at: 3s, crash: n3, for: 26s }]`;
  const { verdict, passed, remarks } = sweepOf(text);
  expect([verdict, passed]).toEqual(['pass', expect.arrayContaining(['converged'])]);
  expect(remarks).not.toContain('durably');
});

it('a change of members is not owed if it is requested only once', () => {
  const text = own(`nodes: 3\n${LIGHT}faults: [{ at: 1s, reconfigure: { add: n4 }, once: true }]`);
  expect(sweepOf(text, ignoring('raft', 'onReconfigure', 0)).violated).toEqual([]);
});

it('a server that is down for ever need not be added', () => {
  const faults = 'faults: [{ at: 500ms, crash: n4, for: forever }, { at: 1s, reconfigure: { add: n4 } }]';
  const { verdict, remarks } = sweepOf(`protocol: raft\nnodes: 3\n${LIGHT}${faults}`);
  expect(verdict).toBe('pass');
  expect(remarks).not.toContain('has not taken effect, although');
});

it('a stall is inconclusive if the budget of work ends before the horizon', () => {
  const text = `protocol: { use: ./own.mjs, heartbeat: 2ms }\noptions: { n3: { electionTimeout: 30m..40m } }\nnodes: 3\n${LIGHT}`;
  const { verdict, remarks } = sweepOf(text, ignoring('raft', 'onRequest', 1000));
  expect(verdict).toBe('inconclusive');
  expect(remarks).toContain('could not go on');
});

describe('a limit without after', () => {
  const paxos = (within: string, faults = '') =>
    sweepOf(
      `protocol: paxos\nnodes: 3\nnetwork: { latency: 15..20ms }\nrun: { for: 2s }\n${faults}expect: { eventually: [{ all-decided: true, within: ${within} }] }`,
    );

  it.each(['', crashOf('n1')])(
    'does not pass only because everything happened before the settle phase: %s',
    (faults) => {
      expect(paxos('25ms', faults).remarks).toMatch(/^inconclusive: .*Add 'after: start'/m);
      expect(paxos('900ms', faults).verdict).toBe('pass');
    },
  );
});

it('a later restart of a rollout does not excuse a false suspicion before it', () => {
  const text = own(`nodes: 3\nrun: { for: 8s }\nfaults: [{ at: 1s, deploy: [n1, n2], every: 4s }]
expect: { eventually: [{ eventual-strong-accuracy: true, within: 1s, after: deploy }] }`);
  const lapses = ignoring('heartbeat', 'onHeartbeat', 3000, (node) => node.id === 2 && node.wallClock() < 3_500_000);
  expect(sweepOf(text, lapses).violated).toEqual(['eventual-strong-accuracy']);
  expect(sweepOf(text, derived('heartbeat', {})).verdict).toBe('pass');
});

it('the limit that a late recovery suggests makes the scenario pass, and a shorter one makes it fail', () => {
  const slow = ignoring('raft', 'onRequest', 1000, (node) => node.wallClock() < 9_000_000);
  const text = own('nodes: 3\nclients: { count: 1, rate: 10/s }\nrun: { for: 2s }\n');
  const { verdict, remarks } = sweepOf(text, slow);
  expect(verdict).toBe('inconclusive');
  const [, entry] = /progress recovered late.* wait was 7\.\d+ s.*: (\{.*\})/.exec(remarks)!;
  const listing = (each: string) => sweepOf(`${text}expect: { eventually: [${each}] }`, slow).verdict;
  expect(listing(entry!)).toBe('pass');
  expect(listing(entry!.replace(/\d+s/, '5s'))).toBe('fail');
});

describe('a protocol that does not promise progress', () => {
  const text = own(`nodes: 3\n${LIGHT}${crashOf('all')}`);
  const unpromised = { liveness: [], node: class extends builtIn('raft').node {} };

  it('has a report that names the goal if its clients are served', () => {
    expect(sweepOf(text, derived('raft', unpromised)).passed).toContain('progress');
  });

  it('has a report that does not name the goal if mayStop covers everything', () => {
    const waived = `${text}expect: { mayStop: [all] }`;
    expect(sweepOf(waived, derived('raft', unpromised)).passed).not.toContain('progress');
  });

  it('is told to waive only the key that has stopped', () => {
    const node = replacing(builtIn('raft').node, ['onRequest'], (self, handle, [, request]) => {
      if (self.wallClock() < 1_000_000 || !JSON.stringify(request).includes('"x2"')) handle();
    });
    const impatient = own('nodes: 3\nclients: { count: 2, rate: 10/s, retry: { attempts: 1 } }\nrun: { for: 2s }');
    const { remarks } = sweepOf(impatient, derived('raft', { ...unpromised, node }));
    expect(remarks).toContain('mayStop: [{ keys: [x2] }]');
  });
});

describe('with only reads-converge listed', () => {
  const text = own(`nodes: 3\nclients: { count: 2, rate: 10/s, timeout: 50s, mix: { read: 1, add: 20 } }
run: { for: 2s, settle: 1s }\n${crashOf('all')}expect: { eventually: [{ reads-converge: true, within: forever }] }`);

  it.each([
    ['is implied', {}],
    ['is not promised', { promisesEventually: () => ['reads-converge'] }],
  ])('servers that answer nobody fail if progress %s, although every client waits for an update', (_, changes) => {
    const mute = ignoring('multi-primary', 'onRequest', 1000, hasRestarted, changes);
    expect(sweepOf(text, mute).verdict).toBe('fail');
    expect(sweepOf(text, derived('multi-primary', changes)).verdict).not.toBe('fail');
  });
});
