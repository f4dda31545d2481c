// Finds the restarts and writes behind the state on which a node acted, for a protocol that has no explainers.
import { DISK_WRITES } from '../../../core/models/durable-writes.ts';
import { neededAmong, restartAfter } from '../../diagnosis/relevant-faults.ts';
import { type Step, triggerOf } from '../../diagnosis/step.ts';
import { clientTypeOf } from '../message-fields.ts';
import { answererOf, type Case, type Point } from './case.ts';

const RESTARTS_AT_MOST = 2;

/**
 * Returns the latest restarts after which a node acts in one of the points. Each comes with its crash, and with the last
 * step in which the node had told a peer something that it may have forgotten.
 */
export function restartsBefore(facts: Case, points: readonly Point[]): readonly Point[] {
  const { steps, senders, needed, needsNoOthers } = facts;
  const isCrash = (step: Step) => triggerOf(step).kind === 'crash';
  const restarts = needsNoOthers
    ? neededAmong(steps, needed).flatMap(({ step }) => restartAfter(step, steps) ?? [])
    : steps.filter((step) => triggerOf(step).kind === 'restart');
  const latest = new Set(actorsOf(facts, points).flatMap((actor) => lastUpTo(actor, restarts) ?? []));
  const tellsPeer = (step: Step) => senders.sentBy(step).some(({ row }) => clientTypeOf(row.message) === null);
  return [...latest]
    .toSorted((a, b) => b.index - a.index)
    .slice(0, RESTARTS_AT_MOST)
    .flatMap((restart) => {
      const crash = lastUpTo(restart, steps.filter(isCrash));
      return [restart, crash, crash && lastUpTo(crash, steps.filter(tellsPeer))];
    })
    .flatMap(wholePointAt);
}

/** Returns the last write of each server that acts in one of the points. */
export function writesBefore(facts: Case, points: readonly Point[]): readonly Point[] {
  const writes = facts.steps.filter(({ rows }) => rows.some(({ row }) => DISK_WRITES.has(row.kind)));
  return actorsOf(facts, points).flatMap((actor) => wholePointAt(lastUpTo(actor, writes)));
}

function actorsOf({ senders }: Case, points: readonly Point[]): readonly Step[] {
  return points.map(({ step }) => answererOf(step, senders) ?? step);
}

/** Returns the last of the candidates that the node of a step had run by the end of that step. */
function lastUpTo({ node, index }: Step, candidates: readonly Step[]): Step | undefined {
  return candidates.findLast((step) => step.node === node && step.index <= index);
}

function wholePointAt(step: Step | undefined): readonly Point[] {
  return step === undefined ? [] : [{ step, focus: [], isWhole: true }];
}
