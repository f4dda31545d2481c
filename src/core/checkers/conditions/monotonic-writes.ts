import { whoIs } from '../../base/text/process-names.ts';
import { canonicalText, isArray } from '../../models/json.ts';
import { type History, momentOf } from '../../workloads/history.ts';
import { checkKeys, isKnownRead, type KeyFinding, type KnownRead, say } from './by-key.ts';
import type { Condition } from './condition.ts';
import { type ClientOperation, ofKey } from './operations.ts';

/**
 * A read that contains one of a process's writes must also contain that process's earlier writes. In a log, the writes
 * must also appear in the order in which they were issued. Registers are not supported, because reading a later write
 * and then an earlier write may only indicate a lagging replica.
 */
export const monotonicWrites: Condition = {
  name: 'monotonic-writes',
  about: 'The writes of each process are observed in the order in which it issued them.',
  source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994, section 3.4',
  refusal: ({ name }) => (name === 'set' || name === 'log' ? null : 'it applies only to set and log'),
  judge: (history, model, options) =>
    checkKeys(history, model, options, (operations) => checkMembers(history, operations)),
};

/** An add or append operation, and its position among the additions made by the same process. */
interface Addition {
  readonly operation: ClientOperation;
  readonly sequence: number;
}

function checkMembers(history: History, operations: readonly ClientOperation[]): KeyFinding {
  const { byMember, byProcess } = additionsOf(operations);
  let checked = 0;
  for (const read of operations.filter(isKnownRead)) {
    if (!isArray(read.returned) || read.returned.length === 0) continue;
    checked++;
    const held = new Set(read.returned.map(canonicalText));
    const latest = new Map<number, Addition>();
    for (const member of held) {
      const addition = byMember.get(member) ?? null;
      if (addition === null) continue;
      const { process } = addition.operation;
      const known = latest.get(process);
      const inOrder = known === undefined || known.sequence < addition.sequence;
      // Only a log reveals the order of additions, because a set returns its elements sorted.
      if (!inOrder && addition.operation.f === 'append') {
        const earlier = `after ${say(known!.operation.asked)}, which ${whoIs(history, process)} appended later`;
        const why = `it has ${say(addition.operation.asked)} ${earlier}`;
        return { checked, conflict: conflict(history, read, why, [addition.operation, known!.operation]) };
      }
      if (inOrder) latest.set(process, addition);
    }
    for (const [process, addition] of latest) {
      const before = byProcess.get(process)!.slice(0, addition.sequence);
      const missing = before.find(
        ({ ok, asked }) => ok && byMember.get(canonicalText(asked)) !== null && !held.has(canonicalText(asked)),
      );
      if (missing === undefined) continue;
      const why = `it contains ${say(addition.operation.asked)}, but not ${say(missing.asked)}, which ${whoIs(history, process)} had added earlier`;
      return { checked, conflict: conflict(history, read, why, [addition.operation, missing]) };
    }
  }
  return { checked, conflict: null };
}

/** Indexes the additions by element and by process. An element that was added more than once maps to null. */
function additionsOf(operations: readonly ClientOperation[]) {
  const byMember = new Map<string, Addition | null>();
  const byProcess = new Map<number, ClientOperation[]>();
  for (const operation of operations) {
    if (operation.readOnly) continue;
    const own = byProcess.get(operation.process) ?? [];
    const member = canonicalText(operation.asked);
    byMember.set(member, byMember.has(member) ? null : { operation, sequence: own.length });
    own.push(operation);
    byProcess.set(operation.process, own);
  }
  return { byMember, byProcess };
}

function conflict(
  history: History,
  read: KnownRead,
  why: string,
  others: readonly ClientOperation[],
): NonNullable<KeyFinding['conflict']> {
  return {
    read,
    events: [read.call, read.end, ...others.flatMap(({ call, end }) => (end < history.length ? [call, end] : [call]))],
    detail: `${whoIs(history, read.process)}'s ${read.f}${ofKey(read.key)} returned ${say(read.returned)} ${momentOf(history, read.end)}: ${why}`,
  };
}
