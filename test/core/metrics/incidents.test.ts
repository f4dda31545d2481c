// Each history is named after the function in src/core/metrics/timeline/incident/ without which its result would be wrong.
import { describe, expect, it } from 'vitest';
import { lengthOf, NEVER } from '../../../src/core/metrics/timeline/periods.ts';
import { type History, runOfHistory } from './histories.ts';

const incidentsIn = (history: History) => runOfHistory(history).incidents;

describe('the recovery', () => {
  it.each<[rule: string, lengths: number[], history: History]>([
    ['the ordinary case', [300], { operations: '1005-1300' }],
    ['nobodyWaited', [0], { operations: '1500-1510' }],
    ['idleAfterStall', [300], { operations: '995-1300, 1900-1910' }],
    ['idleBeforeStall', [300], { operations: '4000-4100', vacancy: [1000, 1200] }],
    ['idleBeforeStall, for a short time', [300], { operations: '1500-1600', vacancy: [1000, 1200] }],
    ['a short idle time, if no leader is lost', [600], { operations: '1500-1600' }],
    ['neverAnswered', [110], { operations: '1100-1110 fail' }],
    ['earlierRecovery', [200], { operations: '1900-1910', vacancy: [1000, 1200], faults: [{}, { fromUs: 1210 }] }],
    ['timeWithoutLeader', [200], { operations: '1900-1910', vacancy: [1000, 1200] }],
    ['laterOutages', [2000], { operations: '1005-1015, 2000-4000' }],
    ['restartsOfRollout', [300], { operations: '1005-1015, 3000-3300', faults: [{ isRollout: true }] }],
    [
      'restartsOfRollout, with a distant leader',
      [70],
      {
        operations: '1005-1015, 3000-3070 c0, 3040-3110 c1, 3080-3150 c0, 3120-3190 c1',
        faults: [{ isRollout: true }],
      },
    ],
    [
      'handoversOfRollout',
      [25],
      { operations: '1005-1015, 3000-3025, 4000-4010', vacancy: [3000, 3010], faults: [{ isRollout: true }] },
    ],
    ['withDegradation', [500], { operations: '1005-1015, 2000-2200, 2300-2500', faults: [{ degrades: true }] }],
    ['ownPartsOf', [0], { operations: '800-1010, 1020-1030' }],
    ['stallsForLeader', [25], { operations: '1005-1025', vacancy: [1000, 1015] }],
    ['beginsLongAfterFaults', [0], { operations: '1005-1015, 6500-8000' }],
    ['a vacancy without a fault', [0], { operations: '1005-1015, 4000-4010', vacancy: [3000, 3200, null] }],
    ['outlastsAnswers', [0], { operations: '1100-1110', vacancy: [2000, NEVER] }],
    ['worksWithoutLeader', [0], { operations: '1050-1060, 1900-1910', vacancy: [1000, 1200] }],
    ['degradedByCommandUntil', [200], { operations: '1005-1015, 1500-1700', faults: [{ mayDisrupt: true }] }],
    ['degradedByFailoverUntil', [200], { operations: '1005-1015, 1500-1700, 1800-1810', vacancy: [1000, 1600] }],
    ['lastsUntil', [300, 100], { operations: '1005-1300, 2005-2100', faults: [{}, { fromUs: 2000 }] }],
    ['isUntested', [], { operations: '' }],
  ])('by %s is %j', (_rule, lengths, history) => {
    expect(incidentsIn(history).map(({ recovery }) => lengthOf(recovery))).toEqual(lengths);
  });

  it('says how much idle time it leaves out', () => {
    expect(incidentsIn({ operations: '4000-4100', vacancy: [1000, 1200] })).toMatchObject([{ unaskedUs: 2800 }]);
  });

  it.each([
    ['1005-1300', 'nothing'],
    ['1100-1110 fail', 'recovery'],
    ['1100-', 'outage'],
  ])('after the write %s leaves %s unfinished', (operations, unfinished) => {
    expect(incidentsIn({ operations })).toMatchObject([{ unfinished }]);
  });
});

it.each<[rule: string, length: number, history: History]>([
  ['stallUntilSettled', 295, { operations: '1005-1300, 3000-3500' }],
  ['fromStartOfOutage', 1980, { operations: '1005-3000', faults: [{}, { fromUs: 1020 }] }],
  ['stallOfLaterOutage', 1300, { operations: '3100-3110, 3500-4800', vacancy: [1000, 3000] }],
])('the longest stall by %s is %i', (_rule, length, history) => {
  expect(incidentsIn(history).map(({ longestStall }) => lengthOf(longestStall))).toEqual([length]);
});

it.each<[rule: string, id: number, history: History]>([
  [
    'isLeaderlessUnnoticed',
    0,
    { operations: '3000-3010 read', vacancy: [1000, NEVER], faults: [{}, { fromUs: 2000 }] },
  ],
  ['faultOnLeader', 1, { operations: '1025-1300', vacancy: [1020, 1200, 1], faults: [{}, { fromUs: 1020 }] }],
  ['firstDisruptiveFault', 1, { operations: '1005-1300', faults: [{ disrupts: false }, {}] }],
])('by %s, two faults are one incident under fault %i', (_rule, id, history) => {
  expect(incidentsIn(history)).toMatchObject([{ mainFault: { id } }]);
});
