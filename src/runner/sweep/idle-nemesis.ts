// Finds the parts of a nemesis that did nothing, although other parts may have fired.
import { describeFault } from '../../faults/describe-fault.js';
import type { NemesisEntry, NemesisPlan } from '../../faults/fault.js';
import { mayStopOneOf } from '../../faults/majority-guard.js';
import { faultOf, stopsNodes } from '../../faults/traits.js';
import { byzantine } from '../../faults/verbs/byzantine.js';
import { hostOf } from '../../plugin/host-of.js';
import type { Scenario } from '../../scenario/scenario.js';
import { drawnFrom, type ServerPlan } from '../../scenario/sections/topology.js';
import type { Diagnostic } from '../result.js';
import type { Fact } from '../verdict/facts.js';
import type { FiredEntry } from './evidence.js';

/** How often each fault entry fired, by path. */
export type Fired = ReadonlyMap<string, Pick<FiredEntry, 'episodes' | 'withoutEffect' | 'afterTests'>>;

/** With fewer seeds, a random fault is too often idle by chance. */
const ENOUGH_SEEDS = 10;

/** @param where the seeds that ran, in words */
export function idleNemesis(scenario: Scenario, fired: Fired, seeds: number, where: string): readonly Fact[] {
  const { nemesis, protocol } = scenario;
  if (nemesis === null) return [];
  if (nemesis.mix !== undefined && nemesis.entries.length === 0) {
    const message = `the nemesis '${nemesis.mix}' injects nothing, because ${protocol.name} tolerates none of its faults`;
    const remedy = "Add faults such as crash or partition to 'survives', or remove the nemesis";
    return [{ kind: 'empty-nemesis', message, remedy }];
  }
  // If nothing fired, every entry is already reported as never fired.
  if (!nemesis.entries.some(({ path }) => fired.has(path))) return [];
  const leftOut =
    nemesis.mix === undefined
      ? []
      : [withoutStops, withoutLies, sparedServers].flatMap((find) => find(scenario, nemesis, fired, seeds));
  const parts = [...nemesis.entries, ...(nemesis.network === null ? [] : [nemesis.network])];
  if (!parts.some(({ path }) => hadEffect(fired, path))) {
    const message = `the nemesis had no effect in ${where}: none of its faults affected a message or a running node`;
    const remedy = "Keep the nodes active for longer, or list other faults under 'nemesis'";
    return [{ kind: 'idle-fault', message, remedy }, ...leftOut];
  }
  if (nemesis.mix !== undefined) return leftOut;
  return nemesis.entries.flatMap((entry): readonly Fact[] => {
    if (hadEffect(fired, entry.path)) return [];
    const fault = `${entry.path} (${describeFault(entry)})`;
    if (!fired.has(entry.path) && isForbidden(scenario, entry)) {
      const message = `never fired: ${fault}, because ${whyForbidden(scenario)}`;
      return [{ kind: 'idle-fault', code: 'never-fired', message, remedy: "Remove 'keep', or add nodes" }];
    }
    const [code, what] = fired.has(entry.path)
      ? (['no-effect', 'had no effect'] as const)
      : (['never-fired', 'never fired'] as const);
    // Another entry with the same verb has tested this kind of fault.
    const isKindTested = nemesis.entries.some(({ verb, path }) => verb === entry.verb && hadEffect(fired, path));
    const message = `${fault} ${what} in ${where}`;
    if (seeds < ENOUGH_SEEDS) return isKindTested ? [] : [byChance(code, message)];
    const remedy = 'Check its target, make it more frequent, or remove it';
    return [isKindTested ? { kind: 'weak-nemesis', code, message, remedy } : { kind: 'idle-fault', message, remedy }];
  });
}

/** Reports that a named nemesis stopped no node, unless the scenario schedules such a fault. */
function withoutStops(scenario: Scenario, { mix, entries }: NemesisPlan, fired: Fired, seeds: number): readonly Fact[] {
  const { faults, protocol, run } = scenario;
  const stopping = entries.filter(stopsNodes);
  if (stopping.length === 0 || stopping.some(({ path }) => fired.has(path)) || faults.some(stopsNodes)) return [];
  const verbs = [...new Set(stopping.map(({ verb }) => verb))];
  const what = `${verbs.join(' or ')} ${memberNames(scenario).join(' or ')}`;
  const scheduled = `'faults: [{ at: ${middleOfRun(scenario)}, ${verbs[0]}: any, for: 200ms }]'`;
  // A protocol that tolerates no failure at this size has promised nothing that the nemesis leaves untested.
  if (stopping.some((entry) => isForbidden(scenario, entry))) {
    const message = `the nemesis '${mix}' cannot ${what}, because ${whyForbidden(scenario)}. Add nodes, or add ${scheduled}`;
    return [{ kind: 'weak-nemesis', message }];
  }
  const mayBeTests = hostOf(protocol).hasTests && run.tests === undefined && memberNames(scenario).length <= 2;
  const idle = `the nemesis '${mix}' did not ${what} in any seed`;
  if (seeds < ENOUGH_SEEDS && !mayBeTests) return [byChance('never-fired', idle)];
  const remedy = mayBeTests
    ? "It spares a program that has accepted no request, which may be a test. List the tests in 'run.tests'"
    : "Increase 'run.for'";
  const kind = seeds < ENOUGH_SEEDS ? 'weak-nemesis' : 'idle-fault';
  return [{ kind, code: 'never-fired', message: idle, remedy: `${remedy}, or add ${scheduled}` }];
}

