// Finds the faults that a scenario asks for, but that did nothing. Such a scenario did not test what its author meant.

import { describeFault } from '../../faults/describe-fault.js';
import { expectedEffects } from '../../faults/effects.js';
import type { FaultEntry, NemesisEntry } from '../../faults/fault.js';
import { stopsNodes } from '../../faults/traits.js';
import { deploy } from '../../faults/verbs/deploy.js';
import { flood } from '../../faults/verbs/flood.js';
import { pause } from '../../faults/verbs/pause.js';
import { DECISION_TIME } from '../../metrics/protocol/ballots.js';
import type { Scenario } from '../../scenario/scenario.js';
import { ballotsUnder } from '../checks/decision-watch.js';
import { targetOf } from '../checks/examined.js';
import { extraLoadOf } from '../extra-load.js';
import type { Fact } from '../verdict/facts.js';
import { isControl, type Swept } from './control-variants.js';
import type { ExaminedTotals } from './examined-totals.js';
import { type Fired, hadEffect, idleNemesis } from './idle-nemesis.js';
import { seedCount } from './wording.js';

const REMEDY = 'Change its time or target, or remove it';
const WAIT_REMEDY = 'To test the fault, start it while there is one';
const FAILURE_REMEDY = 'A failure ended every run before the fault could start, so fix that failure first';

interface Firings {
  readonly fired: Fired;
  /** The result of `silentEntries`. */
  readonly neverFired: readonly string[];
  readonly seeds: { readonly run: number; readonly failed: number };
  /** Whether anything besides the tests was checked. */
  readonly hasVerdict: boolean;
  readonly swept: readonly Swept[];
  readonly examined?: ExaminedTotals;
  readonly longestRunUs?: number;
}

/** Reports every fault entry and nemesis that had no effect in any seed. */
export function idleFaults(scenario: Scenario, firings: Firings): readonly Fact[] {
  const { fired, neverFired, seeds, swept, examined } = firings;
  if (seeds.run === 0) return [];
  const { faults, nemesis } = scenario;
  const where = seeds.run === 1 ? 'this seed' : `any of ${seedCount(seeds.run)}`;
  const silent = neverFired.map((path): Fact => {
    const entry = [...faults, ...(nemesis?.entries ?? [])].find((each) => each.path === path)!;
    const fault = `${path} (${describeFault(entry)})`;
    const wait = entry.verb === flood.verb ? null : examined?.whyIdle(targetOf(path), 'fault');
    const message = `never fired: ${fault}, in ${where}${wait ? `: ${wait}` : ''}`;
    const usual = entry.verb === flood.verb ? floodRemedy(scenario) : wait ? WAIT_REMEDY : REMEDY;
    const remedy = usual === REMEDY && failedBefore(entry, scenario, firings) ? FAILURE_REMEDY : usual;
    return { kind: 'idle-fault', code: 'never-fired', message, remedy };
  });
  const afterDecision =
    seeds.failed > 0 ? [] : faults.filter((entry) => examined?.whyIdle(ballotsUnder(entry), 'fault'));
  const ineffective = faults
    .filter((entry) => isIneffective(entry, fired) && !afterDecision.includes(entry))
    .map((entry): Fact => {
      const why = whyIneffective(entry);
      const message = `${entry.path} (${describeFault(entry)}) had no effect in ${where}: ${why}`;
      if (isControl(scenario, entry, swept)) return { kind: 'remark', code: 'no-effect', message, isDetail: true };
      return { kind: 'idle-fault', message, remedy: REMEDY };
    });
  // A failure ends its run early, and needs no further seeds.
  const random = idleNemesis(scenario, fired, seeds.run, where).filter(
    ({ kind }) => kind !== 'idle-by-chance' || seeds.failed === 0,
  );
  return [
    ...silent,
    ...ineffective,
    ...missedDecision(afterDecision, scenario, firings),
    ...lateFaults(scenario, firings),
    ...random,
  ];
}

/** Whether a failure ended every run while the fault could still have started. Most violations do not end a run. */
function failedBefore(entry: FaultEntry | NemesisEntry, { run }: Scenario, { seeds, longestRunUs }: Firings): boolean {
  if (seeds.failed < seeds.run || longestRunUs === undefined || longestRunUs >= run.forUs) return false;
  if ('between' in entry) return longestRunUs <= entry.between.lastUs;
  return entry.timing.kind !== 'at' || longestRunUs <= entry.timing.at.max;
}

