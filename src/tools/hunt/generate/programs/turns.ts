import type { BaseScenario } from '../base-scenario.ts';
import type { Profile } from '../profile.ts';
import { fileChanges, type Strategy } from '../strategies/index.ts';
import { inserted } from '../strategies/rotation.ts';
import type { ProgramProfile } from './observations.ts';
import { reportedStrategies } from './reported.ts';
import { diskErrors, fileOperations, survivesDiskErrors } from './storage.ts';
import { tierStrategies } from './tiers.ts';

/** One in this many scenarios is of the named kind. Replicas mask most mistakes in the storage of one server. */
const PERIODS = { storageAlone: 3, storage: 7, tiers: 2, reported: 2 };

/** Maps the index of a scenario to a kind of scenario that only programs get, or to an index among the other kinds. */
export function turnForPrograms(index: number, base: BaseScenario, profile: Profile): Strategy | number {
  const aimed = base.scenario.nodes.length > 1 ? reportedStrategies(profile, base) : [];
  if (aimed.length === 0) return usualTurn(index, base, profile.programs!);
  const round = Math.floor(index / PERIODS.reported);
  return index % PERIODS.reported === 0
    ? aimed[round % aimed.length]!
    : usualTurn(index - round - 1, base, profile.programs!);
}

function usualTurn(index: number, base: BaseScenario, { writers }: ProgramProfile): Strategy | number {
  const kinds = [...(survivesDiskErrors(base.scenario.protocol) ? [diskErrors] : []), fileOperations, fileChanges];
  const period = base.scenario.nodes.length === 1 ? PERIODS.storageAlone : PERIODS.storage;
  const turn = writers.length === 0 ? index : inserted(index, period, kinds);
  return typeof turn === 'number' && base.hasTiers ? inserted(turn, PERIODS.tiers, tierStrategies) : turn;
}
