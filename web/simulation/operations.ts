import type { RunViolation, TraceRow } from '../../src/core/runner/scenario-result.ts';
import { operationInWords } from '../../src/report/counterexample/narrate.ts';
import { valueInWords } from '../../src/report/counterexample/states.ts';
import type { Operation } from '../animation.ts';

const outcomes = { ok: 'done', fail: 'refused', info: 'lost' } as const;

export function operationsOf(
  rows: readonly TraceRow[],
  violations: readonly RunViolation[],
  numberOf: ReadonlyMap<string, number>,
): readonly Operation[] {
  const evidence = violations.flatMap((violation) => violation.evidence ?? []);
  const all: { -readonly [K in keyof Operation]: Operation[K] }[] = [];
  const open = new Map<unknown, (typeof all)[number]>();
  const queries = new Set<Operation>();
  for (const row of rows) {
    const { kind, node, process, timeUs } = row;
    if (kind === 'invoke') {
      const asked = { client: numberOf.get(node!) ?? -1, startUs: timeUs, endUs: null, outcome: 'open' as const };
      const operation = { ...asked, label: operationInWords(row), isBroken: false };
      all.push(operation);
      if (row.value == null) queries.add(operation);
      open.set(process, operation);
    } else if (kind === 'ok' || kind === 'fail' || kind === 'info') {
      const operation = open.get(process);
      if (operation === undefined) continue;
      operation.endUs = timeUs;
      operation.outcome = outcomes[kind];
      if (kind === 'ok' && queries.has(operation)) operation.result = valueInWords(row.value ?? null);
      open.delete(process);
    }
  }
  for (const { node, atUs } of evidence) {
    const client = numberOf.get(node);
    const meant = all.find((each) => each.client === client && each.startUs <= atUs && (each.endUs ?? atUs) >= atUs);
    if (meant !== undefined) meant.isBroken = true;
  }
  return all;
}

const SLICES = 360;

export function answersOf(rows: readonly TraceRow[], endUs: number): readonly number[] {
  const slices = new Array<number>(SLICES).fill(0);
  for (const { kind, refused, timeUs } of rows) {
    if (kind !== 'ok' && !(kind === 'fail' && refused === true)) continue;
    slices[Math.min(SLICES - 1, Math.floor((timeUs / Math.max(1, endUs)) * SLICES))]! += 1;
  }
  return slices;
}
