import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { CommandError } from '../../../src/core/scenario/text/step-syntax.ts';
import { takenOverScenario } from '../../../src/tools/explore/explored-scenario.ts';
import { HandsOnSession, takeoverAt } from '../../../src/tools/explore/interactive/hands-on.ts';
import { playSchedule, ScheduleMismatch } from '../../../src/tools/explore/replay/play.ts';
import { recorded, scenariosOf } from '../../core/runner/scenario-of.ts';
import { commandsAt } from './by-hand.ts';
import { FIGURE_8, FIGURE_8_COMMANDS } from './figure-8.ts';

function scenarioOf(protocol: string, rest = 'clients: { count: 2, rate: 50/s }'): Scenario {
  const common = 'nodes: 3\nnetwork: { latency: 1..9ms }\nrun: { for: 1s, settle: 500ms }';
  return scenariosOf(`scenario: test\nprotocol: ${protocol}\n${common}\n${rest}`)[0]!;
}

function sessionOf(scenario: Scenario, events: number, commands: readonly string[] = []): HandsOnSession {
  const session = new HandsOnSession(scenario, { seed: 1, strict: false, events, atUs: 0 });
  session.player.start();
  for (const command of commands) session.execute(command);
  return session;
}

function finished({ player }: HandsOnSession) {
  player.finish();
  return player.played();
}

const traceOf = ({ player }: HandsOnSession) => player.run.record()!.trace;

