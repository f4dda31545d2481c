// Recognises the situations of a run in which a preset is known to differ from its product.

import type { FaultEntry, NemesisEntry, Target } from '../../../faults/fault.js';
import { faultOf, keepsDown, stopsNodes } from '../../../faults/traits.js';
import { isSlow } from '../../../faults/verbs/disk.js';
import { FAILOVER_TIME } from '../../../metrics/leadership/leadership.js';
import { findPreset } from '../../../protocols/presets/index.js';
import type { Situation } from '../../../protocols/presets/preset.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Distribution } from '../../../sim/random/distribution.js';
import { faultsDuring, isHarmful } from '../../active-faults.js';
import type { FaultEpisode, RunResult } from '../../run-result.js';

/** One firing of a fault, with what its run recorded about it. */
interface Incident extends Entry {
  readonly lengthUs: number;
  readonly hasEnded: boolean;
  /** Whether another node took over before the fault ended. */
  readonly replacedLeader: boolean;
  /** Counts the servers that had a fault of some kind when this one started. */
  serversWith(isOfKind: (entry: Entry) => boolean): number;
}

type Entry = Pick<FaultEntry, 'verb' | 'subject' | 'modifiers'>;
type Recogniser = (incident: Incident, scenario: Scenario) => boolean;

const RECOGNISERS: Readonly<Record<Situation, Recogniser>> = {
  'all-restarted': ({ hasEnded, serversWith }, { nodes }) =>
    hasEnded && nodes.length > 1 && serversWith(keepsDown) === nodes.length,

  'slow-disks': ({ serversWith }, { nodes }) => nodes.length > 1 && serversWith(slowsDisk) > nodes.length / 2,

  'leader-disk-hung': (incident, { protocol }) => {
    if (incident.modifiers.stall !== true) return slowsDisk(incident) && incident.replacedLeader;
    return incident.replacedLeader || isAimedAt(protocol.leaderRole!, incident);
  },

  'lease-outlasted': (incident, scenario) => {
    const leaseUs = (scenario.options.electionTimeout as Distribution).min / 2;
    if (incident.replacedLeader || incident.lengthUs < leaseUs || scenario.nodes.length === 1) return false;
    if (keepsDown(incident))
      return !isAimedAt(scenario.protocol.leaderRole!, incident) && leavesMinority(incident, scenario);
    const silences = stopsNodes(incident) || cutsLinks(incident);
    return silences && (!isAimedAt('follower', incident) || leavesMinority(incident, scenario));
  },

  'followers-unheard': (incident, scenario) => {
    if (!outlastsSyncLimit(incident, scenario)) return false;
    const isPause = stopsNodes(incident) && !keepsDown(incident);
    return isPause ? leavesMinority(incident, scenario) : deafens(incident);
  },

  'long-network-failure': (incident, scenario) => {
    if (!cutsLinks(incident) || deafens(incident)) return false;
    return incident.hasEnded && !incident.replacedLeader && outlastsSyncLimit(incident, scenario);
  },
};

/** Returns the situations that occurred in a run and that concern the scenario's preset. */
export function situationsIn(run: RunResult, scenario: Scenario): readonly Situation[] {
  const wanted = (findPreset(scenario.preset ?? '')?.differences ?? []).flatMap(({ concerns }) => {
    if (concerns === 'clients' || !('situation' in concerns)) return [];
    return concerns.withMark === undefined || run.marks.includes(concerns.withMark) ? [concerns.situation] : [];
  });
  if (wanted.length === 0) return [];
  const incidents = incidentsOf(run, scenario);
  return wanted.filter((situation) => incidents.some((incident) => RECOGNISERS[situation](incident, scenario)));
}

export function entriesOf({ faults, nemesis }: Scenario): readonly (FaultEntry | NemesisEntry)[] {
  return [...faults, ...(nemesis?.entries ?? [])];
}

function incidentsOf(run: RunResult, scenario: Scenario): readonly Incident[] {
  const entries = new Map(entriesOf(scenario).map((entry) => [entry.path, entry]));
  const serversOf = (some: readonly FaultEpisode[]): number =>
    scenario.nodes.filter(({ name }) => some.some(({ nodes }) => nodes.includes(name))).length;
  const faults = run.faults.filter((fault) => entries.has(fault.entry) && isHarmful(fault) && serversOf([fault]) > 0);
  const failovers = (run.metrics[FAILOVER_TIME] ?? []).filter(({ value }) => value !== null);
  return faults.map(({ id, entry, startUs, endUs }) => {
    const untilUs = endUs ?? run.virtualTimeUs;
    return {
      ...entries.get(entry)!,
      lengthUs: untilUs - startUs,
      hasEnded: endUs !== null,
      // The samples in older reports have no period.
      replacedLeader: failovers.some(({ fault, period }) => fault === id && (period?.untilUs ?? 0) <= untilUs),
      serversWith(isOfKind) {
        const active = faultsDuring({ fromUs: startUs, untilUs: startUs + 1 }, faults);
        return serversOf(active.filter((other) => isOfKind(entries.get(other.entry)!)));
      },
    };
  });
}

function slowsDisk(entry: Entry): boolean {
  return faultOf(entry).altersDisks === true && isSlow(entry.modifiers);
}

function cutsLinks(entry: Entry): boolean {
  return faultOf(entry).cutsLinks === true;
}

function isolates(entry: Entry): boolean {
  return cutsLinks(entry) && entry.subject.kind === 'target';
}

/** Whether some servers are running and connected, but too few for a quorum. */
function leavesMinority({ serversWith }: Incident, { nodes }: Scenario): boolean {
  const left = nodes.length - serversWith((entry) => stopsNodes(entry) || isolates(entry));
  return left > 0 && left <= nodes.length / 2;
}

/** Whether the fault singles out one holder of a role: as its target, as an end of its links or as a group. */
function isAimedAt(role: string, { subject }: Incident): boolean {
  const isHolder = (target: Target): boolean =>
    (target.kind === 'role' && target.role === role) ||
    (target.kind === 'any' && target.count === 1 && target.of === role);
  if (subject.kind === 'target') return isHolder(subject.target);
  if (subject.kind === 'link') return isHolder(subject.from) || isHolder(subject.to);
  if (subject.kind !== 'groups' || subject.groups.kind !== 'groups') return false;
  return subject.groups.groups.some((group) => group.length === 1 && group.every(isHolder));
}

/** Whether the fault blocks the messages to a node that may be the leader, which can still send. */
function deafens(incident: Incident): boolean {
  const { subject } = incident;
  return (
    cutsLinks(incident) && subject.kind === 'link' && subject.to.kind !== 'all' && !isAimedAt('follower', incident)
  );
}

function outlastsSyncLimit({ lengthUs }: Incident, { options }: Scenario): boolean {
  return lengthUs >= (options.syncLimit as number);
}
