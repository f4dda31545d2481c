import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { sized } from '../../size.ts';
import { catchIn, firstCatch, NOT_CAUGHT, type Start } from './first-catch.ts';
import { load } from './subjects.ts';

/** Where the longest searches end. The small size looks there first, and searches everywhere only if it finds nothing. */
const knownCatches: Readonly<Record<string, Start>> = {
  'raft reads-before-applied': { seed: 7 },
  'multi-paxos promise-forgotten': { scenario: 'highest-ballot-wins', seed: 1 },
  'multi-paxos first-reported-value': { scenario: 'highest-ballot-wins', seed: 3 },
  'multi-paxos ballot-without-node': { scenario: 'rival-candidates', seed: 1 },
  'multi-paxos keeps-phase-two-rights': { scenario: 'isolated-leader', seed: 1 },
  'zab epoch-before-history': { seed: 4 },
  'two-phase-commit decision-sent-before-forced': { scenario: 'coordinator-crash-after-first-commit', seed: 1 },
  'two-phase-commit aborts-alone-after-yes': { scenario: 'cooperative-termination', seed: 1 },
  'two-phase-commit commits-alone-after-yes': { scenario: 'coordinator-crash-before-prepare', seed: 1 },
  'two-phase-commit presumes-abort-after-commit': { scenario: 'coordinator-crash-after-first-commit', seed: 1 },
  'two-phase-commit locks-forgotten': { scenario: 'locked-after-restart', seed: 2 },
  'two-phase-commit aborts-redone': { scenario: 'locked-after-restart', seed: 1 },
  'two-phase-commit recovery-skips-redo': { scenario: 'optimisations', seed: 1 },
  'three-phase-commit termination-skips-phase-1': { scenario: 'coordinator-crash-pre-committed', seed: 1 },
  'three-phase-commit locks-forgotten': { scenario: 'total-failure', seed: 2 },
  'primary-backup acknowledges-early': { scenario: 'broken-line', seed: 1 },
  'primary-backup next-view-unacknowledged': { scenario: 'unacknowledged-view', seed: 1 },
  'primary-backup deposed-primary-reads': { scenario: 'deposed-in-silence', seed: 1 },
  'chain-replication sure-for-ever': { seed: 4 },
  'multi-primary adds-counts': { scenario: 'lossy-network-with-restarts', seed: 1 },
  'hash-ring asks-the-unfinished': { seed: 6 },
  'pbft one-witness': { seed: 2 },
  'checkpointing each-to-its-own': { seed: 3 },
};

for (const protocol of protocols) {
  describe(protocol.name, () => {
    for (const bug of protocol.bugs) {
      it(`${bug.name} is first caught by its declared property`, () => {
        const known = sized(knownCatches[`${protocol.name} ${bug.name}`], undefined);
        const caught = (known && firstCatch(protocol.name, bug, known)) ?? firstCatch(protocol.name, bug);
        expect(caught?.violation.property, NOT_CAUGHT).toBe(bug.caughtBy);
      });
    }
  });
}

it.each([
  ['counts if only the bug causes it', '100ms', true],
  ['does not count if the correct protocol has it too', '1us', false],
])('an expected violation %s', (_, shift, counts) => {
  const text = `scenario: expected
protocol: { use: heartbeat, shift: ${shift} }
network: { latency: 80ms }
expect: { violated: [eventual-strong-accuracy] }`;
  const scenario = load('expected.yaml', text, 'timeout-too-short')[0]!;
  expect(runSeed(scenario, 1).result.violations).toMatchObject([{ expected: true }]);
  expect(catchIn(scenario, 1, scenario.bug!) !== undefined).toBe(counts);
});
