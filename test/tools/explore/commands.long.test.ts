import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../../src/api/index.ts';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import type { Effect, Json, Model, Operation } from '../../../src/core/models/model.ts';
import type { Schedule } from '../../../src/core/runner/steps/schedule.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { plainPainter } from '../../../src/report/index.ts';
import { Exploration } from '../../../src/tools/explore/exploration.ts';
import { scheduledScenario } from '../../../src/tools/explore/explored-scenario.ts';
import { scheduleUpTo } from '../../../src/tools/explore/interactive/branch.ts';
import { HandsOnSession } from '../../../src/tools/explore/interactive/hands-on.ts';
import { playSchedule } from '../../../src/tools/explore/replay/play.ts';
import { exploredReport } from '../../../src/tools/explore/report.ts';
import { scenarioOf, scenariosOf } from '../../core/runner/scenario-of.ts';
import { sized } from '../../size.ts';
import { byDeviations, bySteps, explore, exploreWithWalks } from './explore.ts';

/** This server is correct if no request is retried. */
class Server extends Node<Reply, { model: Model }> {
  state: Json = this.options.model.initial;

  onRequest(client: NodeId, { session, sequence, operation }: Request) {
    const { state, ok, value } = this.apply(operation);
    this.state = state;
    if (!ok && operation.f === 'release') this.observe({ kind: 'mark', name: 'release-refused' });
    const result = ok ? ({ outcome: 'ok', value } as const) : ({ outcome: 'fail' } as const);
    this.send(this.recipient(client), { type: 'Reply', session, sequence, result });
  }

  apply(operation: Operation) {
    return this.options.model.apply(this.state, operation);
  }

  recipient(client: NodeId) {
    return client;
  }
}

class Forgets extends Server {
  override apply(operation: Operation) {
    return { ...super.apply(operation), state: this.state };
  }
}

class AnyoneReleases extends Server {
  override apply(operation: Operation) {
    const { owner } = this.state as { owner: Json };
    return super.apply(operation.f === 'release' ? { ...operation, value: owner ?? operation.value } : operation);
  }
}

class AnswersOtherClient extends Server {
  override recipient(client: NodeId) {
    return (client === 1 ? 2 : 1) as NodeId;
  }
}

class IgnoresReads extends Server {
  override onRequest(client: NodeId, request: Request) {
    if (request.operation.f !== 'read') super.onRequest(client, request);
  }
}

/** A server that changes the effect of some operations. */
const changing = (change: (operation: Operation, state: Json) => Partial<Effect<Json>>) =>
  class extends Server {
    override apply(operation: Operation) {
      return { ...super.apply(operation), ...change(operation, this.state) };
    }
  };

function scenarioWith(
  node: typeof Server,
  workload: string,
  { budgets = '', definition = {}, rest = '' } = {},
): Scenario {
  const protocol = defineProtocol({
    name: 'server',
    about: 'One server.',
    node,
    nodes: 1,
    receives: { Request: true },
    timers: {},
    workloads: [workload],
    marks: { 'release-refused': 'a release was refused' },
    ...definition,
  } as never);
  return scenarioOf(`explore: { crashes: 0, retries: 0, ${budgets} }\n${rest}`, protocol);
}

const violatedIn = (scenario: Scenario, question = byDeviations) => explore(scenario, question).found?.finding.property;

describe('a command of a search', () => {
  it.each([
    ['first', '[[{ write: 1 }], [{ read: x1 }]]'],
    ['second', '[[{ write: 1 }], [{ read: x1 }, { read: x1 }]]'],
  ])("can begin after another client's has ended, if it is its client's %s", (position, commands) => {
    const earlier = position === 'second' ? 'invoke read, ok read, ' : '';
    const definition = checking(({ history, violate }) => {
      const events = history.map(({ type, f }) => `${type} ${f}`).join(', ');
      if (events === `${earlier}invoke write, ok write, invoke read, ok read`) violate([], 'The order occurs.');
    });
    expect(violatedIn(scenarioWith(Server, 'register', { budgets: `commands: ${commands}`, definition }))).toBe('own');
  });

  it('ignores a reply that arrives before it is sent', () => {
    expect(violatedIn(scenarioWith(AnswersOtherClient, 'register'))).toBeUndefined();
  });
});

/** The fields of a protocol with a property that examines the history at the end. */
function checking(onEnd: (context: PropertyContext) => void, name = 'own') {
  const create = (context: PropertyContext) => ({ onEnd: () => onEnd(context) });
  return { properties: [{ name, about: 'Examines the history.', source: 'this test', create }] };
}

