// The functions of this folder search their lists by bisection, so a list that is out of order would give wrong figures
// without any error. Each check takes one pass, after the run.
import { assert } from '../../base/assert.ts';
import type { Disturbances } from './disturbances.ts';
import type { Incident } from './incidents.ts';
import type { Period } from './periods.ts';
import type { Timeline } from './timeline.ts';
import type { Vacancy } from './vacancies.ts';

export function assertTimeline({ faults, states, terms, suspicions }: Timeline): void {
  assert(areSorted(states), 'the states of the cluster are in order');
  assert(areSorted(terms), 'the terms are in order');
  assert(areSorted(faults) && faults.every(isPeriod), 'the faults are in order, and none ends before it starts');
  assert(
    faults.every(({ id }, index) => id === index),
    'the ID of a fault is its position',
  );
  for (const ofNode of suspicions.values())
    assert(areSorted(ofNode) && ofNode.every(isPeriod), 'the suspicions are in order, and none ends before it starts');
}

export function assertVacancies(vacancies: readonly Vacancy[]): void {
  assert(areDisjoint(vacancies), 'the vacancies are in order, and do not overlap');
}

export function assertDisturbances(stalls: readonly Period[], { abnormal, outages, outageStalls }: Disturbances): void {
  assert(areOrdered(stalls), 'both the starts and the ends of the stalls ascend');
  assert(areDisjoint(abnormal), 'the abnormal stalls are in order, and do not overlap');
  assert(areDisjoint(outages), 'the outages are in order, and do not overlap');
  assert(areOrdered(outageStalls), 'both the starts and the ends of the stalls in outages ascend');
}

export function assertIncidents(incidents: readonly Incident[]): void {
  for (const { faults, mainFault, recovery } of incidents) {
    assert(faults.includes(mainFault), 'an incident includes its main fault');
    assert(isPeriod(recovery), 'a recovery does not end before it starts');
  }
}

function isPeriod({ fromUs, untilUs }: Period): boolean {
  return fromUs <= untilUs;
}

function areSorted(list: readonly Pick<Period, 'fromUs'>[]): boolean {
  return everyPair(list, (earlier, later) => earlier.fromUs <= later.fromUs);
}

/** A run has about one stall for each operation, so this check is a single loop. */
function areOrdered(periods: readonly Period[]): boolean {
  for (let index = 0; index < periods.length; index += 1) {
    const { fromUs, untilUs } = periods[index]!;
    const earlier = periods[Math.max(0, index - 1)]!;
    if (!(fromUs <= untilUs && earlier.fromUs <= fromUs && earlier.untilUs <= untilUs)) return false;
  }
  return true;
}

function areDisjoint(periods: readonly Period[]): boolean {
  return periods.every(isPeriod) && everyPair(periods, (earlier, later) => earlier.untilUs <= later.fromUs);
}

function everyPair<Item>(list: readonly Item[], holds: (earlier: Item, later: Item) => boolean): boolean {
  for (let index = 1; index < list.length; index += 1) if (!holds(list[index - 1]!, list[index]!)) return false;
  return true;
}
