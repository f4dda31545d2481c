// The other strategies aim at the replicas of one role. These aim at every role of an application, and at the links
// between its roles.
import type { Document } from '../../../../core/scenario/index.ts';
import { persistentClients } from '../client-patterns.ts';
import { outage, type Pattern, percent, quickRestart } from '../pattern.ts';
import { mostlySlow, type Strategy } from '../strategies/strategy.ts';

/** Blocking only one direction loses the response to a request that has taken effect. */
const faultyLink: Pattern = ({ draws, time, profile }) => {
  const { links } = profile.programs!;
  if (links.length === 0) return [];
  const [from, to] = draws.pick(links);
  const fault = draws.pick<Document>([
    { block: { from, to } },
    { partition: [[from], [to]] },
    { link: { from, to }, delay: time.range(0, draws.logBetween(1, 8)) },
    { link: { from, to }, loss: percent(draws, 20, 60) },
  ]);
  return [{ ...fault, every: time.random(2, 6), for: time.range(0.5, draws.logBetween(2, 12)), max: 1 }];
};

const unavailableTier: Pattern = (context) => {
  const { draws, time, stoppable } = context;
  return [{ ...outage(context, draws.pick(stoppable)), every: time.random(3, 8), max: 1 }];
};

const restartedTiers: Pattern = (context) =>
  context.stoppable.map((node) => ({ ...quickRestart(context, node), every: context.time.random(4, 12) }));

const tierRestarts: Strategy = {
  name: 'tier-restarts',
  faults: [
    [restartedTiers, 1],
    [faultyLink, 0.3],
  ],
  clients: mostlySlow,
  prefersFastHardware: true,
  liveness: 'none',
};

const tierLinks: Strategy = {
  name: 'tier-links',
  faults: [
    [faultyLink, 1],
    [faultyLink, 0.5],
    [unavailableTier, 0.5],
  ],
  clients: [[persistentClients, 1]],
  liveness: 'healed',
};

export const tierStrategies = [tierRestarts, tierLinks];
