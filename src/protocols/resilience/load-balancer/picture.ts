import { plural } from '../../../core/base/text/quantities.ts';
import type { NodeLabel } from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { listed } from '../../../core/protocol/picture-labels.ts';

type ServerState = { readonly phase: string; readonly open: number; readonly workers: number; readonly queue: number };
type State =
  | ServerState
  | { readonly rotation: readonly string[]; readonly open: number }
  | { readonly unhealthy: readonly string[] };

const queuedAt = ({ open, workers }: ServerState) => Math.max(0, open - workers);

function serverLabel(state: ServerState): NodeLabel {
  const { phase, open, workers, queue } = state;
  const queued = queuedAt(state);
  const details = [`${open - queued} of ${workers} busy · ${queued} queued`];
  const gauge = open / (workers + queue);
  if (gauge >= 1) return { text: 'full', details, gauge, colour: 'bad', isHighlighted: true };
  return { text: phase, details, gauge, colour: queued > 0 ? 'warn' : phase === 'serving' ? 'good' : 0 };
}

export const loadBalancerPicture: PictureDefinition<State> = {
  node({ role, status }) {
    const state = status!;
    if ('phase' in state) return serverLabel(state);
    if ('rotation' in state) return { text: role, details: [`${state.open} in flight`], colour: 'accent' };
    const details = state.unhealthy.length === 0 ? [] : [`omits ${listed(state.unhealthy)}`];
    return { text: role, details, colour: 'plain' };
  },
  cluster: () => ({
    draw(nodes) {
      const queued = nodes.reduce((sum, { status }) => sum + (status && 'phase' in status ? queuedAt(status) : 0), 0);
      return {
        headline: { text: `${plural(queued, 'request')} queued`, colour: queued === 0 ? 'plain' : 'warn' },
        detail: 'arrows: servers in rotation',
        arrows: nodes.flatMap(({ name, status }) =>
          status && 'rotation' in status ? status.rotation.map((to) => ({ from: name, to, colour: 0 })) : [],
        ),
      };
    },
  }),
};
