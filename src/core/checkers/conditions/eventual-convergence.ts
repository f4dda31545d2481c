import { whoIs } from '../../base/text/process-names.ts';
import { plural } from '../../base/text/quantities.ts';
import { canonicalText } from '../../models/json.ts';
import type { Model } from '../../models/model.ts';
import { type History, momentOf } from '../../workloads/history.ts';
import { isKnownRead, type KnownRead, say } from './by-key.ts';
import { type Condition, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, ofKey, operationsByKey } from './operations.ts';
import { kindOf, missingFrom, writtenBy } from './versions.ts';

/**
 * A key is quiescent once its last write has ended, even with an unknown outcome (`info`). Reads of a quiescent key may
 * still differ, so only the last read of each process is compared. A write with an unknown outcome can take effect
 * between two such reads. If such a write could explain a difference between the reads, the result is inconclusive.
 */
export const eventualConvergence: Condition = {
  name: 'eventual-convergence',
  about: 'After all writes have stopped, the last reads of all processes agree.',
  source: 'Vogels, "Eventually Consistent", 2009',
  refusal: ({ operations, name }) =>
    Object.values(operations).some(({ readOnly }) => readOnly) ? null : `a ${name} has no read-only operation`,
  judge(history, model, options) {
    let compared = 0;
    let explained = 0;
    for (const operations of operationsByKey(history, model, options).values()) {
      const isExplained = explanationOf(operations, model);
      for (const [first, ...others] of finalReads(operations, history.length)) {
        const differing = others.filter(({ returned }) => canonicalText(returned) !== canonicalText(first!.returned));
        const conflicting = differing.find((other) => !isExplained([first!, other]));
        if (conflicting !== undefined) return disagreement(history, first!, conflicting);
        if (differing.length > 0) explained++;
        else if (others.length > 0) compared++;
      }
    }
    if (explained > 0)
      return undecided('the last reads differ, but a write that ended as info may have taken effect between them');
    if (compared === 0) return undecided('no key was read by two processes after its last write');
    return passes(`${plural(compared, 'key')} returned the same value to every process after the last write`);
  },
};

/** Returns a predicate that tests whether writes with unknown outcomes could explain a difference between reads. */
function explanationOf(operations: readonly ClientOperation[], model: Model): (reads: readonly KnownRead[]) => boolean {
  const writes = operations.filter(({ readOnly }) => !readOnly);
  const late = writes.filter(({ ok }) => !ok);
  if (late.length === 0) return () => false;
  const kind = kindOf(operations, model);
  if (kind === null) return () => true;
  if (kind === 'versions') {
    const written = new Set(late.map((write) => canonicalText(writtenBy(write))));
    return (reads) => reads.some(({ returned }) => written.has(canonicalText(returned)));
  }
  const answered = writes.filter(({ ok }) => ok);
  return (reads) => reads.every(({ returned }) => missingFrom(returned, answered, model) === null);
}

/** Returns each process's last read after the last write, grouped by operation and argument. */
function finalReads(operations: readonly ClientOperation[], end: number): KnownRead[][] {
  const quietFrom = operations.reduce((latest, write) => (write.readOnly ? latest : Math.max(latest, write.end)), -1);
  if (quietFrom === end) return [];
  const byQuestion = new Map<string, Map<number, KnownRead>>();
  for (const read of operations.filter(isKnownRead)) {
    if (read.call < quietFrom) continue;
    const question = `${read.f} ${canonicalText(read.asked)}`;
    byQuestion.getOrInsertComputed(question, () => new Map()).set(read.process, read);
  }
  return [...byQuestion.values()].map((last) => [...last.values()]);
}

function disagreement(history: History, first: KnownRead, other: KnownRead): ConditionResult {
  const describe = ({ process, returned, end }: KnownRead) =>
    `${whoIs(history, process)} read ${say(returned)} ${momentOf(history, end)}`;
  return fails(
    `after the last write${ofKey(first.key)}, ${describe(first)}, but ${describe(other)}, and neither read again`,
    [first.call, first.end, other.call, other.end],
  );
}
