// The table of drills says what each single failure did, and every reporter shows the same one.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../cli/binary.ts';

const SMALL = 'clients: { count: 2, rate: 5/s }\nrun: { seeds: 2 }';

function drilled(text: string, ...flags: string[]) {
  return drilledWith({}, text, ...flags);
}

function drilledWith(files: Readonly<Record<string, string>>, text: string, ...flags: string[]) {
  const directory = directoryWith({ ...files, 'a.yaml': `scenario: a\n${text}\n` });
  const answer = splitbrain(['run', 'a.yaml', '--reporter', 'default', '--reporter', 'markdown=a.md', ...flags], {
    directory,
  });
  const markdown = readFileSync(join(directory, 'a.md'), 'utf8');
  const rows = markdown.split('\n').filter((line) => /^\| [✔✖◌]/.test(line));
  const cells = rows.map((row) => row.split(' | '));
  return {
    ...answer,
    directory,
    markdown,
    outcomes: Object.fromEntries(cells.map(([, name, outcome]) => [name, outcome])),
  };
}

const raftIn = (regions: string, nodes = 3) =>
  `protocol: raft\nnodes: ${nodes}\nregions: { ${regions} }\nnetwork: { between: 10ms }\n${SMALL}`;

describe('the single points of failure', () => {
  it('include the region that has most of the servers of Raft, even if it has most of the clients too', () => {
    const { code, stdout, outcomes } = drilled(`${raftIn('us: [n1, n2, c1, c2], eu: [n3]')}\ndrills: [crash, region]`);
    expect(code).toBe(0);
    expect(stdout).toContain('Single points of failure: region us.');
    expect(Object.keys(outcomes)[0]).toBe('region-us');
    expect(outcomes['region-us']).toMatch(/^waited for the fault to end: .*no majority/);
    expect(outcomes['crash-leader']).toBe('recovered by itself');
  });

  it('are none if three regions have one server each, even if one has all the clients', () => {
    const { stdout } = drilled(`${raftIn('us: [n1, c1, c2], eu: [n2], ap: [n3]')}\ndrills: [crash, block, region]`);
    expect(stdout).toContain('These drills found no single point of failure.');
  });

  it('include the links to a leader that does not notice that it receives nothing, but not the leader itself', () => {
    const { code, stdout, outcomes } = drilled(
      `protocol: { use: raft, checkQuorum: false }\nnodes: 3\n${SMALL}\ndrills: [isolate, block]`,
    );
    expect(code).toBe(0);
    expect(stdout).toContain('Single points of failure: links to leader.');
    expect(stdout).not.toContain('warning');
    expect(outcomes['block-to-leader']).toMatch(/^waited .* could send but not receive/);
    expect(outcomes['isolate-leader']).toBe('recovered by itself');
  });

  it('include the view service only if the primary demotes itself without it', () => {
    const outcomeWith = (options: string) =>
      drilled(`protocol: { use: primary-backup, ${options} }\n${SMALL}\ndrills: crash`).outcomes['crash-view-service'];
    expect(outcomeWith('deadAfter: 400ms, demoteAfter: 300ms')).toMatch(/^waited .* demoted itself, as demoteAfter/);
    expect(outcomeWith('deadAfter: 400ms')).toBe('continued');
  });

  it('have the affected node as their reason if the protocol gives no other', () => {
    const { outcomes } = drilled(`protocol: chain-replication\n${SMALL}\ndrills: block`);
    expect(outcomes['block-to-tail']).toMatch(/^waited .*: n3 could send but not receive/);
  });

  it('include the coordinator of two-phase commit, which does not fail the scenario', () => {
    const { code, stdout, outcomes } = drilled(`protocol: two-phase-commit\n${SMALL}\ndrills: [crash, link]`);
    expect(code).toBe(0);
    expect(stdout).toMatch(/Single points of failure: coordinator/);
    expect(outcomes['crash-coordinator']).toContain('coordinator1 was down');
    expect(outcomes['link-coordinator-participant']).toContain('coordinator1 was cut off from participant');
  });

  it('include the link of a region that has only clients', () => {
    const text = `protocol: two-phase-commit\nregions: { users: [c1, c2], servers: [coordinator, participant] }\n${SMALL}`;
    expect(drilled(`${text}\ndrills: link`).outcomes['link-users-servers']).toMatch(/^waited/);
  });

  it('do not include a link that only some clients need, which the table names apart', () => {
    const text =
      'protocol: raft\nnodes: 1\nregions: { near: [n1, c1, c2], far: [c3] }\nclients: { rate: 5/s }\nrun: { seeds: 2 }';
    expect(drilled(`${text}\ndrills: link`).stdout).toMatch(
      /found no single point of failure\. A part of .*:\slink near-far\./,
    );
  });

  it('include the region with most acceptors of Paxos, with the reason', () => {
    const { outcomes } = drilled(
      'protocol: paxos\nnodes: 3\nregions: { a: [n1, n2], b: [n3] }\nrun: { seeds: 2 }\ndrills: region',
    );
    expect(outcomes).toMatchObject({
      'region-a': expect.stringContaining('no majority'),
      'region-b': 'decided despite the fault',
    });
  });

  it.each([
    [2, 'waited for the fault to end: only 1 of 2', 'Single points of failure: follower, leader.'],
    [3, 'recovered by itself', 'found no single point of failure'],
  ])('of %d Raft servers do not depend on how often the client asks', (nodes, outcome, summary) => {
    const text = `protocol: raft\nnodes: ${nodes}\nclients: { count: 1, rate: 10/m }\nrun: { seeds: 3 }`;
    const { stdout, outcomes } = drilled(`${text}\ndrills: crash`);
    expect(outcomes['crash-leader']).toContain(outcome);
    expect(stdout).toContain(summary);
  });

  it.each(['3/s', '30/m', '10/m'])(
    'do not include a link that cuts off one of two clients, at a rate of %s',
    (rate) => {
      const regions = 'regions: { a: [n1, n2, c1], b: [n3, c2] }\nnetwork: { between: 30ms }';
      const text = `protocol: raft\nnodes: 3\n${regions}\nclients: { count: 2, rate: ${rate} }\nrun: { seeds: 6 }`;
      expect(drilled(`${text}\ndrills: link`).outcomes['link-a-b']).toContain('served only a part');
    },
  );

  describe.each([
    ['asks rarely', 'rate: 0.1/s'],
    ['backs off for long', 'rate: 2/s, retry: { backoff: 12s }'],
  ])('for a client that %s', (_, pace) => {
    const crashing = (nodes: number) =>
      drilled(`protocol: raft\nnodes: ${nodes}\nclients: { count: 2, ${pace} }\nrun: { seeds: 4 }\ndrills: crash`);

    it('are none of three Raft servers', () => {
      const { stdout, outcomes } = crashing(3);
      expect(outcomes).toMatchObject({ 'crash-leader': 'recovered by itself', 'crash-follower': 'continued' });
      expect(stdout).toContain('found no single point of failure');
    });

    it('are both of two', () => {
      expect(crashing(2).stdout).toMatch(/Single points of failure: (leader, follower|follower, leader)\./);
    });
  });

  it('do not include a region in which a client with a long timeout tries one server after another', () => {
    const text = 'protocol: raft\nnodes: 5\nclients: { count: 1, rate: 2/s, timeout: 5s }\nrun: { seeds: 30..30 }';
    const outcomeIn = (regions: string) =>
      drilled(`${text}\nregions: { ${regions} }\ndrills: region`).outcomes['region-b'];
    expect(outcomeIn('a: [n1, n2, n5], b: [n3, n4]')).toBe('recovered by itself');
    expect(outcomeIn('a: [n1, n2], b: [n3, n4, n5]')).toMatch(/^waited/);
  });

  it('of two-phase commit include its links if the clients ask rarely', () => {
    const text = 'protocol: two-phase-commit\nclients: { count: 2, rate: 0.2/s }\nrun: { seeds: 2 }\ndrills: block';
    expect(drilled(text).outcomes).toMatchObject({
      'block-to-coordinator': expect.stringMatching(/^waited/),
      'block-to-participant': expect.stringMatching(/^waited/),
    });
  });

  it('are not ruled out if nothing measures the service', () => {
    const { stdout } = drilled('protocol: multi-primary\nclients: 0\nrun: { seeds: 1 }\ndrills: crash');
    expect(stdout).toContain('has no service that could be measured');
    expect(stdout).not.toContain('single point');
  });

  it('are found without clients, from the time without a leader', () => {
    const text = 'protocol: raft\nnodes: 3\nregions: { us: [n1, n2], eu: [n3] }\nclients: 0\nrun: { seeds: 2 }';
    const bound = 'expect: { metrics: { leaderless-time: { atMost: 12s } } }';
    const { code, stdout } = drilled(`${text}\ndrills: region\n${bound}`);
    expect([code, stdout]).toEqual([3, expect.stringContaining('Single points of failure: region us.')]);
  });
});

