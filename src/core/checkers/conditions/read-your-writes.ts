import { whoIs } from '../../base/text/process-names.ts';
import type { Model } from '../../models/model.ts';
import { type History, momentOf } from '../../workloads/history.ts';
import { checkReads, isKnownRead, type KeyFinding, type KnownRead, say } from './by-key.ts';
import type { Condition } from './condition.ts';
import { type ClientOperation, ofKey } from './operations.ts';
import { isOlder, missingFrom, ReadVersions, refuseWithoutReads } from './versions.ts';

/**
 * For registers, once a process has written, it must not read the initial value or one of its own earlier writes. For
 * grow-only objects, every read must contain everything that the process has added.
 */
export const readYourWrites: Condition = {
  name: 'read-your-writes',
  about: 'After a process writes a value, it never reads an older one.',
  source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994, section 3.1',
  refusal: (model) => refuseWithoutReads(model),
  judge: checkReads({ versions: checkVersions, growing: checkGrowth }),
};

function checkVersions(history: History, operations: readonly ClientOperation[], model: Model): KeyFinding {
  const versions = new ReadVersions(operations, model.initial);
  const own = new Map<number, ClientOperation>();
  let checked = 0;
  for (const operation of operations) {
    if (operation.ok && !operation.readOnly) own.set(operation.process, operation);
    const write = own.get(operation.process);
    if (write === undefined || !isKnownRead(operation)) continue;
    const seen = versions.of(operation.returned);
    if (seen === null) continue;
    checked++;
    if (!isOlder(seen, write)) continue;
    return {
      checked,
      conflict: conflict(history, operation, write, `is ${originOf(history, seen.writer)}`, seen.writer),
    };
  }
  return { checked, conflict: null };
}

function originOf(history: History, writer: ClientOperation | null): string {
  return writer === null
    ? 'the initial value'
    : `an older value, which the process wrote ${momentOf(history, writer.end)}`;
}

function checkGrowth(history: History, operations: readonly ClientOperation[], model: Model): KeyFinding {
  const own = new Map<number, ClientOperation[]>();
  let checked = 0;
  for (const operation of operations) {
    const before = own.get(operation.process) ?? [];
    if (operation.ok && !operation.readOnly) {
      before.push(operation);
      own.set(operation.process, before);
    }
    if (before.length === 0 || !isKnownRead(operation)) continue;
    checked++;
    const missing = missingFrom(operation.returned, before, model);
    if (missing !== null)
      return { checked, conflict: conflict(history, operation, missing, 'does not include that write', null) };
  }
  return { checked, conflict: null };
}

function conflict(
  history: History,
  read: KnownRead,
  write: ClientOperation,
  why: string,
  writer: ClientOperation | null,
): NonNullable<KeyFinding['conflict']> {
  const own = `its own ${write.f} ${say(write.asked)} had completed ${momentOf(history, write.end)}`;
  return {
    read,
    events: [write.call, write.end, read.call, read.end, ...(writer === null ? [] : [writer.call, writer.end])],
    detail: `${whoIs(history, read.process)}'s ${read.f}${ofKey(read.key)} returned ${say(read.returned)} ${momentOf(history, read.end)}, although ${own}; the result ${why}`,
  };
}