describe.each([
  ['a search', byDeviations],
  ['random walks', { ...byDeviations, walks: 300 }],
])('in %s,', (_, question) => {
  it.each([
    ['fail', (context: PropertyContext) => context.violate([], 'No client did anything.')],
    ['be inconclusive', (context: PropertyContext) => context.inconclusive('the history is empty')],
  ])('a property cannot %s for the empty history before the first command', (_, object) => {
    const definition = checking((context) => {
      if (context.history.length === 0) object(context);
    });
    expect(explore(scenarioWith(Server, 'counter', { definition }), question).verdict).toBe('pass');
  });

  it('the schedule of a lost write replays with its hash, also in a branch', () => {
    const scenario = scenarioWith(Forgets, 'register');
    const { schedule, played } = explore(scenario, question).found!;
    expect(schedule.invokesOnSend).toBe(true);
    for (const result of replaysOf(scenario, schedule))
      expect(result).toMatchObject({ verdict: 'fail', hash: played.result.hash });
  });

  it('a poll that overlaps a send does not fail a correct server', () => {
    expect(violatedIn(scenarioWith(Server, 'kafka'), question)).toBeUndefined();
  });

  it('a server that reuses an offset fails, and its schedule replays with its hash', () => {
    const budgets = 'commands: [[{ send: [x1, 1] }], [{ send: [x1, 2] }]]';
    const scenario = scenarioWith(Forgets, 'kafka', { budgets });
    const { schedule, played } = explore(scenario, question).found!;
    for (const result of replaysOf(scenario, schedule))
      expect(result).toMatchObject({ verdict: 'fail', hash: played.result.hash });
  });
});

/** Plays a stored schedule, and then a branch that leaves it after one step, but takes the same steps. */
function replaysOf(scenario: Scenario, schedule: Schedule) {
  const stored: Schedule = JSON.parse(JSON.stringify(schedule));
  const start = new HandsOnSession(scenario, scheduleUpTo(stored, { events: 1, atUs: 0 })).schedule;
  const branch = { ...start, steps: [...start.steps, ...stored.steps.slice(1)] };
  return [stored, branch].map((each) => playSchedule(scheduledScenario(scenario, each), each).result);
}

// A stored schedule must keep its hash.
it('a schedule without invokesOnSend keeps its hash, also in a branch', () => {
  const steps = ['c2', 'c1'].flatMap((client) => [
    { timeout: 'Ask', on: client, about: 0 },
    { deliver: 'Request', from: client, to: 'n1' },
    { deliver: 'Reply', from: 'n1', to: client },
  ]);
  for (const result of replaysOf(scenarioWith(Forgets, 'register'), { clocks: 'true', steps }))
    expect(result).toMatchObject({ violations: [], hash: 'd296f3df650e3b9b' });
});

describe('a property of the history', () => {
  const needing = (type: string, f: string) =>
    checking(({ history, inconclusive }) => {
      if (!history.some((event) => event.type === type && event.f === f)) inconclusive(`there is no ${f}`);
    });

  it('is not left undecided by a history in which a client has yet to begin', () => {
    expect(explore(scenarioWith(Server, 'register', { definition: needing('invoke', 'write') })).verdict).toBe('pass');
  });

  it('is left undecided if no history decides it', () => {
    const scenario = scenarioWith(Server, 'register', { definition: needing('ok', 'cas') });
    expect(explore(scenario, { ...bySteps, most: 3 }).coverage.unchecked).toEqual(['own: there is no cas']);
  });

  it('is left undecided if the only command after the steps gets no reply', () => {
    const scenario = scenarioWith(IgnoresReads, 'register', {
      budgets: 'commands: [[{ read: x1 }]]',
      definition: needing('ok', 'read'),
      rest: 'steps: [request c1 n1 write x1 1, flush]',
    });
    expect(explore(scenario).coverage.unchecked).toEqual(['own: there is no read']);
  });

  it('fails a store that forgets every transaction, and passes a correct one', () => {
    expect(violatedIn(scenarioWith(Forgets, 'txn'))).toBe('strict-serializable');
    expect(explore(scenarioWith(Server, 'txn')).verdict).toBe('pass');
  });

  it('is left undecided by transactions that never read, without advice to give a search more time', () => {
    const budgets = 'commands: [[{ txn: [[append, x1, 1]] }]]';
    expect(explore(scenarioWith(Server, 'txn', { budgets })).coverage.unchecked).toEqual([
      'strict-serializable: nothing was read, so nothing can be refuted in some runs',
    ]);
  });

  it('gives no pass if only a read of a bank succeeds', () => {
    const aborts = changing(({ f }, state) => (f === 'transfer' ? { ok: false, state } : {}));
    expect(explore(scenarioWith(aborts, 'bank')).coverage.unchecked).toEqual([
      'the client history: no update succeeded in any run',
    ]);
  });

  it.each([
    ['fails a server that forgets writes', Forgets, 'own'],
    ['passes a correct server', Server, undefined],
  ])('that compares times %s in the main search', (_, node, property) => {
    const definition = checking(({ history, violate }) => {
      const first = (type: string, f: string) => history.find((event) => event.type === type && event.f === f);
      const [written, asked, read] = [first('ok', 'write'), first('invoke', 'read'), first('ok', 'read')];
      if (written && asked && written.timeUs < asked.timeUs && read?.value === null) violate([], 'A stale read.');
    });
    const exploration = new Exploration(scenarioWith(node, 'register', { definition }), byDeviations);
    // A time budget can end the search before its cross-check, whose histories have the engine's times.
    for (const _ of exploration.run()) if (exploration.coverage.isComplete) break;
    expect(exploration.result().found?.finding.property).toBe(property);
  });
});