describe('a hands-on session', () => {
  it('continues exactly like the ordinary run if events are taken in their usual order', () => {
    const scenario = scenarioOf('raft');
    const { trace } = recorded(scenario);
    for (const rows of [0, 40, 333]) {
      const takeover = takeoverAt(scenario, { seed: 1, strict: false, atUs: 0 }, rows);
      const session = sessionOf(scenario, takeover.events, ['disks manual']);
      expect(traceOf(session).length).toBeGreaterThanOrEqual(rows);
      for (const command of ['next', 'next', 'wait 300ms']) session.execute(command);
      expect(traceOf(session).length).toBeGreaterThan(rows + 50);
      expect(traceOf(session)).toEqual(trace.slice(0, traceOf(session).length));
    }
  });

  it.each([['raft'], ['paxos', ''], ['two-phase-commit'], ['primary-backup'], ['heartbeat', ''], ['zab']])(
    'replays any commands with the same hash, and finds no violation in a correct %s',
    async (protocol, rest?) => {
      const scenario = scenarioOf(protocol, rest);
      const choices = fc.array(fc.nat(), { minLength: 25, maxLength: 25 });
      const property = fc.property(fc.nat(300), choices, (events, picks) => {
        const session = sessionOf(scenario, events);
        for (const pick of picks) {
          const commands = commandsAt(session.position());
          session.execute(commands[pick % commands.length]!);
        }
        const { result } = finished(session);
        expect(result.violations).toEqual([]);
        const stored = JSON.parse(JSON.stringify(session.schedule));
        expect(playSchedule(takenOverScenario(scenario), stored).result).toEqual(result);
      });
      await fc.assert(property, { seed: 1, numRuns: 6 });
    },
  );

  it("reaches Raft's Figure 8, which loses a committed entry only with the planted bug", () => {
    const [correct, buggy] = ['', 'bug: commits-earlier-terms'].map((bug) => scenariosOf(FIGURE_8 + bug)[0]!);
    const session = sessionOf(buggy!, 0, FIGURE_8_COMMANDS);
    expect(finished(session).result.violations.map(({ property }) => property)).toContain('state-machine-safety');
    const { result, record } = playSchedule(takenOverScenario(correct!), session.schedule);
    expect(result.verdict).toBe('pass');
    expect(record!.trace).toContainEqual(expect.objectContaining({ kind: 'truncate', node: 'n3', length: 1 }));
  });

  it("keeps the scenario's active faults until they are ended, and starts no others", () => {
    const faults = `faults:
  - { at: 0, crash: n1, for: 50ms }
  - { at: 0, isolate: n2, for: 50ms }
  - { at: 100ms, crash: n3 }
  - { when: { observe: leader }, crash: leader }`;
    const session = sessionOf(scenarioOf('raft', faults), 2, ['wait 1s']);
    const down = () => session.position().nodes.flatMap(({ name, isDown }) => (isDown ? [name] : []));
    expect(down()).toEqual(['n1']);
    expect(session.position().faults).toMatchObject([{ verb: 'isolate', nodes: ['n2'] }]);
    for (const command of ['restart n1', 'heal n2 n3', 'wait 1s']) session.execute(command);
    expect(down()).toEqual([]);
    expect(session.position().faults).toEqual([]);
    expect(session.position().nodes.filter(({ status }) => status?.role === 'leader')).toHaveLength(1);
  });

  it('drops, duplicates and blocks the chosen message', () => {
    const session = sessionOf(scenariosOf(FIGURE_8)[0]!, 0, [
      ...['fire n1 Election', 'drop n1 n2 RequestVote', 'duplicate n1 n3 RequestVote', 'deliver n1 n3 RequestVote'],
      ...['cut n1 n4', 'deliver n1 n4 RequestVote'],
    ]);
    const arrivals = traceOf(session).filter(({ kind }) => kind === 'deliver' || kind === 'drop');
    expect(arrivals.map(({ to, reason }) => `${to} ${reason ?? 'ok'}`)).toEqual([
      'n2 loss',
      'n3 ok',
      'n3 ok',
      'n4 blocked',
    ]);
    const inFlight = session.position().messages.map(({ id }) => id);
    expect(inFlight).toEqual(['n1 n5 RequestVote', 'n3 n1 RequestVoteReply', 'n3 n1 RequestVoteReply 2']);
  });

  it('does not treat a mark under `expect.never` as a safety property', () => {
    const scenario = scenarioOf('{ use: raft, preVote: false }', 'expect: { never: [split-vote] }');
    const { result } = finished(sessionOf(scenario, 0, ['fire n1 Election', 'fire n1 Election']));
    expect(result).toMatchObject({ verdict: 'pass', marks: expect.arrayContaining(['split-vote']) });
  });

  it('lets time pass even if no event is due', () => {
    const session = sessionOf(scenarioOf('{ use: raft, electionTimeout: 250ms }', 'clients: 0'), 0, ['wait 200ms']);
    expect(session.position()).toMatchObject({ nowUs: 200_000, inFlight: 0 });
    session.execute('wait 50ms');
    expect(session.position().inFlight).toBeGreaterThan(0);
  });

  it('loses the writes of a node that crashes before a manual sync', () => {
    const termAfter = (...commands: string[]) => {
      const all = ['disks manual', 'fire n1 Election', ...commands, 'restart n1'];
      return sessionOf(scenariosOf(FIGURE_8)[0]!, 0, all).position().nodes[0]!.status!.term;
    };
    expect([termAfter(), termAfter('sync n1')]).toEqual([0, 1]);
  });

  it('checks the client history, and fails even if the scenario expects the violation', () => {
    const rest =
      'bug: deposed-primary-reads\nclients: { count: 2, keys: 1, rate: 0.01/s }\nexpect: { violated: [linearizable] }';
    const commands = [
      'wait 200ms',
      'cut n1',
      'wait 400ms',
      'request c1 n2 write',
      'flush',
      'request c2 n1 read',
      'flush',
    ];
    const { result } = finished(sessionOf(scenarioOf('primary-backup', rest), 0, commands));
    expect(result).toMatchObject({ verdict: 'fail', violations: [{ property: 'linearizable' }] });
  });

  it.each([
    ['explode n1', "Unknown command 'explode'"],
    ['constructor', "Unknown command 'constructor'"],
    ['crash', 'Expected: crash NODE'],
    ['crash n9', "Unknown node 'n9'. Expected one of: n1, n2, n3, c1, c2."],
    ['crash c1', 'c1 is not a server.'],
    ['deliver n1 n2 Gossip', "Unknown message 'Gossip'"],
    ['deliver n1 n2 RequestVote', 'No such message is in flight. Messages from n1 to n2: none.'],
    ['fire n1 Lunch', "Unknown timer 'Lunch'"],
    ['fire n1 Heartbeat', 'Possible: fire n1 Election.'],
    ['request c1 n1 explode', "Unknown operation 'explode'"],
    ['wait long', "Invalid duration 'long'"],
    ['heal', 'There is no such cut to heal.'],
  ])('refuses `%s` and takes no step', (command, message) => {
    const session = sessionOf(scenarioOf('raft'), 0);
    expect(() => session.execute(command)).toThrow(CommandError);
    expect(() => session.execute(command)).toThrow(message);
    expect(session.schedule.steps).toEqual([]);
  });

  it('refuses a stored step that is not possible', () => {
    const scenario = scenarioOf('raft');
    const { schedule } = sessionOf(scenario, 0);
    for (const step of [
      { deliver: 'Gossip', from: 'n1', to: 'n2' },
      { end: 3 },
      { request: 'read', by: 'n1', to: 'n2' },
    ]) {
      expect(() => playSchedule(takenOverScenario(scenario), { ...schedule, steps: [step] })).toThrow(ScheduleMismatch);
    }
  });
});
