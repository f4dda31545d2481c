import { plural } from '../../../core/base/text/quantities.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { describeCommand, entryOfEpoch, listed } from '../../../core/protocol/picture-labels.ts';
import type { Entry } from './messages.ts';

/** Replicas report `committed` and `isCaughtUp`, and masters report `suspected`. */
type State = {
  readonly configuration: number;
  readonly chain: readonly string[];
  readonly committed?: number;
  readonly isCaughtUp?: boolean;
  readonly suspected?: readonly string[];
};

function positionOf(name: string, chain: readonly string[]): string {
  if (!chain.includes(name)) return 'spare';
  if (chain.length === 1) return 'head and tail';
  return name === chain[0] ? 'head' : name === chain.at(-1) ? 'tail' : 'middle';
}

export const chainPicture: PictureDefinition<State> = {
  layout: 'chain',
  epochName: 'configuration',
  // Each node's label shows its position according to its own configuration, which may be out of date.
  node({ name, status }) {
    const { configuration, chain, isCaughtUp, suspected } = status!;
    const details = [`configuration ${configuration}`];
    if (suspected !== undefined && suspected.length > 0) details.push(`suspects ${listed(suspected)}`);
    if (isCaughtUp === false && chain.includes(name)) details.push('catching up');
    return { text: suspected === undefined ? positionOf(name, chain) : 'master', details, colour: configuration };
  },
  log: {
    legend: 'number and colour: configuration',
    entry: ({ number, request }: Entry) => entryOfEpoch(number, describeCommand(request)),
    committed: ({ committed = 0 }) => committed,
  },
  cluster() {
    let newest: State = { configuration: 0, chain: [] };
    return {
      draw(nodes) {
        for (const { status } of nodes)
          if (status !== null && status.configuration > newest.configuration) newest = status;
        const { configuration, chain } = newest;
        return {
          headline: { text: `chain of ${plural(chain.length, 'replica')}`, colour: configuration },
          detail: `newest configuration: ${configuration}`,
          order: chain,
          arrows: chain.slice(1).map((to, index) => ({ from: chain[index]!, to, colour: configuration })),
        };
      },
    };
  },
};
