// What the rules about a nemesis share.
import type { NemesisEntry, NemesisPlan } from '../../../faults/fault.ts';
import { mayStopOneOf } from '../../../faults/majority-guard.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { drawnFrom } from '../../../scenario/sections/topology.ts';
import type { Firings } from './firings.ts';

/** With fewer seeds, a random fault is too often idle by chance. */
export const ENOUGH_SEEDS = 10;

export const RUN_MORE_SEEDS = 'To test this kind of fault, run more seeds';

/** Returns the nemesis if any of its entries has fired. Otherwise, `silentFaults` reports every entry. */
export function firedNemesis({ scenario: { nemesis }, evidence }: Firings): NemesisPlan | null {
  return nemesis?.entries.some(({ path }) => evidence.fired.has(path)) ? nemesis : null;
}

/** Returns the finding about a fault that may have been idle by chance. A sweep that has failed needs no further seeds. */
export function byChance<const Data>(data: Data, { seeds }: Firings): readonly (Data & { kind: 'idle-by-chance' })[] {
  return seeds.failed > 0 ? [] : [{ ...data, kind: 'idle-by-chance' }];
}

/** Whether `keep: majority` rules out every target of the entry, because the cluster can spare none of its members. */
export function isForbidden(scenario: Scenario, entry: NemesisEntry): boolean {
  const { keepMajority, subject } = entry;
  if (!keepMajority || subject.kind !== 'target') return false;
  const { protocol, options } = scenario;
  const members = memberNames(scenario);
  if (mayStopOneOf(members.length, entry, protocol.tolerates !== undefined)) return false;
  const { target } = subject;
  const hitsMember =
    (target.kind === 'any' && (target.of === null || target.of === protocol.countedRole)) ||
    (target.kind === 'role' && target.role === protocol.countedRole) ||
    (target.kind === 'node' && members.includes(target.name));
  return hitsMember && (protocol.tolerates?.(members.length, options) ?? Math.floor((members.length - 1) / 2)) === 0;
}

export function whyForbidden(scenario: Scenario): string {
  return `'keep: majority' lets no node fail in a cluster of ${memberNames(scenario).length}`;
}

export function memberNames({ protocol, nodes }: Scenario): readonly string[] {
  return drawnFrom({ protocol, servers: nodes }).map(({ name }) => name);
}
