import { whoIs } from '../../base/text/process-names.ts';
import type { Model } from '../../models/model.ts';
import { type History, momentOf } from '../../workloads/history.ts';
import { checkReads, isKnownRead, type KeyFinding, type KnownRead, say } from './by-key.ts';
import type { Condition } from './condition.ts';
import { type ClientOperation, ofKey } from './operations.ts';
import { isOlder, ReadVersions, refuseWithoutReads, type Version } from './versions.ts';

/**
 * For registers, a process must not read the initial value after it has read a written value. The process must also
 * observe each writer's writes in order, and must not read a value that it has already seen overwritten. For grow-only
 * objects, each read must return everything that the process's previous read returned.
 */
export const monotonicReads: Condition = {
  name: 'monotonic-reads',
  about: 'After a process reads a value, it never reads an older one.',
  source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994, section 3.2',
  refusal: (model) => refuseWithoutReads(model),
  judge: checkReads({ versions: checkVersions, growing: checkGrowth }),
};

/** A read and the version that it observed. */
interface Sight {
  readonly read: KnownRead;
  readonly version: Version;
}

/** The versions that a process has read so far. */
interface Session {
  last: Sight | null;
  /** The latest observed write of each writer. */
  readonly latest: Map<number, Sight>;
  readonly seen: Set<Version>;
}

function checkVersions(history: History, operations: readonly ClientOperation[], model: Model): KeyFinding {
  const versions = new ReadVersions(operations, model.initial);
  const sessions = new Map<number, Session>();
  let checked = 0;
  for (const read of operations.filter(isKnownRead)) {
    const version = versions.of(read.returned);
    if (version === null) continue;
    const session = sessions.getOrInsertComputed(read.process, () => ({
      last: null,
      latest: new Map(),
      seen: new Set<Version>(),
    }));
    const { last, latest, seen } = session;
    if (last !== null) checked++;
    const { writer } = version;
    const newest = writer === null ? last : (latest.get(writer.process) ?? null);
    const isStale = newest !== null && newest.version.writer !== null && isOlder(version, newest.version.writer);
    if (isStale) return { checked, conflict: conflict(history, read, newest.read, 'returned an older value') };
    if (last !== null && version !== last.version && seen.has(version))
      return { checked, conflict: conflict(history, read, last.read, 'returned a value that was already replaced') };
    session.last = { read, version };
    seen.add(version);
    if (writer !== null) latest.set(writer.process, session.last);
  }
  return { checked, conflict: null };
}

function checkGrowth(history: History, operations: readonly ClientOperation[], model: Model): KeyFinding {
  const growth = model.growth!;
  const last = new Map<number, KnownRead>();
  let checked = 0;
  for (const read of operations.filter(isKnownRead)) {
    // A value that the object can never hold, such as null for a log, cannot be ordered relative to other reads.
    if (!growth.mayBecome(model.initial, read.returned)) continue;
    const before = last.get(read.process);
    last.set(read.process, read);
    if (before === undefined) continue;
    checked++;
    if (!growth.mayBecome(before.returned, read.returned))
      return { checked, conflict: conflict(history, read, before, 'lacks data that the earlier read returned') };
  }
  return { checked, conflict: null };
}

function conflict(
  history: History,
  read: KnownRead,
  before: KnownRead,
  why: string,
): NonNullable<KeyFinding['conflict']> {
  const earlier = `the same process had read ${say(before.returned)} ${momentOf(history, before.end)}`;
  const relation = `although ${earlier}; the later read ${why}`;
  return {
    read,
    events: [before.call, before.end, read.call, read.end],
    detail: `${whoIs(history, read.process)}'s ${read.f}${ofKey(read.key)} returned ${say(read.returned)} ${momentOf(history, read.end)}, ${relation}`,
  };
}
