import type { Fields } from '../../../core/options/fields.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';

type Options = { readonly phase1Quorum?: unknown; readonly phase2Quorum?: unknown };

/**
 * The two phases may have quorums of different sizes, because only quorums of different phases need to intersect
 * (Howard, Malkhi & Spiegelman, "Flexible Paxos: Quorum Intersection Revisited", 2016).
 */
export const quorumOptions = {
  phase1Quorum: {
    kind: 'count',
    default: null,
    atLeast: 1,
    about:
      'number of promises that a proposer needs before it proposes a value; a majority of the acceptors if omitted',
  },
  phase2Quorum: {
    kind: 'count',
    default: null,
    atLeast: 1,
    about: 'number of votes in one ballot that choose a value; a majority of the acceptors if omitted',
  },
} as const satisfies Fields;

/** Returns the number of acceptors that must respond in a phase. */
export function quorumOf(phase: 1 | 2, options: Options | undefined, acceptors: number): number {
  const size = phase === 1 ? options?.phase1Quorum : options?.phase2Quorum;
  return typeof size === 'number' ? size : majorityOf(acceptors);
}

export function usesMajorities({ phase1Quorum, phase2Quorum }: Options): boolean {
  return phase1Quorum == null && phase2Quorum == null;
}

/** Warns about quorums that cannot be reached, or that need not intersect. */
export function quorumWarnings(options: Options, { nodes, roles }: Surroundings): readonly string[] {
  const acceptors = nodes ?? roles?.filter((role) => role === 'acceptor').length;
  if (acceptors === undefined || usesMajorities(options)) return [];
  const promises = quorumOf(1, options, acceptors);
  const votes = quorumOf(2, options, acceptors);
  if (Math.max(promises, votes) > acceptors) {
    const name = promises > acceptors ? 'phase1Quorum' : 'phase2Quorum';
    return [`'${name}' exceeds the number of acceptors (${acceptors}), so no value can be chosen`];
  }
  if (promises + votes > acceptors) return [];
  return [
    `quorums of ${promises} and ${votes} out of ${acceptors} acceptors need not intersect, so two values can be chosen; ` +
      `'phase1Quorum' and 'phase2Quorum' must add up to at least ${acceptors + 1}`,
  ];
}
