// The faults from which compound scenarios are built. Durations are multiples of the protocol's timeout.
import type { Document } from '../../../../core/scenario/index.ts';
import { type PatternContext, quickRestart } from '../pattern.ts';

/** Returns the entries of one fault at one node, without their timing. */
export type NodeFault = (context: PatternContext, node: string, lasts: string) => readonly Document[];

export const restart: NodeFault = (context, node) => [
  context.draws.chance(0.5) ? { restart: node } : quickRestart(context, node),
];

export const crash: NodeFault = (_, node, lasts) => [{ crash: node, torn: true, for: lasts }];

export const pause: NodeFault = (_, node, lasts) => [{ pause: node, for: lasts }];

export const isolation: NodeFault = (_, node, lasts) => [{ isolate: node, for: lasts }];

export const cutLink: NodeFault = (_, node, lasts) => [{ partition: [[node], ['any']], for: lasts }];

export const oneWayCut: NodeFault = ({ draws }, node, lasts) => [{ block: draws.pick(linksOf(node)), for: lasts }];

/** Unlike an isolation, total loss lets the messages that are already in flight arrive. */
export const totalLoss: NodeFault = (_, node, lasts) =>
  linksOf(node).map((link) => ({ link, loss: '100%', for: lasts }));

export const slowLinks: NodeFault = ({ draws, time }, node, lasts) => [
  { link: draws.pick(linksOf(node)), delay: time.range(0, draws.logBetween(1, 6)), for: lasts },
];

/** A process that resumes without its links cannot learn that it has been replaced. */
export const suspension: NodeFault = ({ draws, time }, node) => {
  const paused = draws.between(1.5, 2.5);
  return [
    { isolate: node, for: time.exactly(paused + draws.between(0.3, 1)) },
    { pause: node, for: time.exactly(paused) },
  ];
};

function linksOf(node: string): readonly Document[] {
  return [
    { from: node, to: 'all' },
    { from: 'all', to: node },
  ];
}
