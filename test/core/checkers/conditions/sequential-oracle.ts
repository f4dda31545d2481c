import type { Json, Model } from '../../../../src/core/models/model.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { explains, type OracleOperation, operationsOf } from '../linearizability/oracle.ts';

type Program = readonly OracleOperation[];

/** Tries every order that respects each process's program order, directly from the definition. */
export function sequentialOracle(
  history: readonly HistoryEvent[],
  model: Model,
  refusals: 'dropped' | 'observed' = 'dropped',
): boolean {
  const operations = operationsOf(history, model, refusals);
  const processes = [...new Set(history.map(({ process }) => process))];
  const programs = processes.map((process) => operations.filter(({ call }) => call.process === process));
  return canExplain(programs, new Map(), model);
}

function canExplain(programs: readonly Program[], states: ReadonlyMap<string, Json>, model: Model): boolean {
  if (programs.every((program) => program.every(({ endedAt }) => endedAt === Number.POSITIVE_INFINITY))) return true;
  return programs.some(([next, ...rest], process) => {
    if (next === undefined) return false;
    const key = model.perKey ? next.call.key : '';
    const effect = model.apply(states.get(key) ?? model.initial, next.call);
    if (!explains(next, effect.ok, effect.value, model)) return false;
    const left = programs.map((program, other) => (other === process ? rest : program));
    return canExplain(left, new Map(states).set(key, effect.state), model);
  });
}
