import type { PropertyDefinition } from '../../../core/checkers/property.ts';
import { keepingContents } from '../../../core/models/json.ts';
import { PropertyChecker } from '../../../core/runner/checks/property-checker.ts';
import { ignoredVerdicts } from '../../../core/runner/checks/property-mistakes.ts';
import { STEP_US } from '../../../core/runner/steps/scheduled-step.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { SecondResponse } from '../../../core/sim/listening/listener.ts';
import type { Observation, StandardObservation } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import { HistoryRecorder } from '../../../core/workloads/history-recorder.ts';
import { hasCommands } from '../../../core/workloads/workload.ts';
import { type Undecided, undecidedIn } from '../properties/undecided.ts';
import { WatchedWorld } from '../properties/watched-world.ts';
import type { Violation } from '../search/system.ts';

type Observed = Extract<StandardObservation, { readonly kind: 'invoke' | 'ok' | 'fail' }>;
type Call = Observed | (SecondResponse & { readonly kind: 'second-response' });
type Apply = Extract<StandardObservation, { readonly kind: 'apply' }>;

export const READS_HISTORY = 'it reads both the client history and other state';

interface ClientHistory {
  readonly calls: readonly Call[];
  /** The first command applied at each index. Some properties check responses against this order. */
  readonly order: readonly Apply[];
}

/**
 * Represents client histories as search states. Two histories are equal if the same operations had completed before
 * each invocation, because clients can observe nothing else about the order of events. History properties are checked
 * once per distinct history.
 */
export class ClientHistories {
  /** The reason why each inconclusive property could not be checked, keyed by property name. */
  readonly undecided = new Map<string, string>();
  /** The property that reported each probable mistake, keyed by the message. */
  readonly mistakes = new Map<string, string>();
  private hasReadNodes = false;
  private readonly properties: readonly PropertyDefinition[];
  private readonly scenario: Scenario;
  private readonly world: World;
  private readonly numbers = new Map<string, number>();
  private readonly histories: ClientHistory[] = [];
  private readonly verdicts: (Violation | null)[] = [];

  constructor(properties: readonly PropertyDefinition[], scenario: Scenario, simulation: Simulation) {
    this.properties = properties;
    this.scenario = scenario;
    const look = () => {
      this.hasReadNodes = true;
    };
    this.world = new WatchedWorld(simulation, { look, lend: () => {} });
  }

  /** Returns the history that results from appending these observations and responses. */
  after(
    state: number | null,
    observations: readonly Observation[],
    secondResponses: readonly SecondResponse[] = [],
  ): number {
    const before = state === null ? { calls: [], order: [] } : this.histories[state]!;
    // A duplicated response may arrive any number of times.
    const unseen = secondResponses
      .map((response): Call => ({ kind: 'second-response', ...response }))
      .filter((second) => !before.calls.some((call) => isEqual(call, second)));
    const news = [...observations.filter(isCall), ...unseen];
    const order = this.properties.length === 0 ? before.order : extended(before.order, observations);
    if (news.length === 0 && order === before.order && state !== null) return state;
    const calls = [...before.calls];
    for (const call of news) insert(calls, call);
    const history = { calls, order };
    const name = JSON.stringify(history, keepingContents);
    const known = this.numbers.get(name);
    if (known !== undefined) return known;
    const number = this.histories.length;
    this.numbers.set(name, number);
    this.histories.push(history);
    this.verdicts.push(this.judge(history));
    return number;
  }

  /** Returns the property violation that a client history contains, or null if there is none. */
  verdictOf(state: number): Violation | null {
    return this.verdicts[state]!;
  }

  private judge({ calls, order }: ClientHistory): Violation | null {
    const { clients, protocol, options } = this.scenario;
    // An invocation alone cannot violate a property, and neither can clients that have yet to begin.
    const isAwaited = calls.length === 0 ? hasCommands(clients) : calls.at(-1)!.kind === 'invoke';
    if (this.properties.length === 0 || isAwaited) return null;
    const { world } = this;
    const history = recorded(calls);
    const context = {
      world,
      history,
      leaderRole: protocol.leaderRole,
      options,
      model: clients.workload?.model ?? null,
    };
    for (const property of this.properties) {
      this.hasReadNodes = false;
      const checker = new PropertyChecker([property], context);
      for (const listener of checker.listeners) for (const apply of order) listener.onApply?.(world.servers[0]!, apply);
      for (const listener of checker.listeners) listener.onEnd?.();
      const [violation] = checker.violations;
      if (violation !== undefined) return { property: violation.property, message: violation.message };
      for (const { kind, message } of checker.facts)
        if (kind === 'probable-mistake') this.mistakes.set(message, property.name);
      const [first] = [...undecidedIn(checker), ...ignoredVerdicts(checker).filter(({ isDecisive }) => isDecisive)];
      const ownReason = first === undefined || isTooEarly(clients, history, first) ? undefined : first.why;
      const why = this.hasReadNodes ? READS_HISTORY : ownReason;
      if (why !== undefined) this.undecided.set(property.name, why);
    }
    return null;
  }
}

/**
 * Whether a client has yet to begin, or a check lacks successes that other runs may have. Such a history can violate a
 * property, but does not leave it undecided.
 */
export function isTooEarly(
  { commands = [] }: Scenario['clients'],
  { events }: HistoryRecorder,
  { isVacuous }: Undecided,
): boolean {
  if (isVacuous) return events.filter(({ type }) => type === 'ok').length < commands.flat().length;
  const hasBegun = (client: number) => events.some(({ process }) => process === client);
  return commands.some((own, client) => own.length > 0 && !hasBegun(client));
}

/** A search has no clock, but a property may compare times, so they show which operation ended before another began. */
function recorded(calls: readonly Call[]): HistoryRecorder {
  let nowUs = 0;
  const history = new HistoryRecorder({ now: () => nowUs });
  const client = 0 as NodeId;
  for (const [index, call] of calls.entries()) {
    if ((call.kind === 'invoke') !== (calls[index - 1]?.kind === 'invoke')) nowUs += STEP_US;
    if (call.kind === 'invoke') history.onInvoke(client, call);
    else if (call.kind === 'ok') history.onOk(client, call);
    else if (call.kind === 'fail') history.onFail(client, call);
    else history.onSecondResponse(client, call);
  }
  return history;
}

function isCall(observation: Observation): observation is Observed {
  const { kind } = observation;
  return kind === 'invoke' || kind === 'ok' || kind === 'fail';
}

/** Extends the order of applied commands. Returns the original list if no new log index was applied. */
function extended(order: readonly Apply[], observations: readonly Observation[]): readonly Apply[] {
  let longer = order;
  for (const observation of observations) {
    if (observation.kind !== 'apply') continue;
    const apply = observation as Apply;
    if (apply.index > (longer.at(-1)?.index ?? -1)) longer = [...longer, apply];
  }
  return longer;
}

/**
 * Adjacent invocations commute, and so do adjacent responses. Each sequence of adjacent invocations or responses is
 * therefore sorted by client.
 */
function insert(history: Call[], call: Call): void {
  const isInvoke = call.kind === 'invoke';
  let at = history.length;
  while (at > 0 && (history[at - 1]!.kind === 'invoke') === isInvoke && history[at - 1]!.process > call.process)
    at -= 1;
  history.splice(at, 0, call);
}
