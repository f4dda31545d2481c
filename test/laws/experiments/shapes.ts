import { expect } from 'vitest';
import { sized } from '../../size.ts';
import { SHAPES } from '../grid/features.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct, groupBy, nodeNames } from '../model/collections.ts';
import { linkName, reportedLinks } from '../model/link-names.ts';
import type { Fields } from '../model/scenario.ts';
import { sweep } from '../simulate.ts';
import { labelOf } from './readings.ts';
import { expectEven } from './statistics.ts';

interface Cluster {
  readonly members: readonly string[];
  readonly fields?: Fields;
  readonly faults?: readonly Fields[];
}

interface Partition {
  readonly size: number;
  /** The different sets of members that a member reaches, smallest first. */
  readonly views: readonly (readonly string[])[];
  readonly isSymmetric: boolean;
  reachedBy(node: string): readonly string[];
}

/** Two nodes have no minority, ring or bridge. */
const SIZES = sized([3, 4, 7], [3, 4, 5, 6, 7]);

const HELPED = [
  { helper: 'coordinator1', members: nodeNames(5, 'participant'), fields: { protocol: 'two-phase-commit' } },
  { helper: 'view1', members: nodeNames(3), fields: { protocol: 'primary-backup' } },
];

const DEFINITIONS: Readonly<Record<string, (partition: Partition) => boolean>> = {
  halves: (partition) => isSplit(partition) && imbalanceOf(partition) <= 1,
  'majority-minority': (partition) => isSplit(partition) && imbalanceOf(partition) > 0,
  'majorities-ring': (partition) => isRing(partition) && partition.isSymmetric,
  bridge: isBridge,
  random: isSplit,
  jepsen: isJepsen,
};

export const shapeLaws: readonly Experiment[] = [
  {
    name: 'shape-has-its-definition',
    statement: 'A named partition divides the members as the manual defines it, also if one of them is down.',
    covers: ['partition'],
    test() {
      expect(distinct(Object.keys(DEFINITIONS))).toEqual(distinct(SHAPES));
      const healthy = SIZES.map((size) => ({ members: nodeNames(size) }));
      const damaged = healthy.map((cluster) => ({ ...cluster, faults: [{ at: '1ms', crash: 'n1' }] }));
      for (const [cluster, shape] of combinations([...healthy, ...damaged, ...HELPED], SHAPES)) {
        const wrong = partitionsOf(cluster, shape, sized(5, 40)).filter((each) => !DEFINITIONS[shape]!(each));
        expect(wrong, labelOf(shape, cluster)).toEqual([]);
      }
    },
  },
  {
    name: 'helper-joins-a-side',
    statement: 'A coordinator or view service joins either side of a split, and stays connected in a ring or a bridge.',
    test() {
      for (const [cluster, shape] of combinations(HELPED, SHAPES)) {
        const partitions = partitionsOf(cluster, shape, sized(15, 40));
        for (const partition of partitions) {
          const allowed = isSplit(partition) ? partition.views : [cluster.members];
          expect(allowed, labelOf(shape, cluster)).toContainEqual(partition.reachedBy(cluster.helper));
        }
        const sides = partitions.filter(isSplit).map((partition) => partition.reachedBy(cluster.helper).length);
        expect(distinct(sides), labelOf(shape, cluster)).not.toHaveLength(1);
      }
    },
  },
  {
    name: 'sides-are-random',
    statement: 'Every member is equally likely to be in the minority, and `random` produces groups of every size.',
    test() {
      const members = nodeNames(6);
      const smallSides = (shape: string) => partitionsOf({ members }, shape, 60).map(({ views }) => views[0]!);
      expectEven(smallSides('majority-minority').flat(), members);
      expect(distinct(smallSides('random').map(({ length }) => length))).toEqual([1, 2, 3]);
    },
  },
];

function partitionsOf({ members, fields, faults = [] }: Cluster, shape: string, seeds: number): Partition[] {
  const size = members.length;
  const scenario = { ...fields, nodes: size, faults: [...faults, { at: '2ms', partition: shape }] };
  return sweep({ ...scenario, run: { for: '4ms', settle: '1ms' } }, seeds).map((run) => {
    const links = run.faults.flatMap(reportedLinks);
    const isCut = (from: string, to: string) => links.includes(linkName({ from, to }));
    const reachedBy = (node: string) => members.filter((member) => !isCut(node, member));
    const views = [...groupBy(members.map(reachedBy), String).values()].map(([view]) => view!);
    const isSymmetric = run.faults.flatMap(({ cut }) => cut).every(([from, to]) => isCut(to, from));
    return { size, views: views.sort((a, b) => a.length - b.length), isSymmetric, reachedBy };
  });
}

function imbalanceOf({ views }: Partition): number {
  return views[1]!.length - views[0]!.length;
}

function isSplit({ size, views, isSymmetric }: Partition): boolean {
  return isSymmetric && views.length === 2 && views.flat().length === size;
}

function isRing({ size, views }: Partition): boolean {
  return views.length === size && views[0]!.length > size / 2;
}

function isBridge(partition: Partition): boolean {
  const { size, views, isSymmetric } = partition;
  if (!isSymmetric || views.length !== 3) return false;
  const shared = views[0]!.filter((node) => views[1]!.includes(node));
  return shared.length === 1 && views[2]!.length === size && imbalanceOf(partition) <= 1;
}

function isJepsen(partition: Partition): boolean {
  const { size, views, isSymmetric } = partition;
  // Jepsen's ring of three nodes is one-way.
  if (isRing(partition)) return isSymmetric || size === 3;
  const { length } = views[0]!;
  return isSplit(partition) && (length === 1 || length < size / 3 || imbalanceOf(partition) <= 1);
}