function isIneffective({ path }: FaultEntry, fired: Fired): boolean {
  return fired.has(path) && !hadEffect(fired, path);
}

/** Reports in one fact the faults that followed the only decision of every run. */
function missedDecision(late: readonly FaultEntry[], scenario: Scenario, firings: Firings): readonly Fact[] {
  const { fired, seeds, swept, examined } = firings;
  const whyUnmeasured = seeds.failed > 0 ? null : examined?.whyIdle(DECISION_TIME, 'metric');
  if (late.length === 0) {
    const message = `${whyUnmeasured}, so ${DECISION_TIME} does not depend on the faults`;
    return whyUnmeasured ? [{ kind: 'late-fault', code: 'nothing-checked', message }] : [];
  }
  const names = late.map((entry) => `${entry.path} (${describeFault(entry)})`).join(', ');
  const message = `${names} started after the decision`;
  const repeats = late.some(({ timing }) => timing.kind === 'at' && timing.repeatUs !== undefined);
  const start = repeats ? 'at: 0s' : `when: { deliver: ${scenario.protocol.ballots?.messages[0]} }`;
  const remedy = `To measure a recovery, replace 'at' with '${start}'`;
  const idle = late.filter((entry) => isIneffective(entry, fired));
  if (idle.some((entry) => !isControl(scenario, entry, swept))) {
    const which = idle.length === late.length ? '' : `${idle.map(({ path }) => path).join(', ')} `;
    return [{ kind: 'idle-fault', message: `${message}, and ${which}had no effect`, remedy }];
  }
  // A restart still tests whether the node remembers its votes.
  const areRestarts = late.every(
    (entry) => stopsNodes(entry) && entry.verb !== pause.verb && entry.lasts !== 'forever',
  );
  const topic = `late faults ${late.map(({ path, verb }) => `${path} ${verb}`).join(', ')}`;
  return [{ kind: areRestarts && !whyUnmeasured ? 'figure-misleads' : 'late-fault', message, remedy, topic }];
}

function floodRemedy({ clients }: Scenario): string {
  if (clients.count === 0) return "A flood is sent by the first client, so set 'clients: 1'";
  if (extraLoadOf(clients.workload) !== null) return REMEDY;
  return "A flood consists of reads, and this workload has none. Remove the flood and raise 'clients.rate'";
}

function whyIneffective(entry: FaultEntry): string {
  if (entry.verb === deploy.verb) return 'it was rolled back before the old process had ended';
  return expectedEffects(entry)?.missing ?? 'its targets were already down';
}

/**
 * Returns the paths of the fault entries that never fired. Nemesis entries fire at random, so they are included only if
 * none of them fired.
 */
export function silentEntries({ faults, nemesis }: Scenario, fired: Fired): readonly string[] {
  const scripted = faults.map(({ path }) => path).filter((path) => !fired.has(path));
  const random = nemesis?.entries.map(({ path }) => path) ?? [];
  return random.some((path) => fired.has(path)) ? scripted : [...scripted, ...random];
}

/** Reports the scripted faults, and the nemesis as a whole, that never started while a test or a client was running. */
function lateFaults({ faults, nemesis, clients }: Scenario, { fired, hasVerdict }: Firings): readonly Fact[] {
  const areLate = (entries: readonly { readonly path: string }[]) => {
    const counts = entries.flatMap(({ path }) => fired.get(path) ?? []);
    return clients.count === 0 && counts.length > 0 && counts.every((each) => each.afterTests === each.episodes);
  };
  const scripted = faults.filter((entry) => areLate([entry])).map((entry) => `${entry.path} (${describeFault(entry)})`);
  const random = nemesis?.entries ?? [];
  const all = [...faults, ...random];
  // A server that restarts may check its own state, so the pass can be right.
  const restartsNode = all.some((entry) => fired.has(entry.path) && stopsNodes(entry) && entry.lasts !== 'forever');
  const kind = areLate(all) && !hasVerdict && !restartsNode ? 'untested-faults' : 'late-fault';
  return (areLate(random) ? [...scripted, 'the nemesis'] : scripted).map((name) => ({
    kind,
    message: `${name} started only after every test had finished, so no test met it`,
    remedy: 'Start it earlier, or make the test run for longer',
  }));
}