/** Drills a protocol file that replaces some fields of Raft's definition. */
function drilledRaftWith(fields: string, text: string, ...flags: string[]) {
  const source = `import { defineProtocol, protocols } from 'splitbrain';
    const raft = protocols.find(({ name }) => name === 'raft');
    export default defineProtocol({ ...raft, name: 'own', bugs: [], ${fields} });`;
  return drilledWith({ 'own.mjs': source }, `protocol: ./own.mjs\nnodes: 3\n${SMALL}\n${text}`, ...flags);
}

describe('a server with two roles', () => {
  const paxos = (options: string, seeds: string) =>
    drilled(`protocol: { use: paxos, ${options} }\nnodes: 3\nrun: { seeds: ${seeds} }\ndrills: [crash, block]`);

  it('is a single point of failure only in the role that no other server can take over', () => {
    const { markdown, outcomes } = paxos('proposers: 1', '3');
    expect(outcomes['crash-acceptor']).toMatch(/^waited .* in 2 of 3 seeds, no proposer/);
    expect(markdown).toContain('Single points of failure: proposer, links to proposer.');
  });

  it.each([
    ['every seed has struck the only proposer', 'proposers: 1', '1'],
    ['every acceptor is needed', 'phase1Quorum: 3, phase2Quorum: 1', '3'],
  ])('is named with both if %s', (_, options, seeds) => {
    expect(paxos(options, seeds).markdown).toContain(
      'Single points of failure: acceptor or proposer, links to acceptor or links to proposer.',
    );
  });

  it('is not blamed for the temporary role that it holds at the time', () => {
    const plays = "heldRoles: [...raft.heldRoles, 'gateway'], plays: (_, index) => (index === 0 ? ['gateway'] : [])";
    // A leader serves only while it hears from n1.
    const node = `class extends raft.node {
      onAppendEntriesReply(from, reply) {
        if (from === 0) this.heardUs = this.now();
        super.onAppendEntriesReply(from, reply);
      }
      onRequest(client, request) {
        if (this.id === 0 || this.role !== 'leader' || this.now() - this.heardUs < 2e5) super.onRequest(client, request);
      }
    }`;
    const { stdout, outcomes } = drilledRaftWith(`${plays}, node: ${node}`, 'drills: crash', '--seeds', '6');
    expect(outcomes['crash-follower']).toMatch(/^waited/);
    expect(stdout).toContain('Single points of failure: gateway.');
  });
});

