import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { edited } from '../../../src/core/scenario/fixes/apply.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { scenarioOf } from '../../../src/tools/lessons/witness.ts';

const REGIONS = { east: ['n1', 'n2'], west: ['n3', 'n4'], north: ['n5'] };
const RAFT = `protocol: raft\nregions: ${JSON.stringify(REGIONS)}\nclients: 0`;
const COMMIT = 'protocol: { use: two-phase-commit, voteYes: 50% }\nclients: { count: 1, mix: { transfer: 1 } }';

const textOf = (system: string, fault: string) =>
  `scenario: a\n${system}\nrun: { for: 2s, settle: 500ms }\nexpect: { always: all }\nfaults:\n  - { ${fault} }`;
const problemsOf = (text: string) => loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).problems;
const traceOf = (system: string, fault: string, seed: number) =>
  runSeed(scenarioOf(textOf(system, fault)), seed, { record: true }).record!.trace;

describe('a trigger on a message', () => {
  it.each([
    ['send', 0],
    ['sent', 1],
  ])("with '%s' lets %i commit arrive from a sender that it crashes", (event, count) => {
    for (const seed of [1, 2, 3, 4]) {
      const trace = traceOf(
        COMMIT,
        `when: { ${event}: Decision, where: { outcome: commit } }, crash: sender, for: forever`,
        seed,
      );
      const commits = trace.filter(
        ({ kind, from, message }) =>
          kind === 'deliver' && from === 'coordinator1' && (message as { outcome?: string }).outcome === 'commit',
      );
      expect(commits).toHaveLength(count);
      expect(trace.some(({ kind }) => kind === 'crash')).toBe(true);
    }
  });

  it('cannot drop a message that has left', () => {
    expect(problemsOf(textOf(RAFT, 'when: { sent: RequestVote }, message: drop'))[0]!.expected).toContain('send');
  });
});

describe('regionOf', () => {
  it.each([1, 2, 3, 4])("isolates the leader's region as a whole in seed %i", (seed) => {
    const trace = traceOf(RAFT, 'at: 1s, isolate: { regionOf: leader }', seed);
    const leader = trace.findLast(({ role, timeUs }) => role === 'leader' && timeUs < 1e6)!.node!;
    const region = Object.values(REGIONS).find((nodes) => nodes.includes(leader))!;
    const { nodes, cut } = trace.find(({ kind }) => kind === 'fault')!;
    expect(nodes).toEqual(region);
    expect(cut).toHaveLength(2 * region.length * (5 - region.length));
  });

  it('needs regions', () => {
    expect(problemsOf(textOf('protocol: raft', 'at: 1s, crash: { regionOf: leader }'))[0]!.message).toContain(
      'no regions',
    );
  });
});

describe('an invalid fault', () => {
  function fixed(text: string): string {
    const edits = problemsOf(text).find((problem) => problem.edits !== undefined)?.edits;
    return edits === undefined ? text : fixed(edited(text, edits)!);
  }

  it.each([
    ['crash: n3, wipe: true', 'restore: n3, empty: true'],
    ['crash: n3, disk: lost', 'restore: n3, empty: true'],
    ['kill: n3, keepState: false', 'restore: n3, empty: true'],
    ['eraseDisk: n3', 'restore: n3, empty: true'],
    ['lose_data: leader', 'restore: leader, empty: true'],
    ['isolate: follower, direction: inbound', 'block: { from: all, to: { any: 1, of: follower } }'],
    ['dropOutgoing: leader', 'block: { from: leader, to: all }'],
    ['oneWayPartition: { from: n1, to: n2 }', 'block: { from: n1, to: n2 }'],
    ['slowLink: { from: n1, to: n2 }, by: 50ms', 'link: { from: n1, to: n2 }, delay: 50ms'],
    ['crash: region of leader', 'crash: { regionOf: leader }'],
    ['crash: leaderZone', 'crash: { regionOf: leader }'],
    ['crash: { region: leader }', 'crash: { regionOf: leader }'],
  ])('{ %s } becomes { %s }', (written, meant) => {
    expect(fixed(textOf(RAFT, `at: 1s, ${written}`))).toBe(textOf(RAFT, `at: 1s, ${meant}`));
  });

  it.each([
    'crash: n3, wipe: false',
    'slow: n2, latency: 200..600ms',
    'isolate: n3, oneWay: true',
    'restart: n3, wipe: true',
    'crash: n3, loseUnsyncedData: true',
  ])('{ %s } is left to the user', (written) => {
    const text = textOf(RAFT, `at: 1s, ${written}`);
    expect(fixed(text)).toBe(text);
  });

  it('that follows the first Commit becomes a trigger', () => {
    expect(fixed(textOf(COMMIT, 'after: { send: Commit }, crash: coordinator'))).toBe(
      textOf(COMMIT, 'when: { sent: Decision, where: { outcome: commit } }, crash: coordinator'),
    );
  });
});