describe('nothing-lost', () => {
  const GAP = 'nothing-lost: a search has no final reads';
  const ADD_AND_READ = 'commands: [[{ add: 1 }, { read: null }]]';
  const WALKS = 2000;

  it.each(sized(['g-set'], ['g-set', 'broadcast', 'pn-counter']))(
    'does not fail a correct server of %s, and is named',
    (workload) => {
      const scenario = scenarioWith(Server, workload);
      for (const result of [explore(scenario), exploreWithWalks(scenario, WALKS)])
        expect(result).toMatchObject({ verdict: 'inconclusive', coverage: { unchecked: [GAP] } });
    },
  );

  it.each([
    ['pass', Server],
    ['fail', Forgets],
  ])("is checked if it is the user's own property: %s", (verdict, node) => {
    const definition = checking(({ history, violate }) => {
      const read = history.find(({ type, f }) => type === 'ok' && f === 'read');
      if (read?.value === null) violate([], 'The write is lost.');
    }, 'nothing-lost');
    const budgets = 'commands: [[{ write: 1 }, { read: x1 }]]';
    expect(explore(scenarioWith(node, 'register', { budgets, definition })).verdict).toBe(verdict);
  });

  describe('without commands', () => {
    const budgets = 'commands: []';
    const definition = checking(() => {});
    /** A search needs an event, and walks draw their own requests. */
    const ticking = (base: typeof Server) =>
      class extends base {
        override onStart() {
          this.setTimer('Tick', 1000);
        }
        onTickTimeout() {}
      };
    const idle = (node: typeof Server, fields = {}, rest = '') =>
      scenarioWith(ticking(node), 'g-set', { budgets, definition: { timers: { Tick: true }, ...fields }, rest });

    it('judges steps that end with a read', () => {
      const steps = 'steps: [request c1 n1 add 1, flush, request c1 n1 read, flush]';
      expect(explore(idle(Server, {}, steps)).verdict).toBe('pass');
      expect(violatedIn(idle(Forgets, {}, steps))).toBe('nothing-lost');
    });

    it('gives no pass as the only property', () => {
      expect(explore(idle(Forgets)).verdict).toBe('inconclusive');
    });

    it('is no gap beside another property', () => {
      expect(explore(idle(Server, definition)).verdict).toBe('pass');
    });

    it('is a gap only if a walk violates it', () => {
      expect(exploreWithWalks(idle(IgnoresReads, definition), WALKS).verdict).toBe('pass');
      expect(exploreWithWalks(idle(Forgets, definition), WALKS)).toMatchObject({
        verdict: 'inconclusive',
        coverage: { unchecked: [GAP] },
      });
    });
  });

  it('does not hide another violation from a walk', () => {
    const definition = checking(({ history, violate }) => {
      if (history.some(({ type, f }) => type === 'ok' && f === 'read')) violate([], 'A read has ended.');
    });
    const { found } = exploreWithWalks(scenarioWith(Forgets, 'g-set', { budgets: ADD_AND_READ, definition }), WALKS);
    expect(found?.finding).toMatchObject({ property: 'own', path: [] });
  });

  it('is checked in the run that reaches a goal, as it is in its replay', () => {
    class MarksReads extends Forgets {
      override apply(operation: Operation) {
        if (operation.f === 'read') this.observe({ kind: 'mark', name: 'read' });
        return super.apply(operation);
      }
    }
    const definition = { marks: { read: 'a read has arrived' } };
    const scenario = scenarioWith(MarksReads, 'g-set', { budgets: ADD_AND_READ, definition });
    const { schedule, played } = explore(scenario, { ...byDeviations, goal: 'read' }).found!;
    const { verdict, hash } = played.result;
    expect(verdict).not.toBe('pass');
    for (const result of replaysOf(scenario, schedule)) expect(result).toMatchObject({ verdict, hash });
  });

  it('is still violated by a stored schedule, which keeps its hash', () => {
    const operation = [
      { timeout: 'Ask', on: 'c1', about: 0 },
      { deliver: 'Request', from: 'c1', to: 'n1' },
      { deliver: 'Reply', from: 'n1', to: 'c1' },
    ];
    const schedule: Schedule = { clocks: 'true', steps: [...operation, ...operation], invokesOnSend: true };
    for (const result of replaysOf(scenarioWith(Forgets, 'g-set', { budgets: ADD_AND_READ }), schedule))
      expect(result).toMatchObject({ violations: [{ property: 'nothing-lost' }], hash: '6dbdab687e250fd2' });
  });
});

