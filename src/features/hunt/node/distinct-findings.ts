import { signatureOf } from '../../../platform/corpus/signature.js';
import { knownEntryOf } from '../../../runner/checks/findings.js';
import type { Finding } from '../generate/result.js';

type Comparable = Pick<Finding, 'property' | 'cause' | 'window' | 'seed' | 'text' | 'isShrunk'> & {
  readonly isKnown?: boolean;
};

/**
 * Returns the smallest finding of each property, cause and window, ordered by property. One bug can be reached through
 * many different faults, so the faults do not tell two bugs apart. New findings take precedence, because shards that share
 * a corpus report each other's as known.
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
  return [...Map.groupBy(ranked, knownEntryOf).values()].map(([smallest]) => smallest!);
}
