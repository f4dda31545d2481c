import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../../src/api/index.ts';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import { explorationVerdict } from '../../../src/core/verdicts/exploration.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { Exploration } from '../../../src/tools/explore/exploration.ts';
import { failureOf, sampleSchedules, WalkTally, withWalks } from '../../../src/tools/explore/sampling.ts';
import { Unexplorable } from '../../../src/tools/explore/unexplorable.ts';
import { scenarioOf, scenariosOf } from '../../core/runner/scenario-of.ts';
import { sized } from '../../size.ts';
import { bySteps, explore, exploreWithWalks } from './explore.ts';
import { randomWalk } from './random-walk.ts';

const WALKS = sized(2, 200);
const commands = 'explore: { commands: [[{ write: 1 }, { write: 2 }]] }';

it.each([
  `protocol: raft\nnodes: 3\n${commands}`,
  `protocol: raft\nnodes: 3\ndisk: { sync: 0 }\n${commands}`,
  `protocol: { use: raft, snapshotEvery: 1 }\nnodes: 3\n${commands}`,
  'protocol: { use: paxos, proposers: 2 }\nnodes: 3',
  'protocol: multi-paxos\nnodes: 3',
  'protocol: two-phase-commit\nnodes: 2',
  'protocol: three-phase-commit\nnodes: 2',
])('random walks end in the same states when the kernel replays them: %s', (text) => {
  const scenario = scenariosOf(`scenario: walk\n${text}`)[0]!;
  for (let seed = 1; seed <= WALKS; seed += 1) {
    const { steps, explored, played } = randomWalk(scenario, seed, 60);
    expect(steps).toBe(60);
    expect(played).toEqual(explored);
  }
});

it('reports violations that do not replay, and is inconclusive if they end the walks early', () => {
  const [correct, broken] = ['', 'bug: vote-not-persisted'].map(
    (bug) => scenariosOf(`scenario: walk\nprotocol: raft\nnodes: 3\n${bug}`)[0]!,
  );
  const exploration = new Exploration(correct!, { by: 'steps', most: 1, goal: null });
  Array.from(exploration.run());
  const searched = exploration.result();
  const after = (steps: number) => {
    const tally = new WalkTally();
    Array.from(sampleSchedules(broken!, { walk: 'reorder', seed: '', steps }, () => false, tally));
    const coverage = withWalks(searched.coverage, tally);
    return { ...coverage, verdict: explorationVerdict({ ...searched, coverage }) };
  };
  expect(after(300)).toMatchObject({
    verdict: 'pass',
    warnings: [expect.stringContaining('a replay did not reproduce')],
  });
  const stopped = after(1_000_000);
  expect(stopped).toMatchObject({
    verdict: 'inconclusive',
    unchecked: [expect.stringContaining('after 20 violations')],
  });
  expect(stopped.walked).toBeLessThan(100_000);
});