/** Reports that a named nemesis has no lies, or that they changed no message, unless the scenario schedules lies. */
function withoutLies(scenario: Scenario, { mix, entries }: NemesisPlan, fired: Fired, seeds: number): readonly Fact[] {
  const { faults, protocol } = scenario;
  const toleratesLies = (protocol.nemesisFaults ?? protocol.survives).includes(byzantine.verb);
  if (!toleratesLies || Object.keys(protocol.lies ?? {}).length === 0 || faults.some(tellsLies)) return [];
  if (!entries.some(tellsLies)) {
    const message = `the nemesis '${mix}' makes no node lie. Use 'nemesis: hostile' to inject Byzantine faults`;
    return [{ kind: 'weak-nemesis', message }];
  }
  const lying = entries.filter((entry) => tellsLies(entry) && !isForbidden(scenario, entry));
  const [first] = lying;
  if (first === undefined || lying.some(({ path }) => hadEffect(fired, path))) return [];
  const idle = `the nemesis '${mix}' made no node lie in any seed`;
  if (seeds < ENOUGH_SEEDS) return [byChance('no-effect', idle)];
  const lie = Object.keys(first.modifiers).find((name) => first.modifiers[name] === true);
  const remedy =
    'If the nodes send their messages early, start the lies ' +
    `earlier, as in 'faults: [{ at: 0s, ${first.verb}: ${memberNames(scenario)[0]}, ${lie}: true }]'`;
  return [{ kind: 'idle-fault', message: idle, remedy }];
}

/** Reports what a named nemesis did not do to the servers outside the counted role. */
function sparedServers(scenario: Scenario, { mix, entries }: NemesisPlan, fired: Fired): readonly Fact[] {
  const { nodes, faults, protocol, run } = scenario;
  const members = memberNames(scenario);
  const others = nodes.filter(({ name, role }) => !members.includes(name) && !run.tests?.includes(role!));
  // Scheduled faults may already cover these servers.
  if (others.length === 0 || faults.length > 0) return [];
  const stopping = entries.filter(stopsNodes);
  const isStopped = ({ role }: ServerPlan) =>
    stopping.some(({ path, subject }) => {
      return (
        fired.has(path) && subject.kind === 'target' && subject.target.kind === 'role' && subject.target.role === role
      );
    });
  const namesOf = (servers: readonly ServerPlan[]) => servers.map(({ name }) => name).join(', ');
  const running = others.filter((server) => !isStopped(server));
  const omitted = [
    ...(stopping.length > 0 && running.length > 0 ? [`did not stop ${namesOf(running)}`] : []),
    ...(entries.some(({ subject }) => subject.kind === 'link')
      ? [`degrades only the links within the role ${protocol.countedRole}`]
      : []),
  ];
  if (omitted.length === 0) return [];
  const message = `the nemesis '${mix}' ${omitted.join(', and ')}. To test the other nodes further, name them in 'faults'`;
  return [{ kind: 'not-covered', code: 'never-fired', message }];
}

function byChance(code: Diagnostic['code'], message: string): Fact {
  return { kind: 'idle-by-chance', code, message, remedy: 'To test this kind of fault, run more seeds' };
}

function tellsLies(entry: Pick<NemesisEntry, 'verb'>): boolean {
  return faultOf(entry).lies !== undefined;
}

export function hadEffect(fired: Fired, path: string): boolean {
  const counts = fired.get(path);
  return counts !== undefined && counts.withoutEffect < counts.episodes;
}

/** Whether `keep: majority` rules out every target of the entry, because the cluster can spare none of its members. */
function isForbidden(scenario: Scenario, entry: NemesisEntry): boolean {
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

function whyForbidden(scenario: Scenario): string {
  const { length } = memberNames(scenario);
  return `'keep: majority' lets no node fail in a cluster of ${length}`;
}

function memberNames({ protocol, nodes }: Scenario): readonly string[] {
  return drawnFrom({ protocol, servers: nodes }).map(({ name }) => name);
}

function middleOfRun({ run }: Scenario): string {
  return `${Math.round(run.forUs / 10_000)}..${Math.round(run.forUs / 2000)}ms`;
}
