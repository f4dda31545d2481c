import { expect, it } from 'vitest';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import { sized } from '../../size.ts';
import { byDeviations, bySteps, explore } from './explore.ts';

const MAX_STATES = sized(1000, Number.POSITIVE_INFINITY);
const transfer = '{ commands: [[{ transfer: { from: a, to: b, amount: 1 } }]] }';

/** `deviations` is null for a search by steps. */
type Case = readonly [
  use: string,
  bug: string,
  budgets: string,
  deviations: number | null,
  steps: number,
  states: number,
];

const cases: readonly Case[] = [
  ['raft', 'vote-not-persisted', '{}', 0, 5, 13],
  ['raft', 'grants-any-log', '{ commands: [] }', 1, 30, 19_167],
  ['{ use: raft, batch: 1 }', 'commits-earlier-terms', '{ commands: [] }', 1, 44, 33_988],
  ['raft', 'truncates-always', '{ crashes: 0, commands: [], timers: { Heartbeat: 0 } }', 3, 20, 52_563],
  [
    'raft',
    'no-deduplication',
    '{ crashes: 0, commands: [[{ write: 1 }]], timers: { Election: 1, Heartbeat: 2 } }',
    1,
    41,
    10_587,
  ],
  ['{ use: paxos, proposers: 2 }', 'promise-forgotten', '{}', 1, 12, 5_218],
  ['{ use: paxos, proposers: 2 }', 'first-reported-value', '{ timers: { Propose: 3 } }', 2, 39, 378_489],
  ['{ use: paxos, proposers: 2 }', 'own-value-always', '{ crashes: 0 }', null, 6, 1_436],
  ['{ use: paxos, proposers: 2 }', 'accept-unchecked', '{ crashes: 0 }', null, 5, 571],
  ['two-phase-commit', 'yes-not-forced', transfer, 0, 10, 15],
  ['two-phase-commit', 'commits-alone-after-yes', transfer, 1, 13, 642],
  ['two-phase-commit', 'aborts-on-reordered-votes', transfer, 1, 14, 650],
  ['two-phase-commit', 'decision-sent-before-forced', transfer, 1, 19, 1_960],
  ['two-phase-commit', 'presumes-abort-after-commit', transfer, 1, 20, 2_020],
  ['two-phase-commit', 'aborts-alone-after-yes', transfer, 2, 18, 66_214],
];

it.each(cases.filter((each) => each[5] <= MAX_STATES))(
  '%s: exploration finds %s',
  (use, bug, budgets, deviations, steps, states) => {
    const nodes = use === 'two-phase-commit' ? 2 : 3;
    const disk = deviations === null ? '{ sync: 0 }' : '{ sync: 1ms }';
    const text = `scenario: planted\nprotocol: ${use}\nnodes: ${nodes}\nbug: ${bug}\ndisk: ${disk}\nexplore: ${budgets}`;
    const { verdict, found, coverage } = explore(scenariosOf(text)[0]!, deviations === null ? bySteps : byDeviations);
    expect([verdict, coverage.fallback]).toEqual(['fail', null]);
    expect([found!.deviations, found!.finding.path.length, coverage.states]).toEqual([deviations, steps, states]);
  },
);
