import type { WorkloadDefinition } from '../../../src/workloads/workload.js';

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
    mistake === 'backup-reads' && !operationsOf(workload).some(({ readOnly }) => readOnly),

  'The workload allows stale reads.': ({ workload, mistake }) =>
    mistake === 'backup-reads' && (isEventual(workload) || workload.name === 'kafka'),

  'A repeated update leaves a set unchanged, and only skips an ID.': ({ workload, mistake }) =>
    mistake === 'repeats-retries' && ['broadcast', 'g-set', 'unique-ids'].includes(workload.name),

  'The only default update overwrites the value, so no read can show its repetition.': ({
    workload,
    command,
    mistake,
  }) => command === 'explore' && mistake === 'repeats-retries' && ['register', 'kv', 'lin-kv'].includes(workload.name),

  'A known plain pass: nothing-skipped accepts the same message at two offsets.': ({ workload, mistake }) =>
    mistake === 'repeats-retries' && workload.name === 'kafka',

  'A known false failure: explore has no final reads, so nothing-lost judges a read that overlaps the write.': (cell) =>
    cell.command === 'explore' && cell.mistake === 'none' && isEventual(cell.workload),
};

export function isExempt(cell: Cell): boolean {
  return Object.values(EXEMPTIONS).some((applies) => applies(cell));
}
