// The default deadlines allow for the longer timeouts of single nodes, but only if a recovery can depend on those nodes.
// A user may also set such a timeout to choose the leader, and a needlessly late deadline would then hide a stall.

import type { FaultEntry, NemesisEntry, Target } from '../faults/fault.js';
import { faultOf, stopsNodes } from '../faults/traits.js';
import { majorityOf } from '../protocols/kit/quorum.js';
import type { Microseconds } from '../sim/message.js';
import { optionsInUse } from './options-in-use.js';
import { recoveryAllowanceUs, withOwnAllowance } from './recovery-allowance.js';
import type { Scenario } from './scenario.js';
import type { ProtocolChoice } from './sections/topology.js';

type Cluster = Pick<Scenario, 'nodes' | 'nodeOptions' | 'faults' | 'nemesis'>;

/** A node that needs longer is meant never to act, and waiting for it would make every failing seed slow. */
const LONGEST_NODE_ALLOWANCE_US = 180_000_000;

const ANY_NUMBER = Number.POSITIVE_INFINITY;

export function slowestNodeOf(choice: ProtocolChoice, cluster: Cluster): Pick<Scenario, 'slowestNodeUs'> {
  const { protocol } = choice;
  const allowanceOf = (options: Scenario['options']): Microseconds =>
    recoveryAllowanceUs(withOwnAllowance({ protocol, options }));
  const survivors = Object.entries(cluster.nodeOptions ?? {}).filter(([name]) => !isStoppedForGood(name, cluster));
  const nodeOptions = Object.fromEntries(survivors);
  const ascending = cluster.nodes
    .map(({ name }) => allowanceOf({ ...choice.options, ...nodeOptions[name] }))
    .sort((one, other) => one - other);
  const enough = enoughServers(choice, cluster);
  const needed =
    enough <= ascending.length
      ? ascending.slice(0, enough)
      : optionsInUse(choice, { ...cluster, nodeOptions }).map(allowanceOf);
  // Every detector has to act, however long it takes.
  const acting = needed.filter((allowanceUs) => protocol.isDetector || allowanceUs <= LONGEST_NODE_ALLOWANCE_US);
  const slowestNodeUs = Math.max(0, ...acting);
  return slowestNodeUs > allowanceOf(choice.options) ? { slowestNodeUs } : {};
}

/** Whether every run stops this node for ever. */
function isStoppedForGood(name: string, { faults }: Cluster): boolean {
  if (faults.some((entry) => faultOf(entry).endsOthers)) return false;
  const names = (target: Target): boolean =>
    target.kind === 'list' ? target.targets.some(names) : target.kind === 'node' && target.name === name;
  return faults
    .filter((entry) => stopsNodes(entry) && entry.lasts === 'forever' && entry.timing.kind === 'at')
    .some(({ subject }) => subject.kind === 'target' && names(subject.target));
}

/**
 * Returns a number of servers among which a majority is always left unchanged. If all servers are alike, any majority
 * can elect a leader.
 */
function enoughServers({ protocol }: ProtocolChoice, { nodes, faults, nemesis }: Cluster): number {
  if (protocol.leaderRole === null || nodes.some(({ role }) => role !== null)) return ANY_NUMBER;
  if (nemesis?.entries.some(outlastsRun)) return ANY_NUMBER;
  return faults.filter(outlastsRun).reduce((sum, entry) => sum + mostHitBy(entry), majorityOf(nodes.length));
}

function outlastsRun(entry: FaultEntry | NemesisEntry): boolean {
  const isLasting = faultOf(entry).isLasting?.(entry.modifiers) === true;
  return isLasting || entry.lasts === 'forever' || entry.subject.kind === 'membership';
}

function mostHitBy({ subject, timing }: FaultEntry): number {
  const repeats = timing.kind === 'at' && timing.repeatUs !== undefined;
  return subject.kind === 'target' && !repeats ? mostIn(subject.target) : ANY_NUMBER;
}

function mostIn(target: Target): number {
  if (target.kind === 'list') return target.targets.reduce((sum, each) => sum + mostIn(each), 0);
  if (target.kind === 'any') return target.count;
  return ['node', 'role', 'party'].includes(target.kind) ? 1 : ANY_NUMBER;
}
