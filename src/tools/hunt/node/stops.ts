// A stop that fails no seed is saved like a failure. It never enters the corpus, whose files must fail for as
// long as their bug exists.

import { STOPS, severityOf } from '../../../core/verdicts/table.ts';
import { Corpus } from '../../../operations/store/corpus/corpus.ts';
import type { HuntResult, StopFinding } from '../generate/result.ts';
import type { FirstStop } from '../generate/tally.ts';
import { type FindingsPlan, shrunkDraft, warn } from './findings.ts';

/** Saves the stops, and shrinks those without a waiver, the most severe first. */
export async function stopFindingsOf(stops: Iterable<FirstStop>, plan: FindingsPlan): Promise<readonly StopFinding[]> {
  const ordered = [...stops].sort((a, b) => STOPS.indexOf(a.kind) - STOPS.indexOf(b.kind));
  const findings: StopFinding[] = [];
  for (const [index, stop] of ordered.entries()) {
    const fairMs = (plan.untilMs - performance.now()) / (ordered.length - index);
    findings.push(await findingOfStop(stop, fairMs, plan));
  }
  return findings;
}

async function findingOfStop(stop: FirstStop, budgetMs: number, plan: FindingsPlan): Promise<StopFinding> {
  const { kind, property, seed } = stop;
  const { name } = plan.subject.scenario;
  const severity = severityOf(kind);
  const directory = plan.outputDir === null ? null : new Corpus(plan.outputDir, null);
  const shrinking = {
    // The hunt passes despite a waived stop, so the time is better spent on new seeds.
    budgetMs: severity === 'note' ? 0 : budgetMs,
    output: directory?.pathOf(`${name}.yaml`),
    stop: { kind, property },
  };
  const { message, text, isShrunk, signature } = await shrunkDraft(stop, shrinking, plan);
  const needs = signature.hasEndlessFault ? `${signature.needs} · a fault that never ends` : signature.needs;
  const finding = { kind, severity, property, message, seed, needs, text, isShrunk };
  try {
    return { ...finding, file: directory?.addOnce(`${name}-${property}-stops`, text) ?? null };
  } catch (error) {
    return { ...finding, file: warn(error, plan) };
  }
}

/** Keeps the first stop of each property and kind. */
export function distinctStops(stops: readonly StopFinding[]): readonly StopFinding[] {
  const isSame = (a: StopFinding, b: StopFinding) => a.kind === b.kind && a.property === b.property;
  return stops.filter((stop) => stops.find((first) => isSame(first, stop)) === stop);
}

/** A result without stops omits the field. */
export function stopsField(stops: readonly StopFinding[]): Pick<HuntResult, 'stops'> {
  return stops.length === 0 ? {} : { stops };
}
