import type { Subject } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import { VotesCast } from './votes-cast.ts';

function votesAmong(shared: readonly Listener[]): VotesCast {
  return shared.find((listener) => listener instanceof VotesCast)!;
}

/** @internal */
export const CHOSEN: Subject = {
  callback: 'onDurable',
  whyIdle: 'no value was chosen',
  count: (shared) => votesAmong(shared).instancesChosen,
};

/** @internal */
export const VOTED: Subject = {
  callback: 'onDurable',
  whyIdle: 'no acceptor voted',
  count: (shared) => votesAmong(shared).instancesVoted,
};
