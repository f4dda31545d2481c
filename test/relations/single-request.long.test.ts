// A check that waits for later traffic misses a bug in a short scenario. Each planted bug of the main protocols must
// therefore be caught with at most one request, unless it needs a second one to do any harm. Paxos and the heartbeat
// detector have no clients, so `conformance/planted-bugs` already runs them without requests.
import { describe, expect, it } from 'vitest';
import type { BugDefinition } from '../../src/core/protocol/definition.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import type { RunResult } from '../../src/core/runner/scenario-result.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { galleryOf, load } from '../protocols/conformance/subjects.ts';

const SEEDS = 20;

interface Script {
  readonly steps: string;
  readonly options?: string;
  readonly nodes?: number;
  readonly rest?: string;
}

const TRANSFER = 'request c1 coordinator1 transfer participant1 participant2';
const DECISION_LOST = `${TRANSFER}, flush except Decision, drop`;
const VOTES_LOST = `${TRANSFER}, flush except Vote, drop`;

/** The bugs that are not listed here or in `NEEDS_MORE` run in their own scenario, with all but one request removed. */
const SCRIPTS: Readonly<Record<string, Script>> = {
  'decision-sent-before-forced': { steps: `${DECISION_LOST}, restart coordinator1` },
  'aborts-alone-after-yes': { steps: `${DECISION_LOST}, fire participant2 Decision` },
  'commits-alone-after-yes': { steps: `${VOTES_LOST}, fire participant2 Decision` },
  'commits-on-majority': {
    steps:
      'request c1 coordinator1 txn participant1 participant2 participant3, flush except Prepare, ' +
      'drop coordinator1 participant3 Prepare',
  },
  'presumes-abort-after-commit': { steps: `${DECISION_LOST}, restart coordinator1` },
  'does-not-resend': { steps: `${DECISION_LOST}, restart coordinator1` },
  'forgets-abandoned-decision': {
    options: 'decisionRetries: 0, cooperative: false',
    steps: `${TRANSFER}, flush except Decision, deliver coordinator1 participant1 Decision, drop, fire coordinator1 Decision`,
    // Without a restart, the correct coordinator leaves a participant in doubt.
    rest: 'faults: [{ at: 1500ms, restart: coordinator }]',
  },
  'yes-not-forced': { steps: TRANSFER },
  'aborts-redone': {
    options: 'presumed: nothing',
    steps: `${VOTES_LOST}, fire coordinator1 Vote, flush, restart participant1`,
  },
  'aborts-on-reordered-votes': { steps: `${TRANSFER}, flush except Vote, deliver participant2 coordinator1 Vote` },
  'acknowledges-early': { steps: 'wait 200ms, cut n1 n2, cut n1 n3, request c1 n1 write, wait 20ms, crash n1' },
  'promotes-unsynced': {
    options: 'backups: 1',
    steps: 'wait 200ms, request c1 n1 write, wait 50ms, crash n1, wait 40ms, crash n2, crash n3, restart n3',
  },
  'next-view-unacknowledged': {
    nodes: 2,
    steps:
      'flush, fire n1 Report, flush, fire n1 Report, deliver n1 view1 Ping, cut n1 view1, cut n1 n2, ' +
      'request c1 n1 write, wait 20ms, crash n1',
  },
  'priority-before-position': {
    options: 'mode: semi-synchronous',
    steps: 'wait 200ms, cut n1 n3, request c1 n1 write, wait 50ms, crash n1',
    rest: 'options: { n2: { priority: 50 } }',
  },
  'witness-grants-any-log': {
    steps: 'cut n1 n2, fire n1 Election, flush, crash n1',
    rest: 'options: { n3: { witness: true } }',
  },
  'stops-at-earlier-term': {
    steps: 'fire n1 Election, flush except AppendEntriesReply, crash n1',
    // A request in `steps` is never retried, so it cannot violate `progress`.
    rest: 'clients: { count: 1, think: 1h, retry: { attempts: 1000 } }',
  },
  'snapshot-overwrites-term': {
    options: 'snapshotEvery: 2',
    steps: 'crash n3, fire n1 Election, flush, request c1 n1 write, wait 1s, restart n1, restart n2, restart n3',
  },
};

/** The bugs that one request cannot expose. */
const NEEDS_MORE: Readonly<Record<string, string>> = {
  'reads-before-applied': 'a read can be stale only after a write',
  'local-reads': 'a read can be stale only after a write',
  'stale-snapshot-accepted': 'only a read can show that a write was rolled back',
  'deposed-primary-reads': 'a read can be stale only after a write',
  'locks-released-at-yes': 'a missing lock matters only to a second transaction',
  'locks-forgotten': 'a missing lock matters only to a second transaction',
  'recovery-skips-redo': 'only a read can show that a transfer was not redone',
  'transfer-not-atomic': 'one update must be transferred while another one arrives',
};

function scripted(
  protocol: string,
  bug: string | null,
  { steps, options = '', nodes = 3, rest = '' }: Script,
): Scenario {
  const text = `scenario: single
protocol: { use: ${protocol}, ${options} }
nodes: ${nodes}
steps: [${steps}]
run: { for: 2s, settle: 3s }
${rest}`;
  return load('single.yaml', text, bug)[0]!;
}

/** One client invokes one operation, at a random time before the settle phase. */
function withOneRequest(scenario: Scenario): Scenario {
  const { clients, run } = scenario;
  if (clients.count === 0) return scenario;
  const ratePerSecond = 1_000_000 / run.forUs;
  return { ...scenario, clients: { ...clients, count: 1, isOpen: false, ratePerSecond, untilUs: run.forUs } };
}

function resultOf(scenario: Scenario, seed: number): RunResult {
  const { result } = runSeed(scenario, seed, { withoutMetrics: true, stopAtViolation: true });
  const { ok, fail, info } = result.operations;
  expect(ok + fail + info).toBeLessThanOrEqual(1);
  return result;
}

function isCaught({ caughtBy }: BugDefinition, scenario: Scenario, seed: number): boolean {
  // The extra time retries operations, so a later violation may rest on further requests.
  const endUs = scenario.run.forUs + scenario.run.settleUs;
  return resultOf(scenario, seed).violations.some(({ property, atUs }) => property === caughtBy && atUs <= endUs);
}

describe.each(['raft', 'primary-backup', 'two-phase-commit'])('%s with a single request', (protocol) => {
  const bugs = protocols.find(({ name }) => name === protocol)!.bugs.filter(({ name }) => !(name in NEEDS_MORE));

  for (const bug of bugs) {
    const script = SCRIPTS[bug.name];
    it(`${bug.name} violates ${bug.caughtBy}`, () => {
      if (script !== undefined) {
        expect(resultOf(scripted(protocol, null, script), 1).violations).toEqual([]);
        expect(isCaught(bug, scripted(protocol, bug.name, script), 1)).toBe(true);
        return;
      }
      const scenarios = galleryOf(protocol, bug.name, bug.shownBy).map(withOneRequest);
      const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1);
      const isExposed = seeds.some((seed) => scenarios.some((scenario) => isCaught(bug, scenario, seed)));
      const remedy =
        'In this file, add steps that expose the bug to SCRIPTS, or say in NEEDS_MORE why one request cannot';
      expect(isExposed, remedy).toBe(true);
    });
  }
});
