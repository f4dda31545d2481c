// Writes to the disk of a node that is not running. Listeners see these writes as they see those of a handler.
import { CommandError, unknown } from '../../scenario/text/step-syntax.ts';
import type { Core } from '../../sim/core.ts';
import { StoredCell } from '../../sim/disk/stored-cell.ts';
import { StoredLog } from '../../sim/disk/stored-log.ts';
import { StoredMap } from '../../sim/disk/stored-map.ts';
import type { Machine } from '../../sim/process/machine.ts';

/** Makes the writes so far durable. */
export function syncAtOnce({ id, disk: { journal, synced } }: Machine, core: Core): void {
  const writes = journal.written - journal.reported;
  if (writes === 0) return;
  journal.startSync(synced);
  journal.endSync(synced);
  core.feeds.onDurable(id, writes, false);
}

/** @throws CommandError unless the node has the file, and the entry `from` if that is given */
export function checkForgettable({ name: node, disk }: Machine, name: string, from: number | undefined): void {
  const file = disk.handle(name) ?? unknown(`file on ${node}:`, name, disk.files);
  if (from === undefined) return;
  if (!(file instanceof StoredLog)) throw new CommandError(`'from' applies only to a log, and ${name} is none.`);
  if (file.at(from) === undefined) throw new CommandError(`${node} has no entry ${from} in ${name}.`);
}

/** Gives a file its initial contents. A log keeps its compacted prefix, and its entries before `from`. */
export function forget({ disk }: Machine, name: string, from = 1): void {
  const file = disk.handle(name);
  if (file instanceof StoredCell) file.value = file.initial;
  if (file instanceof StoredLog) file.truncate(Math.max(from, file.firstIndex) - 1);
  if (file instanceof StoredMap) for (const key of [...file.keys()]) file.delete(key);
}
