import { knownEntryOf } from '../../../core/runner/checks/findings.ts';
import { signatureOf } from '../../../operations/store/corpus/signature.ts';
import type { Finding } from '../generate/result.ts';

type Comparable = Pick<Finding, 'property' | 'cause' | 'window' | 'alsoViolates' | 'seed' | 'text' | 'isShrunk'> & {
  readonly isKnown?: boolean;
};

/**
 * Returns the smallest finding of each property, cause and window, ordered by property. One bug can be reached through
 * many different faults, so the faults do not tell two bugs apart.
 */
export function distinctFindings<Each extends Comparable>(findings: readonly Each[]): readonly Each[] {
  const all = ranked(findings);
  const smallest = [...Map.groupBy(all, knownEntryOf).values()].map(([first]) => first!);
  // In a merge of shards, a larger finding may be the only one that stands for a further property.
  const distinct = withoutCovered([...smallest, ...all]);
  return distinct
    .map((finding) => namingOnlyCovered(finding, distinct))
    .sort((a, b) => (a.property < b.property ? -1 : Number(a.property > b.property)));
}

/** New findings take precedence, because shards that share a corpus report each other's as known. */
function ranked<Each extends Comparable>(findings: readonly Each[]): readonly Each[] {
  const faults = new Map(findings.map((finding) => [finding, signatureOf(finding.text).faults]));
  return findings.toSorted(
    (a, b) =>
      Number(b.isShrunk) - Number(a.isShrunk) ||
      Number(a.isKnown ?? false) - Number(b.isKnown ?? false) ||
      faults.get(a)! - faults.get(b)! ||
      (b.alsoViolates?.length ?? 0) - (a.alsoViolates?.length ?? 0) ||
      a.seed - b.seed,
  );
}

/**
 * Drops a finding if earlier ones violate all its properties. A failure that needs fewer faults comes first, and so
 * stays: it may be a different bug that occurs in many scenarios.
 */
function withoutCovered<Each extends Comparable>(findings: readonly Each[]): readonly Each[] {
  const covered = new Set<string>();
  return findings.filter((finding) => {
    const names = [knownEntryOf(finding), ...(finding.alsoViolates ?? [])];
    const isNew = names.some((name) => !covered.has(name));
    for (const name of names) covered.add(name);
    return isNew;
  });
}

function namingOnlyCovered<Each extends Comparable>(finding: Each, distinct: readonly Each[]): Each {
  const { alsoViolates = [], ...rest } = finding;
  const covered = alsoViolates.filter((other) => !distinct.some(({ property }) => property === other));
  return { ...rest, ...(covered.length > 0 && { alsoViolates: covered }) } as Each;
}
