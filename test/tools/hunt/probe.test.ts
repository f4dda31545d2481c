import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId, type Reply, type Request } from '../../../src/api/index.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { SeedBudget } from '../../../src/tools/hunt/node/seed-budget.ts';
import { seedOfTurn } from './turns.ts';

type Beat = { readonly type: 'Beat' };
const BEAT_US = 60_000;

/**
 * Probes servers whose only timer is a heartbeat, which their definition omits. They respond once they have
 * heard from every peer. If a peer stays silent, they respond only to the requests that `blocks` does not select.
 */
function profileOf(blocks: (request: Request, silentUs: number, client: NodeId) => boolean) {
  class Server extends Node<Beat | Reply> {
    readonly heardUs = new Map<NodeId, number>();
    /** The latest request of each client. */
    readonly waiting = new Map<NodeId, { readonly request: Request; readonly atUs: number }>();
    override onStart() {
      this.onBeatTimeout();
    }
    onBeatTimeout() {
      for (const peer of this.peers) this.send(peer, { type: 'Beat' });
      this.setTimer('Beat', BEAT_US);
    }
    onRequest(client: NodeId, request: Request) {
      this.waiting.set(client, { request, atUs: this.now() });
    }
    onBeat(from: NodeId) {
      this.heardUs.set(from, this.now());
      const allHeardUs = Math.min(...this.heardUs.values());
      const silentUs = this.now() - allHeardUs;
      for (const [client, { request, atUs }] of this.waiting) {
        const mayRespond = allHeardUs > atUs || (silentUs > 2 * BEAT_US && !blocks(request, silentUs, client));
        if (!mayRespond) continue;
        const { session, sequence } = request;
        this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: null } });
        this.waiting.delete(client);
      }
    }
  }
  const protocol = defineProtocol<Request, 'Beat'>({
    name: 'blocking',
    about: 'Blocks some requests while a server is down.',
    nodes: 3,
    node: Server,
    receives: { Request: true },
    timers: { Beat: true },
    workloads: ['register'],
  });
  const fixed = { scenario: 'probed', protocol: 'blocking' };
  return withoutPause(probe(new BaseScenario(fixed, 'probed.yaml', registryWith([protocol]))));
}

describe('the probe of a hunt', () => {
  const blocksReads = ({ operation }: Request) => operation.f === 'read';

  it('does not take a crash for tolerated while one type of operation stays blocked', () => {
    expect(profileOf(blocksReads)).toMatchObject({ progressDespite: [], isAssumed: true });
  });

  it('does not take a crash for tolerated while one client cannot write', () => {
    const FIRST_CLIENT = 3;
    const blocks = ({ operation }: Request, _: number, client: NodeId) =>
      client === FIRST_CLIENT && operation.f === 'write';
    expect(profileOf(blocks).progressDespite).toEqual([]);
    expect(profileOf(() => false).progressDespite).toEqual(['minority-down']);
  });

  it("does not take the clients' patience for a timeout of the servers", () => {
    // A client that gives up an operation starts a new session.
    const blocksFirstSessions = ({ session }: Request) => session < 3;
    expect(profileOf(blocksFirstSessions)).toMatchObject({
      timeoutUs: 125_000,
      progressDespite: ['minority-down'],
    });
  });

  it('measures a timeout that servers count in the ticks of a shorter timer', () => {
    const { timeoutUs } = profileOf((_, silentUs) => silentUs < 30 * BEAT_US);
    expect(timeoutUs / BEAT_US).toBeCloseTo(30, -1);
  });

  it('omits the messages that no trigger can name', () => {
    expect(profileOf(() => false).messages.frequent).toEqual([]);
  });
});

it('gives one turn of the rotation in eleven a far replica', () => {
  const base = new BaseScenario({ scenario: 'hunt', protocol: 'raft' }, 'hunt.yaml', defaultRegistry());
  const generator = new ScenarioGenerator(base, { name: '1', profile: DEFAULT_PROFILE });
  const all = Array.from({ length: 44 }, (_, index) => generator.of(seedOfTurn(index)));
  const changed = all.filter(({ kind }) => kind.startsWith('unequal'));
  expect(changed).toHaveLength(4);
  expect(new Set(changed.map(({ kind }) => kind))).toEqual(new Set(['unequal-failover', 'unequal-churn']));
  expect(changed).toMatchObject(changed.map(() => ({ document: { network: { links: [{}, {}] } } })));
  expect(changed.flatMap(({ scenario }) => scenario.faults.map(({ verb }) => verb))).toContain('disk');
});

it.each([
  ['link-cut', ['n1', 'n2', 'n3']],
  ['minority-down', undefined],
] as const)('lets servers be silent only behind a lasting cut that the probe found tolerable: %s', (kind, servers) => {
  const { progressDespite: _declared, ...raft } = defaultRegistry().protocols.find(({ name }) => name === 'raft')!;
  const base = new BaseScenario({ scenario: 'hunt', protocol: 'raft' }, 'hunt.yaml', registryWith([raft]));
  const generator = new ScenarioGenerator(base, {
    name: '1',
    profile: { ...DEFAULT_PROFILE, progressDespite: [kind] },
  });
  const { scenario } = generator.of(seedOfTurn(10));
  expect(scenario.faults.at(-1)).toMatchObject({ lasts: 'forever' });
  expect(scenario.expect.mayStop?.servers).toEqual(servers);
});

it.each([
  ['work', 9_400, 12],
  ['least seeds', 1_000_000, 8],
])('ends the default hunt of the gate after its %s, with a whole scenario', (_, work, expected) => {
  const budget = new SeedBudget(8, 100_000);
  let seeds = 0;
  for (; !budget.isSpent; seeds += 1) budget.charge({ events: 1, work });
  expect(seeds).toBe(expected);
});
