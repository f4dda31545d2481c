import { expect, it } from 'vitest';
import type { Reply, Request } from '../../../../src/core/models/client.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { HuntTally } from '../../../../src/tools/hunt/generate/tally.ts';
import { scenarioOf, scenariosOf } from '../scenario-of.ts';
import { shardsWith } from './shards.ts';

const FIELDS = 'clients: { count: 1 }\nrun: { for: 1s, settle: 1s, seed: 1 }\nexpect: { eventually: [] }';
const DEAD = `${FIELDS}\nfaults: [{ at: 0s, crash: all, for: forever }]`;

// A regression asks only whether it still fails.
it.each([
  ['dead', 'inconclusive'],
  ['dead-shrunk', 'pass'],
])('a cluster that serves nobody in the scenario %s has the verdict %s', (name, verdict) => {
  const scenario = scenariosOf(`scenario: ${name}\nprotocol: raft\n${DEAD}`)[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(runSeed(scenario, 1).result);
  expect(sweep.finish().verdict).toBe(verdict);
});

it('a hunt needs most of its seeds to serve', () => {
  const scenario = scenarioOf(FIELDS);
  const live = runSeed(scenario, 1).result;
  const dead = runSeed(scenarioOf(DEAD), 1).result;
  const slow = { ...live, operations: { ok: 4, fail: 0, info: 111 } };
  const severitiesOf = (...runs: (typeof live)[]) => {
    const tally = new HuntTally(scenario);
    for (const run of runs) tally.add(run);
    return tally.diagnostics.map(({ severity }) => severity).filter((severity) => severity !== 'note');
  };
  expect(severitiesOf(live, dead)).toEqual([]);
  expect(severitiesOf(live, dead, dead)).toEqual(['inconclusive']);
  expect(severitiesOf(live, slow, dead)).toEqual(['warning']);
});

it('a scenario without deadlines or safety properties fails a system that stops by itself', () => {
  class Exhausted extends Node<Reply> {
    onRequest(client: NodeId, { session, sequence }: Request): void {
      if (this.now() > 500_000) return;
      this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: null } });
    }
  }
  const fields = FIELDS.replace('eventually: []', 'always: [], eventually: [{ progress: true, within: forever }]');
  const scenario = scenarioOf(fields, shardsWith({ node: Exhausted }));
  expect(runSeed(scenario, 1).result.violations).toMatchObject([{ property: 'progress', extent: 'everything' }]);
});
