import type { FaultEntry, Target } from '../../faults/fault.ts';
import { faultOf, hasDuration } from '../../faults/traits.ts';
import type { Scenario } from '../scenario.ts';
import type { VerbPart } from '../sections/faults/fault-entry.ts';
import { drawnFrom } from '../sections/topology.ts';
import type { Problems } from '../text/problem.ts';
import { valueAt } from '../text/tree.ts';

/**
 * Warns about scripted faults that do less than they appear to. Faults that turn out to have no effect in a run are
 * found by `EffectWatch`. A hunt discards the scenarios that cause a warning, so a changed condition changes stored hunts.
 *
 * @param verbs the source of each entry of `scenario.faults`
 */
export function warnAboutFaults(scenario: Scenario, verbs: readonly VerbPart[], problems: Problems): void {
  for (const [index, entry] of scenario.faults.entries()) {
    const { verbEntry } = verbs[index]!;
    const zero = zeroField(entry);
    if (zero !== null)
      problems.warning(verbEntry.keySpan, `this fault has no effect, because '${zero}' is 0`, { code: 'zero-fault' });
    warnAboutRepetitions(entry, verbEntry, scenario, problems);
    warnAboutRollout(entry, verbEntry, scenario, problems);
    warnAboutLinkEnds(entry, verbEntry, problems);
  }
}

/** Returns the field whose value of 0 keeps a fault from having an effect, if there is one. */
export function zeroField(entry: FaultEntry): string | null {
  const { subject, modifiers, lasts } = entry;
  if (modifiers['drift'] === 0) return 'drift';
  if (subject.kind === 'message' && subject.action === 'delay' && subject.delay.max === 0) return 'delay';
  const isInstant = hasDuration(entry) && lasts !== null && lasts !== 'forever' && lasts.max === 0;
  return isInstant && faultOf(entry).needsTime === true ? 'for' : null;
}

function warnAboutRepetitions(
  { timing }: FaultEntry,
  source: VerbPart['verbEntry'],
  { run }: Scenario,
  problems: Problems,
) {
  if (timing.kind !== 'at' || timing.times === undefined) return;
  const starts = Math.ceil((run.forUs - timing.at.min) / timing.repeatUs!);
  if (starts >= timing.times) return;
  problems.warning(
    source.keySpan,
    `this fault starts at most ${starts} of ${timing.times} times before the settle phase`,
    {
      suggestion: "Raise 'run.for', or omit it.",
    },
  );
}

function warnAboutRollout(entry: FaultEntry, source: VerbPart['verbEntry'], scenario: Scenario, problems: Problems) {
  const { subject, timing, lasts } = entry;
  const stepUs = faultOf(entry).rolloutStep?.(entry.modifiers) ?? 0;
  if (stepUs === 0 || subject.kind !== 'target') return;
  const { forUs, settleUs } = scenario.run;
  const isEndless = lasts === 'forever';
  const leftUs = forUs + (isEndless ? settleUs : 0) - (timing.kind === 'at' ? timing.at.min : 0);
  const ownUs = lasts === null || isEndless ? Number.POSITIVE_INFINITY : lasts.max;
  const reached = Math.max(1, Math.ceil(Math.min(ownUs, leftUs) / stepUs));
  const nodes = sizeOf(subject.target, scenario);
  if (reached >= nodes) return;
  const end = isEndless ? 'the run ends' : 'it is rolled back';
  problems.warning(source.keySpan, `this rollout reaches only ${reached} of ${nodes} nodes before ${end}`, {
    suggestion:
      ownUs < leftUs
        ? "'for' limits the whole rollout. Use 'down' for the time that each node is down."
        : "Shorten 'every', or raise 'run.for'.",
  });
}

/** The number of nodes that a target selects in a healthy cluster. */
function sizeOf(target: Target, scenario: Scenario): number {
  const { protocol, nodes, regions = {} } = scenario;
  const servers = nodes.filter(({ joins }) => joins !== true);
  const members = drawnFrom({ protocol, servers }).length;
  const inRegion = (region: string) => servers.filter(({ name }) => regions[region]?.includes(name)).length;
  switch (target.kind) {
    case 'any':
      return target.count;
    case 'minority':
      return Math.floor((members - 1) / 2);
    case 'majority':
      return Math.floor(members / 2) + 1;
    case 'region':
      return inRegion(target.region);
    case 'region-of':
      return Math.min(...target.regions.map(inRegion));
    case 'list':
      return Math.min(
        servers.length,
        target.targets.reduce((sum, each) => sum + sizeOf(each, scenario), 0),
      );
    case 'all': {
      const { of } = target;
      if (of === null) return target.isEveryServer ? servers.length : members;
      if (of === protocol.leaderRole) return 1;
      return servers.filter(({ role }) => role === of).length || inRegion(of) || members - 1;
    }
    default:
      return 1;
  }
}

/**
 * Warns if a link endpoint is a role that several nodes can hold, because the role then selects only one random node.
 * Users may expect `from: follower` to match every follower, as it does in `when`.
 */
function warnAboutLinkEnds({ subject }: FaultEntry, { value }: VerbPart['verbEntry'], problems: Problems): void {
  if (subject.kind !== 'link' || value.kind !== 'map') return;
  for (const end of ['from', 'to'] as const) {
    const target = subject[end];
    for (const each of target.kind === 'list' ? target.targets : [target]) {
      if (each.kind !== 'role' || each.isShared !== true) continue;
      problems.warning(
        valueAt(value, end)!.span,
        `'${each.role}' selects only one random node with that role, not all of them`,
        {
          suggestion: `Write '{ all: ${each.role} }' for all of them, or '{ any: 1, of: ${each.role} }' for one.`,
        },
      );
    }
  }
}