describe('a long wait after a failover, which the protocol does not declare', () => {
  /** Every leader but the first serves only while the condition on its `seconds` in office holds. */
  const serving = (condition: string) => {
    const node = `class extends raft.node {
      becomes(role, details) {
        super.becomes(role, details);
        this.electedUs = role === 'leader' && this.now() > 3e6 ? this.now() : null;
      }
      onRequest(client, request) {
        const seconds = (this.now() - this.electedUs) / 1e6;
        if (!this.electedUs || ${condition}) super.onRequest(client, request);
      }
    }`;
    return drilledRaftWith(`node: ${node}`, 'drills: crash\nexpect: { metrics: { recovery-time: { atMost: 12s } } }');
  };

  it.each([8, 9])('is a recovery if it ends after %d s, while the old leader is still down', (seconds) => {
    const { code, stdout, outcomes } = serving(`seconds > ${seconds}`);
    expect(outcomes['crash-leader']).toBe('recovered by itself');
    expect([code, stdout]).toEqual([0, expect.stringContaining('found no single point of failure')]);
  });

  it('is no recovery if the service answers briefly, and has stopped again when the old leader returns', () => {
    const { code, stdout } = serving('(seconds > 8.3 && seconds < 8.9) || seconds > 10');
    expect([code, stdout]).toEqual([3, expect.stringContaining('Single points of failure: leader.')]);
  });
});

describe.each(['', 'expect: { always: [restarts] }'])('a property that concerns only crashes, with %j', (listed) => {
  const checking = (body: string, drills: string, ...flags: string[]) => {
    const create = `({ violate }) => ({ onRestart(node) { ${body} } })`;
    const property = `{ name: 'restarts', about: 'Checks restarts.', source: 'this test', create: ${create} }`;
    return drilledRaftWith(`properties: [...raft.properties, ${property}]`, `drills: ${drills}\n${listed}`, ...flags);
  };

  it('applies to the drills that exercise it', () => {
    expect(checking('', '[crash, pause]').code).toBe(0);
    expect(checking("violate([node], 'broken');", '[crash, pause]').code).toBe(1);
  });

  it('is inconclusive if no drill exercises it', () => {
    const { code, stdout } = checking('', 'pause');
    expect([code, stdout]).toEqual([3, expect.stringContaining('restarts had nothing to check in any drill')]);
  });

  it('is listed as not checked in the report of another drill', () => {
    const { stdout } = checking('', '[crash, pause]', '--variant', 'pause-leader');
    expect(stdout).toContain('restarts, because this drill does not exercise it');
  });
});