describe('the default commands of lock', () => {
  it.each([
    ['grants the lock twice', Forgets],
    ['lets anyone release it', AnyoneReleases],
  ])('expose a server that %s', (_, node) => {
    expect(violatedIn(scenarioWith(node, 'lock'))).toBe('linearizable');
  });

  it('pass a correct server, and make it refuse a release', () => {
    const scenario = scenarioWith(Server, 'lock');
    expect(explore(scenario).verdict).toBe('pass');
    expect(explore(scenario, { ...byDeviations, goal: 'release-refused' }).found).not.toBeNull();
  });
});

describe('the client that sends every operation in turn', () => {
  const searched = (scenario: Scenario) => exploreWithWalks(scenario, 0);
  const blindCas = changing(({ f, value }) => (f === 'cas' ? { ok: true, state: (value as Json[])[1]! } : {}));

  it.each([
    ['keeps the first write', changing(({ f }, state) => (f === 'write' && state !== null ? { state } : {}))],
    ['swaps without comparing', blindCas],
    [
      'stores the value of a failed cas',
      changing(({ f, value }) => (f === 'cas' ? { state: (value as Json[])[1]! } : {})),
    ],
    ['forgets a successful cas', changing(({ f }, state) => (f === 'cas' ? { state } : {}))],
  ])('exposes a register that %s, in a schedule that replays', (_, node) => {
    const scenario = scenarioWith(node, 'register');
    const { schedule, played } = searched(scenario).found!;
    for (const result of replaysOf(scenario, schedule))
      expect(result).toMatchObject({ violations: [{ property: 'linearizable' }], hash: played.result.hash });
  });

  it('gets its last response from a cluster that must first elect a leader', () => {
    const [raft] = scenariosOf('scenario: test\nprotocol: raft\nnodes: 3');
    expect(exploreWithWalks(raft!, 0, { ...bySteps, most: 1 }).coverage.inTurn?.commands).toHaveLength(8);
  });

  it('has its states counted if the search is stopped before the main search begins', () => {
    const { coverage, updates, verdict } = exploreWithWalks(scenarioWith(Server, 'register'), 0, byDeviations, 5);
    expect(coverage.inTurn).toBeUndefined();
    expect([verdict, coverage.covered]).toEqual(['inconclusive', -1]);
    expect(coverage.states).toBeGreaterThan(1);
    expect(updates.at(-1)!.coverage.states).toBeGreaterThan(1);
  });

  it('passes a correct register, and is named in the report', () => {
    const scenario = scenarioWith(Server, 'register');
    const result = { ...searched(scenario), question: byDeviations, scenario, endedBy: null, artifact: null };
    const report = exploredReport(result, plainPainter, 200);
    expect(result.verdict).toBe('pass');
    expect(report).toContain('8 commands of one client (write, read, cas) · all runs');
    expect(report).not.toContain('the operation');
  });

  it.each([
    ['the mix omits', { rest: 'clients: { mix: { read: 1, write: 1 } }' }],
    ["the user's commands omit", { budgets: 'commands: [[{ write: 1 }], [{ read: x1 }]]' }],
  ])('sends no operation that %s', (_, settings) => {
    expect(searched(scenarioWith(blindCas, 'register', settings)).verdict).toBe('pass');
  });
});

describe('the report of a search', () => {
  function reportOf(workload: string, budgets = ''): string {
    const scenario = scenarioWith(Server, workload, { budgets });
    return exploredReport({ ...explore(scenario), scenario, endedBy: null, artifact: null }, plainPainter, 200);
  }

  it('lists its commands, and the operations that they omit', () => {
    expect(reportOf('register')).toMatch(/commands +c1: read x1 · c2: write x1 = 2\n.*\nnever .* the operation cas/);
    expect(reportOf('counter')).not.toContain('the operation');
  });
});
