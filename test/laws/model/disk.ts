import type { Fault } from './faults.ts';
import type { Machine } from './machine.ts';
import { actsAt } from './periods.ts';
import { amount, product } from './quantities.ts';
import type { Row } from './trace.ts';

/** A lying disk has acknowledged a `claimed` write. The manual allows an `uncertain` write to survive or to be lost. */
type State = 'pending' | 'claimed' | 'durable' | 'uncertain' | 'lost';

interface Write {
  readonly row: Row;
  state: State;
}

interface Sync {
  readonly start: Row;
  /** When the sync completes, unless the disk stalls. */
  readonly dueUs: number;
  readonly writes: readonly Write[];
}

/** One of the records from `first` to `last` is corrupted. It is not certain that a crash keeps a claimed record. */
interface Damage {
  readonly first: number;
  readonly last: number;
  readonly isCertain: boolean;
}

/** What the disk should have held when a process started or found a corrupted record. */
interface Reading {
  readonly row: Row;
  readonly writes: readonly Write[];
  readonly damages: readonly Damage[];
}

/** Replays the writes and the faults of one probe, and derives what its disk should have done. */
export class Disk {
  readonly machine: Machine;
  readonly syncs: Sync[] = [];
  readonly starts: Reading[] = [];
  readonly corruptions: Reading[] = [];
  /** Maps a write to the `durable` row that acknowledged it. */
  readonly acknowledgements = new Map<Row, Row>();
  private readonly syncUs: number;
  private writes: Write[] = [];
  private damages: Damage[] = [];
  private backup: readonly Write[] = [];
  private sync: Sync | null = null;
  private isExiting = false;

  constructor(machine: Machine, syncUs: number) {
    this.machine = machine;
    this.syncUs = syncUs;
    const rows = machine.rows('probe:write', 'probe:exit', 'durable', 'crash', 'corruption', 'probe:start');
    const faults = [...machine.having('backup', 'corrupt'), ...machine.powerCuts];
    for (const step of [...rows, ...faults].sort((a, b) => a.place - b.place)) {
      if ('verb' in step) this.applyFault(step);
      else if (step.kind === 'probe:write') this.write(step);
      else if (step.kind === 'probe:exit') this.exit(step);
      else if (step.kind === 'durable') this.completeSync(step);
      else if (step.kind === 'crash') this.endProcess(step);
      else if (step.kind === 'corruption') this.corruptions.push(this.reading(step));
      else this.startProcess(step);
    }
  }

  get isInstant(): boolean {
    return this.syncUs === 0;
  }

  private write(row: Row): void {
    const write: Write = { row, state: 'pending' };
    this.writes.push(write);
    if (!this.isInstant) this.startSync(row);
    else if (!this.machine.diskFailures.some((fault) => actsAt(fault, row))) this.acknowledge(this.writes, row);
  }

  private exit(row: Row): void {
    this.isExiting = true;
    this.startSync(row);
  }

  private startSync(start: Row): void {
    const isNeeded = this.writes.some(({ row, state }) => state === 'pending' && (row.event.forced || this.isExiting));
    if (this.sync !== null || !isNeeded) return;
    // A sync starts after the handler, and so after any fault that the write has triggered.
    const isTriggered = ({ entry, timeUs }: Fault) => entry.when?.write !== undefined && timeUs === start.timeUs;
    const active = (field: string) =>
      this.machine.having(field).filter((fault) => actsAt(fault, start) || isTriggered(fault));
    const factor = product(active('slow'), ({ entry }) => amount(entry.by ?? entry.slow));
    const durationUs = Math.max(this.syncUs * factor, ...active('sync').map(({ entry }) => amount(entry.sync)));
    this.sync = { start, dueUs: start.timeUs + durationUs, writes: [...this.writes] };
    this.syncs.push(this.sync);
  }

  private completeSync(row: Row): void {
    if (this.sync === null) return;
    this.acknowledge(this.sync.writes, row);
    this.sync = null;
    this.startSync(row);
  }

  private acknowledge(writes: readonly Write[], row: Row): void {
    const isLie = this.machine.having('lying-sync').some((fault) => actsAt(fault, row));
    for (const write of writes.filter(isVolatile)) {
      if (write.state === 'pending') this.acknowledgements.set(write.row, row);
      write.state = isLie ? 'claimed' : 'durable';
    }
  }

  private endProcess(crash: Row): void {
    this.sync = null;
    this.isExiting = false;
    if (this.machine.causeOf(crash) !== 'exit') this.loseVolatileWrites(crash.timeUs);
  }

  private loseVolatileWrites(timeUs: number): void {
    const isTorn = this.machine.having('torn').some((fault) => fault.timeUs === timeUs);
    for (const write of this.writes.filter(isVolatile)) write.state = isTorn ? 'uncertain' : 'lost';
  }

  private startProcess(start: Row): void {
    this.starts.push(this.reading(start));
    const found = this.writes.filter(({ row }) => start.event.records.includes(row.event.record));
    this.writes = found.map(({ row, state }) => ({ row, state: state === 'claimed' ? state : 'durable' }));
    this.damages = [];
  }

  private applyFault(fault: Fault): void {
    const { verb, entry, timeUs } = fault;
    if (verb === 'backup') this.backUp();
    else if (verb === 'restore') this.restore(entry.empty === true);
    else if (entry.corrupt !== undefined) this.corrupt(entry.corrupt);
    else if (!this.machine.hasProcessAt(fault)) this.loseVolatileWrites(timeUs);
  }

  private backUp(): void {
    this.backup = this.writes.map((write) => ({ ...write, state: isVolatile(write) ? 'uncertain' : write.state }));
  }

  private restore(isEmptied: boolean): void {
    this.writes = isEmptied ? [] : [...this.backup];
    this.damages = [];
  }

  private corrupt(where: string): void {
    const count = (...states: State[]) => this.writes.filter(({ state }) => states.includes(state)).length;
    const certain = count('durable');
    const last = certain + count('claimed', 'uncertain');
    if (last > 0) this.damages.push({ first: where === 'tail' ? certain : 1, last, isCertain: certain === last });
  }

  private reading(row: Row): Reading {
    return { row, writes: this.writes.map((write) => ({ ...write })), damages: [...this.damages] };
  }
}

export function isVolatile({ state }: Write): boolean {
  return state === 'pending' || state === 'claimed';
}
