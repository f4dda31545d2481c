import type { TraceLaw } from '../law.ts';
import { isVolatile } from '../model/disk.ts';
import { actsAt, firstOutside } from '../model/periods.ts';
import { FRAGILE_PROBE } from '../probes/constants.ts';

export const diskLaws: readonly TraceLaw[] = [
  {
    name: 'sync-takes-its-time',
    statement: 'A sync takes the time that the faults at its start give it, and does not complete during a stall.',
    covers: ['disk.slow', 'disk.sync', 'disk.stall', 'slow.by'],
    check({ disks }, claim) {
      for (const { machine, syncs } of disks) {
        for (const sync of syncs) {
          const end = machine.next(sync.start, 'durable', 'crash', 'end')!;
          const stalls = machine.having('stall').filter(({ place }) => place < end.place);
          const dueUs = firstOutside(stalls, sync.dueUs);
          const isOnTime = end.kind === 'durable' ? end.timeUs === dueUs : end.timeUs <= dueUs;
          claim(isOnTime, end, () => `${machine.name}'s sync was due at ${dueUs}`);
        }
      }
    },
  },
  {
    name: 'broken-disk-stores-nothing',
    statement: 'A write to a full disk crashes the process, and no sync of a failing disk succeeds.',
    covers: ['disk.full', 'disk.fail-sync'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const fault of server.having('full')) {
          for (const write of server.rows('probe:write').filter((row) => actsAt(fault, row))) {
            claim(server.next(write, 'crash')?.timeUs === write.timeUs, write, () => `${server.name} kept running`);
          }
        }
        for (const fault of server.having('fail-sync')) {
          const success = server.rows('durable').find((row) => actsAt(fault, row) && row.timeUs > fault.timeUs);
          claim(success === undefined, success ?? fault, () => `${server.name} completed a sync`);
        }
      }
    },
  },
  {
    name: 'durable-writes-survive',
    statement: 'A new process finds every durable write of its disk, or of the backup that has replaced the disk.',
    covers: ['crash', 'backup', 'restore'],
    check({ disks }, claim) {
      for (const { row, writes } of disks.flatMap(({ starts }) => starts)) {
        for (const write of writes.filter(({ state }) => state === 'durable')) {
          claim(
            row.event.records.includes(write.row.event.record),
            row,
            () => `the write at ${write.row.timeUs} is lost`,
          );
        }
      }
    },
  },
  {
    name: 'stop-keeps-writes',
    statement: 'A process that exits within its grace period loses no write.',
    covers: ['stop', 'deploy.graceful'],
    check({ disks }, claim) {
      for (const { row, writes } of disks.flatMap(({ starts }) => starts)) {
        // Every other ending has turned the volatile writes into lost or uncertain ones.
        for (const write of writes.filter(isVolatile)) {
          claim(
            row.event.records.includes(write.row.event.record),
            row,
            () => `the write at ${write.row.timeUs} is lost`,
          );
        }
      }
    },
  },
  {
    name: 'lost-writes-stay-lost',
    statement: 'A new process finds a prefix of the writes, without those that a crash or a `restore` has discarded.',
    covers: ['crash', 'crash.torn', 'kill', 'disk.lying-sync', 'restore', 'restore.empty'],
    check({ disks }, claim) {
      for (const { row, writes } of disks.flatMap(({ starts }) => starts)) {
        const possible = writes.filter(({ state }) => state !== 'lost');
        for (const [position, record] of row.event.records.entries()) {
          claim(record === possible[position]?.row.event.record, row, () => `${row.event.node} found ${record}`);
        }
      }
    },
  },
  {
    name: 'corruption-has-a-record',
    statement:
      'A checksum fails only for a record that was durable when a fault corrupted it, and is still on the disk.',
    covers: ['disk.corrupt'],
    check({ disks }, claim) {
      for (const { row, writes, damages } of disks.flatMap(({ corruptions }) => corruptions)) {
        const { node, index } = row.event;
        const exists = index <= writes.filter(({ state }) => state !== 'lost').length;
        const isDamaged = damages.some(({ first, last }) => first <= index && index <= last);
        claim(exists && isDamaged, row, () => `${node} found record ${index} corrupted`);
      }
    },
  },
  {
    name: 'corruption-is-found',
    statement: 'The next process finds the earliest corrupted record, and starts only if it has `onCorruption`.',
    covers: ['disk.corrupt'],
    check({ disks, scenario }, claim) {
      const mayStart = scenario.protocol.use !== FRAGILE_PROBE;
      for (const { machine, starts } of disks) {
        for (const { row, damages } of starts) {
          const report = machine.previous(row, 'corruption', 'crash');
          for (const { last } of damages.filter(({ isCertain }) => isCertain)) {
            const isFound = report?.kind === 'corruption' && report.event.index <= last;
            claim(mayStart && isFound, row, () => `${machine.name} ignored the corruption of record ${last}`);
          }
        }
      }
    },
  },
];