describe('the only property of a protocol, which concerns only restarts', () => {
  const source = `import { defineProtocol, Node } from 'splitbrain';
    class Server extends Node {
      onStart() { if (this.options.reports && this.now() > 0) this.observe({ kind: 'own:restarted' }); }
    }
    export default defineProtocol({
      name: 'own', about: 'Reports restarts.', nodes: 3, node: Server, receives: {}, timers: {},
      survives: ['crash', 'restart', 'pause'],
      options: { reports: { kind: 'flag', about: 'report restarts', default: true } },
      properties: [{ name: 'restarts', about: 'Checks restarts.', source: 'this test', create: () => ({ onOwnRestarted() {} }) }],
    });`;
  const drilling = (text: string, ...flags: string[]) =>
    drilledWith({ 'own.mjs': source }, `protocol: { use: ./own.mjs }\nrun: { seeds: 2 }\n${text}`, ...flags);

  it('is enough for the other drills too', () => {
    expect(drilling('drills: [crash, pause]').code).toBe(0);
  });

  it('is not enough if the drill that exercises it does not run', () => {
    expect(drilling('drills: [crash, pause]', '--variant', 'pause-any').code).toBe(3);
  });

  it('is not enough for a row of the matrix in which no drill exercises it', () => {
    const { code, stdout } = drilling('drills: [crash, pause]\nmatrix: { protocol.reports: [true, false] }');
    expect([code, stdout]).toEqual([3, expect.stringContaining('3 passed, 3 inconclusive')]);
  });
});

describe('a bound', () => {
  const bounded = (regions: string, bound: string, drills = 'region') =>
    drilled(`${raftIn(regions)}\ndrills: ${drills}\nexpect: { metrics: { ${bound} } }`);
  const [LOPSIDED, EVEN] = ['us: [n1, n2], eu: [n3]', 'us: [n1], eu: [n2], ap: [n3]'];

  it('fails only the drill that misses it, and does not apply to one without its metric', () => {
    const lopsided = bounded(LOPSIDED, 'recovery-time: { atMost: 5s }');
    expect(lopsided.code).toBe(1);
    expect(lopsided.stdout).toContain('3 scenarios, 6 seeds: 2 passed, 1 failed');
    expect(bounded(EVEN, 'recovery-time: { atMost: 5s }').code).toBe(0);
  });

  it('that is longer than the drill is not met by a service that waits for its end', () => {
    expect(bounded(LOPSIDED, 'recovery-time: { atMost: 12s }').code).toBe(3);
  });

  it('is inconclusive if no drill has its metric', () => {
    const { code, stdout } = drilled(
      `protocol: raft\n${SMALL}\ndrills: link\nexpect: { metrics: { failover-time: { atMost: 1s } } }`,
    );
    expect([code, stdout]).toEqual([3, expect.stringContaining('had nothing to check in any drill')]);
    expect(bounded(EVEN, 'failover-time: { atMost: 5s }', 'crash').code).toBe(0);
  });
});

it('the service has continued unless a client waited for longer than an ordinary operation takes', () => {
  const { outcomes } = drilled(
    'protocol: multi-paxos\nclients: { count: 2, rate: 3/s }\nrun: { seeds: 2 }\ndrills: block',
  );
  expect(outcomes).toMatchObject({ 'block-to-leader': 'recovered by itself', 'block-to-follower': 'continued' });
});

it('a deadline after a fault and a mark apply to the drills that have them, and must apply to one', () => {
  const expectation =
    'expect: { eventually: [{ progress: true, within: 3s, after: crash }], sometimes: [message-cut] }';
  const drilling = (drills: string) => drilled(`protocol: raft\nnodes: 3\n${SMALL}\n${expectation}\ndrills: ${drills}`);
  expect(drilling('[crash, link]').code).toBe(0);
  expect(drilling('link')).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('progress after crash had nothing'),
  });
});

it('the table of five Raft servers in three regions fits 80 columns, and merged shards print the same one', () => {
  const { stdout, directory } = drilled(`${raftIn('east: [n1, n2], west: [n3, n4], eu: [n5]', 5)}\ndrills: all`);
  expect(Math.max(...stdout.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80);
  for (const shard of [1, 2])
    splitbrain(['run', 'a.yaml', '--shard', `${shard}/2`, '--reporter', `json=${shard}.json`], { directory });
  expect(splitbrain(['merge', '1.json', '2.json'], { directory }).stdout).toContain(stdout.trim());
});

it('a failing drill comes first, and its artifact replays', () => {
  const text = `protocol: primary-backup\n${SMALL}\ndrills: isolate`;
  const { code, stdout, directory, outcomes } = drilled(text, '--bug', 'acknowledges-early');
  expect(code).toBe(1);
  expect(Object.values(outcomes)[0]).toMatch(/^violated a property: /);
  expect(stdout).not.toContain('found no single point');
  const [, artifact] = /Artifact: +(\S+)/.exec(stdout)!;
  expect(splitbrain(['replay', artifact!], { directory }).code).toBe(1);
});
