import { plural } from '../../../base/text/quantities.ts';
import { isPart } from '../../facts/scope.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'leader-counts'> {
  readonly counts: readonly { readonly node: string; readonly times: number }[];
}

/** Says how often each node took over as the leader. A run records that only if its nodes differ. */
export const leaderCounts: Rule<Found> = {
  kinds: {
    'leader-counts': {
      says: ['these nodes became the'],
      when: 'The nodes differ, so the line says how often each took over as the leader.',
      severity: 'note',
      isDetail: true,
    },
  },
  start({ nodes }) {
    const takeovers = new Map<string, number>();
    return {
      add({ leaders = {} }) {
        for (const [node, times] of Object.entries(leaders)) takeovers.set(node, (takeovers.get(node) ?? 0) + times);
      },
      finish({ scope }) {
        const leaders = nodes.filter(({ name }) => takeovers.has(name));
        const counts = leaders.map(({ name }) => ({ node: name, times: takeovers.get(name)! }));
        return isPart(scope) || counts.length === 0 ? [] : [{ kind: 'leader-counts', counts }];
      },
    };
  },
  word({ counts }, { scenario }) {
    const list = counts.map(({ node, times }) => `${node} ${plural(times, 'time', 'times')}`).join(', ');
    return { message: `these nodes became the ${scenario.protocol.leaderRole}: ${list}` };
  },
};
