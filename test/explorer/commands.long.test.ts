import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../src/api/index.js';
import type { PropertyContext } from '../../src/checkers/property.js';
import { scheduledScenario } from '../../src/features/explore/explored-scenario.js';
import { scheduleUpTo } from '../../src/features/explore/interactive/branch.js';
import { HandsOnSession } from '../../src/features/explore/interactive/hands-on.js';
import { playSchedule } from '../../src/features/explore/replay/play.js';
import { exploredReport } from '../../src/features/explore/report.js';
import type { Operation, Reply, Request } from '../../src/models/client.js';
import type { Json, Model } from '../../src/models/model.js';
import { plainPainter } from '../../src/report/index.js';
import type { Schedule } from '../../src/runner/steps/schedule.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { scenarioOf } from '../runner/scenario-of.js';
import { byDeviations, explore } from './explore.js';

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

function scenarioWith(node: typeof Server, workload: string, { budgets = '', definition = {} } = {}): Scenario {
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
  return scenarioOf(`explore: { crashes: 0, retries: 0, ${budgets} }`, protocol);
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
function checking(onEnd: (context: PropertyContext) => void) {
  const create = (context: PropertyContext) => ({ onEnd: () => onEnd(context) });
  return { properties: [{ name: 'own', about: 'Examines the history.', source: 'this test', create }] };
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
    expect(schedule.invokesOnSend).toBeUndefined();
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
it.each([
  ['register', 'd296f3df650e3b9b'],
  ['lock', 'ba85e8374dd8e262'],
])('a schedule of %s without invokesOnSend keeps its hash, also in a branch', (workload, hash) => {
  const steps = ['c2', 'c1'].flatMap((client) => [
    { timeout: 'Ask', on: client, about: 0 },
    { deliver: 'Request', from: client, to: 'n1' },
    { deliver: 'Reply', from: 'n1', to: client },
  ]);
  for (const result of replaysOf(scenarioWith(Forgets, workload), { clocks: 'true', steps }))
    expect(result).toMatchObject({ violations: [], hash });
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

describe('the report of a search', () => {
  function reportOf(workload: string, budgets = ''): string {
    const scenario = scenarioWith(Server, workload, { budgets });
    return exploredReport({ ...explore(scenario), scenario, endedBy: null, artifact: null }, plainPainter, 200);
  }

  it('lists its commands, and the operations that they omit', () => {
    expect(reportOf('register')).toMatch(/commands +c1: read x1 · c2: write x1 = 2\n.*\nnever .* the operation cas/);
    expect(reportOf('counter')).not.toContain('the operation');
  });

  it('notes a single command, unless the user chose it', () => {
    const note = 'A single command cannot conflict with another.';
    expect(reportOf('echo')).toContain(note);
    expect(reportOf('counter')).not.toContain(note);
    expect(reportOf('counter', 'commands: [[{ read: null }]]')).not.toContain(note);
  });
});
