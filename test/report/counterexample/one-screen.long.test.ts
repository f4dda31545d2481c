import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { instant } from '../../../src/core/base/text/quantities.ts';
import { protocols } from '../../../src/protocols/registry.ts';
import { firstCatch, NOT_CAUGHT } from '../../protocols/conformance/first-catch.ts';
import { sampled, sized } from '../../size.ts';
import { reportOfSeed } from './reports.ts';

const SCREEN_LINES = 45;
const MAIN_PROTOCOLS = ['raft', 'paxos', 'multi-paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];

type Failure = readonly [scenario: string, bug: string, seed: number, variant?: number];

/** A failing seed for each planted bug, which saves a search. A bug without a row uses the first seed that exposes it. */
const failures: readonly Failure[] = [
  ['raft/restarts-during-elections', 'vote-not-persisted', 1],
  ['raft/restarts-during-elections', 'term-not-persisted', 1],
  ['raft/leader-crash', 'sends-before-sync', 1],
  ['raft/duplicated-votes', 'votes-not-a-set', 1],
  ['raft/diverging-logs', 'grants-any-log', 1],
  ['raft/minority-partition', 'quorum-too-small', 1],
  ['raft/split-votes', 'timeout-not-randomised', 1],
  ['raft/stale-leader', 'timer-reset-by-any-message', 1],
  ['raft/witness-ahead', 'witness-grants-any-log', 1],
  ['raft/figure-8-overwritten', 'commits-earlier-terms', 2],
  ['raft/lossy-network-with-restarts', 'truncates-always', 1],
  ['raft/diverging-logs', 'heartbeat-truncates', 1],
  ['raft/diverging-logs', 'ignores-previous-term', 1],
  ['raft/leader-crash', 'stops-at-earlier-term', 1],
  ['raft/lossy-network-with-restarts', 'no-deduplication', 1],
  ['raft/lease-reads', 'lease-by-role', 1],
  ['raft/lease-reads', 'wall-clock-lease', 1],
  ['raft/index-reads', 'reads-before-applied', 7],
  ['raft/lease-overlap', 'votes-inside-lease', 1],
  ['raft/split-brain', 'local-reads', 2],
  ['raft/late-snapshot', 'snapshot-overwrites-term', 1],
  ['raft/late-snapshot', 'stale-snapshot-accepted', 1],
  ['raft/grow-and-shrink', 'configuration-at-commit', 1],
  ['raft/reconfigured-apart', 'two-changes-in-flight', 1],
  ['raft/configuration-rolled-back', 'configuration-not-rolled-back', 1],
  ['raft/member-added-twice', 'member-added-twice', 1],
  ['paxos/late-accept-after-restart', 'promise-forgotten', 1],
  ['paxos/duelling-proposers', 'own-value-always', 1, 1],
  ['paxos/highest-ballot-wins', 'first-reported-value', 1],
  ['paxos/duelling-proposers', 'accept-unchecked', 1, 1],
  ['paxos/duelling-proposers', 'ballot-without-node', 1],
  ['paxos/votes-of-one-ballot', 'votes-across-ballots', 1],
  ['paxos/duelling-proposers', 'small-quorum', 1, 1],
  ['multi-paxos/highest-ballot-wins', 'promise-forgotten', 1],
  ['multi-paxos/deaf-leader', 'own-value-always', 1],
  ['multi-paxos/highest-ballot-wins', 'first-reported-value', 3],
  ['multi-paxos/deaf-leader', 'accept-unchecked', 1],
  ['multi-paxos/rival-candidates', 'ballot-without-node', 1],
  ['multi-paxos/deaf-leader', 'small-quorum', 1],
  ['multi-paxos/deaf-leader', 'executes-past-holes', 1],
  ['multi-paxos/isolated-leader', 'keeps-phase-two-rights', 1],
  ['multi-paxos/lagging-replica', 'forgets-open-votes', 1, 2],
  ['multi-paxos/highest-ballot-wins', 'leaves-holes-open', 1],
  ['two-phase-commit/coordinator-crash-after-first-commit', 'decision-sent-before-forced', 1],
  ['two-phase-commit/cooperative-termination', 'aborts-alone-after-yes', 1],
  ['two-phase-commit/coordinator-crash-before-prepare', 'commits-alone-after-yes', 1],
  ['two-phase-commit/commit', 'commits-on-majority', 1],
  ['two-phase-commit/coordinator-crash-after-first-commit', 'presumes-abort-after-commit', 1],
  ['two-phase-commit/coordinator-crash-after-first-commit', 'does-not-resend', 1],
  ['two-phase-commit/commit', 'yes-not-forced', 1],
  ['two-phase-commit/commit', 'locks-released-at-yes', 1],
  ['two-phase-commit/locked-after-restart', 'locks-forgotten', 2],
  ['two-phase-commit/locked-after-restart', 'aborts-redone', 1],
  ['two-phase-commit/commit', 'aborts-on-reordered-votes', 1],
  ['two-phase-commit/optimisations', 'recovery-skips-redo', 1],
  ['two-phase-commit/retries-run-out', 'forgets-abandoned-decision', 1, 1],
  ['primary-backup/broken-line', 'acknowledges-early', 1],
  ['primary-backup/backup-rejoins', 'promotes-unsynced', 1],
  ['primary-backup/unacknowledged-view', 'next-view-unacknowledged', 1],
  ['primary-backup/deposed-in-silence', 'deposed-primary-reads', 1],
  ['primary-backup/backup-rejoins', 'transfer-not-atomic', 1],
  ['primary-backup/priorities', 'priority-before-position', 1, 1],
  ['heartbeat/crash-for-ever', 'timeout-too-short', 1],
];

function textOf(path: string): string {
  return readFileSync(new URL(`../../../scenarios/${path}.yaml`, import.meta.url), 'utf8');
}

/** A violation that the scenario or its variant expects is not a failure, and so has no report. */
function expectingNoViolation(text: string): string {
  return stringify(parse(text), (key, value) => (key === 'violated' || key === 'expect.violated' ? undefined : value));
}

function expectOneScreen(scenario: string, bug: string, seed: number, index?: number): void {
  const { text, detail } = reportOfSeed(scenario, seed, { bug, index, isQuick: sized(true, false) });
  const { kind, message } = detail.violation!;
  const rows = detail.argument!;
  expect(rows.map((row) => row.text).join('\n')).not.toMatch(/\{[^}]*\{|…(?!\})/);
  // A stall has no event, and its report also shows the figures and what repeats.
  if (kind === 'liveness') return;
  const remedy = "Shorten the scenario, or choose another seed in 'failures' in this file";
  expect(text.split('\n').length, `${text}\n${remedy}`).toBeLessThanOrEqual(SCREEN_LINES);
  const named = message.match(/\d+\.\d{3} s/g) ?? [];
  expect(rows.length, text).toBeGreaterThan(1);
  expect(
    rows.map(({ timeUs }) => instant(timeUs)),
    text,
  ).toEqual(expect.arrayContaining(named));
}

describe('the report of a planted bug', () => {
  it.for(sampled(failures, 4, 0))(
    '%s with %s has the events that it names, on one screen',
    ([path, bug, seed, variant]) => {
      expectOneScreen(textOf(path), bug, seed, variant);
    },
  );

  for (const { name, bugs } of protocols.filter((each) => MAIN_PROTOCOLS.includes(each.name))) {
    const listed = failures.filter(([path]) => path.startsWith(`${name}/`)).map(([, bug]) => bug);
    for (const bug of bugs.filter((each) => !listed.includes(each.name))) {
      it(`${name} with ${bug.name} has the events that it names, on one screen`, () => {
        const { scenario, seed, variant, violation } = firstCatch(name, bug) ?? expect.fail(NOT_CAUGHT);
        const text = textOf(`${name}/${scenario}`);
        expectOneScreen(violation.expected ? expectingNoViolation(text) : text, bug.name, seed, variant);
      });
    }
  }
});
