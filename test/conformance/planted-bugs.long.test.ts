import { describe, expect, it } from 'vitest';
import type { BugDefinition, ProtocolDefinition } from '../../src/protocols/kit/definition.js';
import { protocols } from '../../src/protocols/registry.js';
import type { RunViolation } from '../../src/runner/result.js';
import { runSeed } from '../../src/runner/run.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { sized } from '../size.js';
import { galleryOf } from './subjects.js';

const SEEDS = 20;

interface Start {
  readonly scenario?: string;
  readonly seed: number;
}

/** Where the longest searches end. The small size looks there first, and searches everywhere only if it finds nothing. */
const knownCatches: Readonly<Record<string, Start>> = {
  'raft reads-before-applied': { seed: 7 },
  'multi-paxos promise-forgotten': { scenario: 'highest-ballot-wins', seed: 1 },
  'multi-paxos first-reported-value': { scenario: 'highest-ballot-wins', seed: 3 },
  'multi-paxos ballot-without-node': { scenario: 'rival-candidates', seed: 1 },
  'multi-paxos keeps-phase-two-rights': { scenario: 'isolated-leader', seed: 1 },
  'zab epoch-before-history': { seed: 6 },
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
        expect(firstCatch(protocol, bug)).toBe(bug.caughtBy);
      });
    }
  });
}

/**
 * Returns the first property violated in the first seed that exposes the bug, using its own scenario or the bundled
 * ones. Liveness violations count only for liveness bugs, because they can have many causes. Expected violations are
 * ignored.
 */
function firstCatch(protocol: ProtocolDefinition, bug: BugDefinition): string | null {
  const known = sized(knownCatches[`${protocol.name} ${bug.name}`], undefined);
  return (known && search(protocol, bug, known)) ?? search(protocol, bug, { seed: 1 });
}

function search(protocol: ProtocolDefinition, bug: BugDefinition, start: Start): string | null {
  const scenarios = galleryOf(protocol.name, bug.name, start.scenario ?? bug.shownBy);
  for (let seed = start.seed; seed <= SEEDS; seed += 1) {
    for (const scenario of scenarios) {
      const caught = catchIn(scenario, seed, bug);
      if (caught !== undefined) return caught.property;
    }
  }
  return null;
}

/** A run stops at its first violation. It is repeated to its end only if that violation does not count. */
function catchIn(scenario: Scenario, seed: number, bug: BugDefinition): RunViolation | undefined {
  const violationsOf = (stopAtViolation: boolean) =>
    runSeed(scenario, seed, { withoutMetrics: true, stopAtViolation }).result.violations;
  const counts = ({ expected, kind, property }: RunViolation) =>
    !expected && (kind === 'safety' || property === bug.caughtBy);
  const early = violationsOf(true);
  return early.length === 0 ? undefined : (early.find(counts) ?? violationsOf(false).find(counts));
}
