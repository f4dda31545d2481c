import { isSameKind, signatureOf } from '../../../platform/corpus/signature.js';
import { knownEntryOf } from '../../../runner/checks/findings.js';
import type { Finding } from '../generate/result.js';

type Comparable = Pick<Finding, 'property' | 'cause' | 'window' | 'seed' | 'text' | 'isShrunk'> & {
  readonly isKnown?: boolean;
};

/**
 * Returns the smallest finding of each cause and window or kind, ordered by property. One that is not shrunk is kept only if its
 * cause has no other. New findings take precedence, because shards that share a corpus report each other's as known.
 */
export function distinctFindings<Each extends Comparable>(findings: readonly Each[]): readonly Each[] {
  const signatures = new Map(findings.map((finding) => [finding, signatureOf(finding.text)]));
  const ranked = findings.toSorted(
    (a, b) =>
      (a.property < b.property ? -1 : Number(a.property > b.property)) ||
      Number(b.isShrunk) - Number(a.isShrunk) ||
      Number(a.isKnown ?? false) - Number(b.isKnown ?? false) ||
      signatures.get(a)!.faults - signatures.get(b)!.faults ||
      a.seed - b.seed,
  );
  const covers = (earlier: Each, later: Each) =>
    knownEntryOf(earlier) === knownEntryOf(later) &&
    (!later.isShrunk || later.window !== undefined || isSameKind(signatures.get(earlier)!, signatures.get(later)!));
  return ranked.filter((later, index) => !ranked.slice(0, index).some((earlier) => covers(earlier, later)));
}
