import type { FaultEntry, Groups, Target } from './fault.ts';
import { faultNamed, processOf } from './traits.ts';

/** Noun phrases for membership changes. */
const changes = { add: 'addition of', remove: 'removal of', transfer: 'leadership transfer to' } as const;

/** The noun for a verb: `isolation`, `crash`. */
export function faultNoun(verb: string): string {
  return faultNamed(verb)?.noun ?? verb;
}

export type DescribedEntry = Pick<FaultEntry, 'verb' | 'subject'> & Partial<Pick<FaultEntry, 'modifiers'>>;

/** Names what a fault affects: `n1`, or `postgres on n1`. */
export function onNodes(process: string | undefined, nodes: string): string {
  return process === undefined ? nodes : `${process} on ${nodes}`;
}

/** A fault entry as a noun phrase: `crash of the leader`, `partition into halves`, `block from n1 to n2`. */
export function describeFault(entry: DescribedEntry): string {
  const { verb, subject } = entry;
  const noun = faultNoun(verb);
  if (subject.kind === 'target')
    return `${noun} ${faultNamed(verb)?.preposition ?? 'of'} ${onNodes(processOf(entry), describeTarget(subject.target))}`;
  if (subject.kind === 'groups') return `${noun} ${describeGroups(subject.groups)}`;
  if (subject.kind === 'link') return `${noun} from ${describeTarget(subject.from)} to ${describeTarget(subject.to)}`;
  if (subject.kind === 'membership')
    return `${changes[subject.change]} ${subject.asLearner ? 'learner ' : ''}${subject.target ? describeTarget(subject.target) : subject.node}`;
  return noun;
}

/** Names what a fault waits for if it is due and has no target, such as `a leader`. */
export function describeAwaited({ subject }: DescribedEntry, leaderRole?: string | null): string {
  const roles = targetsOf(subject).flatMap(rolesIn);
  // A membership change is sent to the leader.
  if (subject.kind === 'membership' && leaderRole != null) roles.unshift(leaderRole);
  return [...new Set(roles)].map((role) => `${/^[aeiou]/.test(role) ? 'an' : 'a'} ${role}`).join(' or ') || 'a target';
}

function targetsOf(subject: DescribedEntry['subject']): readonly Target[] {
  if (subject.kind === 'link') return [subject.from, subject.to];
  if (subject.kind === 'groups') return subject.groups.kind === 'groups' ? subject.groups.groups.flat() : [];
  return 'target' in subject && subject.target !== undefined ? [subject.target] : [];
}

function rolesIn(target: Target): readonly string[] {
  if (target.kind === 'role') return [target.role];
  if (target.kind === 'list') return target.targets.flatMap(rolesIn);
  if (target.kind === 'region-of') return rolesIn(target.of);
  return (target.kind === 'any' || target.kind === 'all') && target.of !== null ? [target.of] : [];
}

function describeGroups(groups: Groups): string {
  if (groups.kind === 'groups') {
    return groups.groups.map(describeGroup).join(' | ');
  }
  return groups.shape === 'halves' ? 'into halves' : `(${groups.shape})`;
}

/** In a partition, `all` selects the nodes that no other group has. */
function describeGroup(group: readonly Target[]): string {
  const members = group.map((target) =>
    describeTarget(target, target.kind === 'all' && target.of === null ? 'the remaining' : 'all'),
  );
  return members.join(group.every(({ kind }) => kind === 'node') ? ' ' : ' and ');
}

function describeTarget(target: Target, all = 'all'): string {
  switch (target.kind) {
    case 'node':
      return target.name;
    case 'role':
      return target.isShared ? `a random ${target.role}` : `the ${target.role}`;
    case 'party':
      return `the ${target.party}`;
    case 'region':
      return `region ${target.region}`;
    case 'region-of':
      return `the region of ${describeTarget(target.of)}`;
    case 'any': {
      const role = target.of ?? target.among?.role ?? 'node';
      return target.count === 1 ? `a random ${role}` : `${target.count} random ${role}s`;
    }
    case 'all':
      if (target.among !== undefined) return `${all} ${target.among.role}s (not ${target.among.without.join(', ')})`;
      return `${all} ${target.of ?? (target.isEveryServer ? 'server' : 'node')}s`;
    case 'list':
      return target.targets.map((each) => describeTarget(each)).join(' and ');
    default:
      return `a ${target.kind}`;
  }
}
