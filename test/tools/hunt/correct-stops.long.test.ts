// A correct system may stop by design or recover late, and a hunt must fail neither.
import { assert, describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId, type Reply, type Request } from '../../../src/api/index.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import type { Document } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { endsScenario, runGenerated, versionOf } from '../../../src/tools/hunt/generate/hunt-job.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { library, written } from '../../api/built.ts';
import { sharedWorker } from '../../api/shared-worker.ts';

const pool = sharedWorker();

describe('options that need every replica', () => {
  const profileOf = (fixed: Document) =>
    withoutPause(probe(new BaseScenario({ scenario: 'test', ...fixed }, 'test.yaml', defaultRegistry())));

  it.each([
    [{ use: 'primary-backup', minInSync: 3 }, 3, []],
    [{ use: 'primary-backup', minInSync: 3 }, 4, ['minority-down']],
    [{ use: 'primary-backup', minInSync: 2 }, 2, []],
    [{ use: 'primary-backup', minInSync: 2 }, 3, ['minority-down']],
    [{ use: 'primary-backup', minInSync: 2, witnesses: 1 }, 3, []],
    [{ use: 'primary-backup', backups: 0 }, 3, []],
  ])('%j on %i nodes must survive %j', (protocol, nodes, faults) => {
    const { progressDespite, missing } = profileOf({ protocol, nodes });
    expect([progressDespite, missing]).toEqual([faults, undefined]);
  });

  it.each([
    { use: 'quorum-replication', write: 3, read: 1 },
    { use: 'hash-ring', replicas: 1 },
  ])('hold for $use even if the probe crashes no server that has the key', (protocol) => {
    expect(profileOf({ protocol, nodes: 12, clients: { keys: 1 } }).progressDespite).toEqual([]);
  });

  it('pass a hunt, which draws no witness that would leave too few replicas', async () => {
    const file = written({
      'all.yaml': 'scenario: h-insync3\nprotocol: { use: primary-backup, minInSync: 3 }\nnodes: 3',
    });
    expect(await library.hunt(file, { seeds: 8, pool })).toMatchObject({ verdict: 'pass', seeds: { passed: 8 } });
  });
});

describe('a server that ignores its clients for some time', () => {
  const SILENT_FROM_US = 500_000;
  const LATE_US = 30_000_000;
  const MOST_SEEDS = 400;

  /** Runs the first seed of a kind of scenario that checks `progress`. */
  function outcomeOf(kind: string, untilUs: number, within?: string, settle?: string) {
    class Server extends Node<Reply> {
      onRequest(client: NodeId, { session, sequence }: Request) {
        if (this.now() < SILENT_FROM_US || this.now() >= untilUs)
          this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: null } });
      }
    }
    const protocol = defineProtocol<Request, never>({
      name: 'silent',
      about: 'Ignores requests for some time.',
      nodes: 1,
      node: Server,
      receives: { Request: true },
      timers: {},
      workloads: ['register'],
      liveness: ['progress'],
    });
    const fixed = {
      scenario: 'test',
      protocol: { use: 'silent' },
      ...(settle && { run: { settle } }),
      expect: { always: [], ...(within && { eventually: [{ progress: true, within, after: 'settle' }] }) },
    };
    const base = new BaseScenario(fixed, 'test.yaml', registryWith([protocol]));
    const generator = new ScenarioGenerator(base, { name: 'test', profile: DEFAULT_PROFILE });
    const seed = Array.from({ length: MOST_SEEDS }, (_, index) => index + 1).find((each) => {
      const generated = generator.of(each);
      return generated.kind === kind && generated.scenario.expect.eventually.some(isTimedProgress);
    });
    assert.isDefined(seed);
    const { result } = withoutPause(runGenerated(generator.of(seed), seed, { strict: false }));
    return { result, scenario: versionOf(generator.of(seed), result.version).scenario };
  }

  function isTimedProgress({ property, withinUs }: { readonly property: string; readonly withinUs: number }): boolean {
    return property === 'progress' && Number.isFinite(withinUs);
  }

  describe.each(['recovery', 'one-off'])('in a scenario of the kind %s', (kind) => {
    it('is inconclusive if it recovers late, and the next seed still runs', () => {
      const { result } = outcomeOf(kind, LATE_US);
      expect(result).toMatchObject({ verdict: 'inconclusive', inconclusive: [{ kind: 'slow-recovery' }] });
      expect(endsScenario(result)).toBe(false);
    });

    it("is told to remove 'run.settle' only if the user has written it", () => {
      const remedyWith = (settle?: string) => outcomeOf(kind, LATE_US, undefined, settle).result.inconclusive[0]!.why;
      expect(remedyWith()).toContain("list this in 'expect.eventually': ");
      expect(remedyWith('10s')).toContain("remove 'run.settle'");
    });

    it.each([
      ['1s', 'fail'],
      ['45s', 'pass'],
      ['forever', 'pass'],
    ])("gets the verdict of the user's limit %s: %s", (within, verdict) => {
      expect(outcomeOf(kind, LATE_US, within).result.verdict).toBe(verdict);
    });

    it('fails if it never recovers, in a scenario that states no limit', () => {
      const { result, scenario } = outcomeOf(kind, Number.POSITIVE_INFINITY);
      expect(result.violations).toMatchObject([{ property: 'progress' }]);
      expect(scenario.expect.eventually.filter(({ hasWrittenLimit }) => hasWrittenLimit)).toEqual([]);
    });
  });
});
