// Describes a scenario in the terms in which a preset declares its caveats.
import type { FaultEntry, FaultSubject, NemesisEntry, Target } from '../faults/fault.ts';
import { faultOf } from '../faults/traits.ts';
import type { PresetUsage, UsedFault } from '../protocol/presets/caveats.ts';
import { majorityOf } from '../protocol/quorum.ts';
import type { Scenario } from './scenario.ts';
import { optionsFor } from './server-plans.ts';

const MEDIAN = 0.5;

/** @param marks those that the runs have reached */
export function presetUsageOf(scenario: Scenario, marks: PresetUsage['marks']): PresetUsage {
  const { clients, faults, nemesis, nodes, nodeOptions = {}, presetInput } = scenario;
  return {
    hasClients: clients.count > 0,
    faults: [...faults, ...(nemesis?.entries ?? [])].map((entry) => usedFault(entry, scenario)),
    servers: nodes.map((server) => optionsFor(scenario, server)),
    nodeOptions: Object.values(nodeOptions).flatMap(Object.keys),
    input: presetInput,
    marks,
  };
}

function usedFault(entry: FaultEntry | NemesisEntry, scenario: Scenario): UsedFault {
  const targets = targetsOf(entry.subject);
  return {
    verb: entry.verb,
    modifiers: Object.keys(entry.modifiers),
    hitsStore: targets.some((target) => namesStore(target, scenario)),
    hitsFollower: targets.some(isFollower),
    majoritySyncUs: majoritySyncOf(entry, scenario),
  };
}

function majoritySyncOf(entry: FaultEntry | NemesisEntry, scenario: Scenario): number | null {
  const { modifiers, subject } = entry;
  const { slow, sync } = modifiers as { readonly slow?: number; readonly sync?: number };
  if (!faultOf(entry).altersDisks || subject.kind !== 'target' || (slow ?? sync) === undefined) return null;
  if (countOf(subject.target, scenario) <= scenario.nodes.length / 2) return null;
  return (sync ?? scenario.disk.sync.quantile(MEDIAN)) * (slow ?? 1);
}

/** The number of servers that a target hits while the cluster has one leader. */
function countOf(target: Target, scenario: Scenario): number {
  const { nodes, regions = {} } = scenario;
  switch (target.kind) {
    case 'all':
      return target.of === scenario.protocol.leaderRole ? 1 : nodes.length;
    case 'majority':
      return majorityOf(nodes.length);
    case 'any':
      return target.count;
    case 'region':
      return nodes.filter(({ name }) => regions[target.region]?.includes(name)).length;
    case 'list':
      return target.targets.reduce((sum, each) => sum + countOf(each, scenario), 0);
    default:
      return 1;
  }
}

function isFollower(target: Target): boolean {
  if (target.kind === 'list') return target.targets.some(isFollower);
  return target.kind === 'role' ? target.role === 'follower' : 'of' in target && target.of === 'follower';
}

function targetsOf(subject: FaultSubject): readonly Target[] {
  if (subject.kind === 'target') return [subject.target];
  if (subject.kind === 'link') return [subject.from, subject.to];
  if (subject.kind !== 'groups' || subject.groups.kind !== 'groups') return [];
  // The rest of a partition is the side from which the named nodes are cut off.
  return subject.groups.groups.flat().filter((target) => !('isEveryServer' in target));
}

function namesStore(target: Target, scenario: Scenario): boolean {
  const store = scenario.protocol.appointingRole;
  if (store === undefined) return false;
  switch (target.kind) {
    case 'node':
      return scenario.nodes.some(({ name, role }) => name === target.name && role === store);
    case 'role':
      return target.role === store;
    case 'any':
      return target.of === store;
    case 'all':
      return target.of === store || target.isEveryServer === true;
    case 'list':
      return target.targets.some((each) => namesStore(each, scenario));
    default:
      return false;
  }
}
