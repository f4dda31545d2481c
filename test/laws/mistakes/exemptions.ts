import type { WorkloadDefinition } from '../../../src/core/workloads/workload.ts';

interface Cell {
  readonly workload: WorkloadDefinition;
  readonly command: string;
  readonly mistake: string;
}

const operationsOf = ({ model }: WorkloadDefinition) => Object.values(model.operations);
const isEventual = ({ properties }: WorkloadDefinition) => properties.includes('nothing-lost');

/** The cells that the law does not cover, by reason. */
const EXEMPTIONS: Record<string, (cell: Cell) => boolean> = {
  'Without an update, a server has no state to get wrong.': ({ workload, mistake }) =>
    mistake !== 'none' && operationsOf(workload).every(({ readOnly }) => readOnly),

  'Without a read-only operation, the backup answers nothing.': ({ workload, mistake }) =>
    mistake === 'backup-reads' &&
    workload.model.writes === undefined &&
    !operationsOf(workload).some(({ readOnly }) => readOnly),

  'The workload allows stale reads.': ({ workload, mistake }) =>
    mistake === 'backup-reads' && (isEventual(workload) || workload.name === 'kafka'),

  'A repeated update leaves a set unchanged, and only skips an ID.': ({ workload, mistake }) =>
    mistake === 'repeats-retries' && ['broadcast', 'g-set', 'unique-ids'].includes(workload.name),

  'A log promises delivery at least once, so a retried message may get two offsets.': ({ workload, mistake }) =>
    mistake === 'repeats-retries' && workload.name === 'kafka',
};

export function isExempt(cell: Cell): boolean {
  return Object.values(EXEMPTIONS).some((applies) => applies(cell));
}

/** The cells in which the default checks and commands cannot detect a mistake, by reason. */
const BLIND_SPOTS: Record<string, (cell: Cell) => boolean> = {
  'A search has no final reads or polls.': ({ workload, command }) =>
    command === 'explore' && (isEventual(workload) || workload.name === 'kafka'),
};

export function isDetectable(cell: Cell): boolean {
  return !Object.values(BLIND_SPOTS).some((applies) => applies(cell));
}
