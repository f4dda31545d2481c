import { plural } from '../../../core/base/text/quantities.ts';
import type { ClusterPicture } from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { listed } from '../../../core/protocol/picture-labels.ts';

/** Replicas report `holds`, and the coordinator reports `number` and `suspected`. */
type State = { readonly holds?: number; readonly number?: number; readonly suspected?: readonly string[] };

/** A layout as it appears in a trace, with node names in place of IDs. */
interface NamedLayout {
  readonly number: number;
  readonly ranges: readonly { readonly holders: string[]; readonly from: unknown; readonly isWhole: boolean }[];
}

function pictureOf({ number, ranges }: NamedLayout): ClusterPicture {
  const arcs: { size: number; readonly holders: readonly string[]; readonly isMoving: boolean }[] = [];
  let moving = 0;
  for (const { holders, from, isWhole } of ranges) {
    const isMoving = from !== null || !isWhole;
    if (isMoving) moving += 1;
    const last = arcs.at(-1);
    if (last?.isMoving === isMoving && last.holders.join() === holders.join()) last.size += 1;
    else arcs.push({ size: 1, holders, isMoving });
  }
  const all = plural(ranges.length, 'range');
  return {
    headline: moving === 0 ? { text: all } : { text: `${moving} of ${all} moving`, colour: 'warn' },
    detail: `layout ${number} · one band per copy`,
    ranges: arcs,
  };
}

export const hashRingPicture: PictureDefinition<State> = {
  layout: 'ring',
  epochName: 'layout',
  node({ name, role, status }, { servers }) {
    const { holds, number, suspected = [] } = status!;
    if (holds !== undefined) {
      return { text: holds === 0 ? role : plural(holds, 'range'), colour: servers.indexOf(name) + 1 };
    }
    const details = [`layout ${number}`, ...(suspected.length === 0 ? [] : [`suspects ${listed(suspected)}`])];
    return { text: role, details, colour: 'plain' };
  },
  cluster() {
    let picture: ClusterPicture = {};
    let newest = 0;
    return {
      onEvent({ kind, name, value }) {
        if (kind !== 'cell' || name !== 'layout' || (value as NamedLayout).number <= newest) return false;
        newest = (value as NamedLayout).number;
        picture = pictureOf(value as NamedLayout);
        return true;
      },
      draw: () => picture,
    };
  },
};