describe('--walks', () => {
  const STEPS = sized(600, 50_000);
  /** Every built-in protocol that sends a timestamp does so within this bound. */
  const SHALLOW = { ...bySteps, most: 2 };
  /** A late message breaks three-phase commit, and the search finds that too. */
  const UNSAFE = ['three-phase-commit'];

  function isRefused(search: () => unknown): boolean {
    try {
      search();
      return false;
    } catch (error) {
      if (error instanceof Unexplorable) return true;
      throw error;
    }
  }

  const SLOPPY = '{ use: quorum-replication, sloppy: true }\nnodes: 5\nclients: { workload: register }';
  const scenarioFor = (protocol: string) => scenariosOf(`scenario: walk\nprotocol: ${protocol}`)[0]!;

  // The searches of these two take the longest, and resemble that of Raft.
  const LEFT_OUT = sized(['multi-paxos', 'zab'], []);

  it.each([...protocols.map(({ name }) => name).filter((name) => !LEFT_OUT.includes(name)), SLOPPY])(
    'blames no correct node, and then refuses what the search does: %s',
    (protocol) => {
      const scenario = scenarioFor(protocol);
      // A walk that finds a violation returns it, so a refusal shows that the walks found none.
      if (isRefused(() => explore(scenario, SHALLOW))) {
        expect(() => exploreWithWalks(scenario, STEPS, SHALLOW)).toThrow('cannot be explored');
        return;
      }
      const property = exploreWithWalks(scenario, STEPS, SHALLOW).found?.finding.property;
      expect(UNSAFE.includes(protocol) ? [undefined, 'none-uncertain'] : [undefined]).toContain(property);
    },
  );

  it('finds a planted bug of primary-backup, which the search refuses for its timestamps', () => {
    const scenario = scenarioFor('primary-backup\nnodes: { replica: 3, view-service: 1 }\nbug: promotes-unsynced');
    expect(() => explore(scenario, SHALLOW)).toThrow('sends a timestamp');
    expect(exploreWithWalks(scenario, 20_000, SHALLOW).found?.finding.property).toBe('promote-only-current');
  });

  it('keeps a confirmed violation if the job is stopped while it shortens the schedule', () => {
    const scenario = scenarioFor('primary-backup\nbug: promotes-unsynced');
    const stoppedAfter = (turns: number) => exploreWithWalks(scenario, 2000, SHALLOW, turns);
    // Each kind of walk begins with a turn, and the second kind finds the bug. Further turns shorten its schedule.
    expect(stoppedAfter(2)).toMatchObject({ stop: 'aborted', verdict: 'inconclusive', found: null });
    const { stop, verdict, found } = stoppedAfter(3);
    expect([stop, verdict, found?.finding.property]).toEqual(['aborted', 'fail', 'promote-only-current']);
    expect(failureOf(scenario, found!.schedule)?.result.violations[0]?.property).toBe('promote-only-current');
  });

  it('shortens the schedule of a violation if the job is not stopped', () => {
    const scenario = scenarioFor('raft\nnodes: 3\nbug: vote-not-persisted');
    const stepsAfter = (turns: number) =>
      exploreWithWalks(scenario, 20_000, SHALLOW, turns).found!.schedule.steps.length;
    expect(stepsAfter(Infinity)).toBeLessThan(stepsAfter(2));
  });

  it('names a property that measures time as not checked, although a run checks it', () => {
    const { verdict, coverage } = exploreWithWalks(scenarioFor(SLOPPY), STEPS, { ...bySteps, most: 1 });
    expect(verdict).toBe('pass');
    expect(coverage.account).toContainEqual(
      expect.objectContaining({ name: 'hinted-handoff-retry', cause: 'no-time' }),
    );
    expect(scenarioFor(SLOPPY).expect.always.map(({ property }) => property)).toContain('hinted-handoff-retry');
  });

  it('is inconclusive if the scenario lists a property that measures time', () => {
    const walked = (always: string) =>
      exploreWithWalks(scenarioFor(`${SLOPPY}\nexpect: { always: [${always}] }`), 200, { ...bySteps, most: 1 });
    expect(walked('hinted-handoff-retry')).toMatchObject({
      verdict: 'inconclusive',
      coverage: { unchecked: [expect.stringContaining('expect.always (hinted-handoff-retry)')] },
    });
    expect(walked('all').verdict).toBe('pass');
  });

  it('sends no request to a server that does not handle requests', () => {
    class Echo extends Node<Reply> {
      onRequest(client: NodeId, { session, sequence, operation: { value } }: Request) {
        this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value } });
      }
    }
    const protocol = defineProtocol({
      name: 'watched',
      about: 'A server and an idle monitor.',
      nodes: 1,
      countedRole: 'server',
      roles: { server: 1, monitor: 1 },
      node: { server: Echo, monitor: class extends Node {} },
      receives: { Request: true },
      timers: {},
      workloads: ['echo'],
    } as never);
    expect(exploreWithWalks(scenarioOf('', protocol), 2000, SHALLOW).found).toBeNull();
  });
});
