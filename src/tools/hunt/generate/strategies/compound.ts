import { contendingClients, periodicWriters, roamingClients, slowClients, steadyClients } from '../client-patterns.ts';
import { episodesUnderLoad, episodesWhileIdle } from '../compound/episodes.ts';
import * as fates from '../compound/fates.ts';
import { byzantineNodes } from '../fault-patterns.ts';
import type { Strategy } from './strategy.ts';

// These strategies aim at no particular bug. They draw from one grammar: a series of episodes, in which several faults
// overlap, and a fate for some types of message. A scenario has only a few rules, so that the cluster still makes progress.

export const compound: Strategy = {
  name: 'compound',
  varies: 'modes',
  disturbsNetwork: true,
  prefersFastHardware: true,
  faults: [
    [episodesUnderLoad, 0.85],
    [fates.disturbedMessages, 0.7],
    [fates.restartsAtMessages, 0.3],
    [fates.interruptedMessage, 0.5],
    [fates.interruptedStep, 0.35],
    [byzantineNodes, 0.8],
  ],
  clients: [
    [roamingClients, 4],
    [steadyClients, 2],
    [slowClients, 1],
    [contendingClients, 1],
  ],
  sizes: [3, 3, 3, 3, 5],
  length: [14, 28],
  liveness: 'none',
};

/** Steady writes would repair the state, or reveal a new leader, before a read could show the damage. */
export const compoundWhileIdle: Strategy = {
  ...compound,
  name: 'compound-idle',
  needs: 'leadership',
  needsFastHardware: true,
  faults: [
    [episodesWhileIdle, 1],
    [fates.disturbedMessages, 0.25],
    [fates.restartsAtMessages, 0.7],
    [byzantineNodes, 0.8],
  ],
  clients: [[periodicWriters, 1]],
  sizes: [3],
  length: [20, 30],
};
