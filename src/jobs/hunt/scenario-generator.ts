import { progress } from '../../checkers/liveness/progress.js';
import { findLiveness } from '../../checkers/liveness/registry.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Document } from '../../scenario/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { Draws } from '../../sim/random/draws.js';
import { randomStream } from '../../sim/random/random.js';
import type { BaseScenario } from './base-scenario.js';
import { isProgram, toleratesUnknownOutcomes } from './client-patterns.js';
import { isAsynchronousByzantine } from './fault-entries.js';
import { needsFinalReads, withFinalReads } from './final-reads.js';
import { withLiveness } from './liveness.js';
import { oneOffScenario, survives } from './one-off-scenario.js';
import type { Profile } from './profile.js';
import { inUs } from './random-options.js';
import { recurringScenario } from './recurring-scenario.js';
import { seedsPerScenario } from './result.js';
import * as strategies from './strategies/index.js';

/**
 * The kinds of scenario take turns, so that even a short hunt tries all of them. The first kind is the cheapest
 * to run. Null stands for a scenario with one-off faults.
 */
const ROTATION = [
  [strategies.unsyncedWrites, null, strategies.handover, strategies.rivals],
  [strategies.lateMessages, null, strategies.neededReplica, strategies.staleVotes],
  [strategies.degraded, null, strategies.churn, strategies.staleLeader],
  [strategies.rivals, null, strategies.restarts, strategies.recovery],
  [strategies.handover, null, strategies.reordering, strategies.tornWrites],
  [strategies.firstElection, null, strategies.lossy, strategies.operations],
  [strategies.splits, null, strategies.earlySuccessor, strategies.reconfiguration],
  [strategies.staleMessages, null, strategies.unsyncedPromises, strategies.catchUp],
  [strategies.secondFailure, null, strategies.cascade, strategies.unsyncedFailover],
  [strategies.shortTerms, null, strategies.restarts, strategies.degraded],
  [strategies.staleLeader, null, strategies.recovery, strategies.changedMembers],
  [strategies.catchUp, null, strategies.rivals, strategies.tornWrites],
  [strategies.shortTerms, null, strategies.staleMessages, strategies.earlySuccessor],
].flat();
/** The kinds of scenario that run instead when the rotation reaches a kind that the protocol does not support. */
const SUBSTITUTES = [strategies.tornWrites, strategies.staleMessages, strategies.unsyncedFailover, strategies.lossy];
const SUBSTITUTES_WITHOUT_CLIENTS = [strategies.staleVotes, null, null];
/**
 * For external programs, these kinds of scenario replace most of the one-off scenarios in the rotation. Programs
 * declare no messages or files that one-off faults could target.
 */
const FOR_PROGRAMS = [
  strategies.lateMessages,
  null,
  strategies.restarts,
  null,
  strategies.lateMessages,
  strategies.handover,
  strategies.lateMessages,
  strategies.catchUp,
  strategies.rivals,
  strategies.handover,
  strategies.lateMessages,
  null,
  strategies.lateMessages,
];
/**
 * The rotation for a single server, which tests durability, recovery and load. Most other kinds of scenario need
 * several replicas.
 */
const FOR_ONE_SERVER = [
  [strategies.unsyncedWrites, strategies.restarts, strategies.unsyncedWrites, strategies.recovery],
  [strategies.unsyncedWrites, strategies.restarts, strategies.unsyncedWrites, strategies.reordering],
].flat();
/** The timing of scenarios with one-off faults is fixed, and suits protocols whose timeout is at most this long. */
const ONE_OFF_TIMEOUT_US = 700_000;
/** The length of the settle phase, in timeouts, for a seed that has not passed with a short one. */
const LONG_SETTLE = 20;
/** The probability of accepting a set of options that gives up some of the protocol's guarantees but adds others. */
const OTHER_PROMISES = 0.3;
/** The probability of accepting options that only give up guarantees, in a scenario with recurring faults. */
const WEAKER_PROMISES = 0.2;
/**
 * The probability that a scenario without permanent faults ends with reads from every server, even though no property
 * needs those reads.
 */
const FINAL_READS = 0.25;
/** The generator gives up on a kind of scenario after this many consecutive rejections. */
const MOST_ATTEMPTS = { oneOff: 500, recurring: 50 } as const;

/** Everything besides the base scenario that determines the generated scenarios. */
export interface GeneratorSettings {
  /** The string that seeds the generator. */
  readonly name: string;
  /** The observed behaviour of the protocol, or null for generator 1, which has only one-off faults. */
  readonly profile: Profile | null;
}

export interface GeneratedScenario {
  /** The name of the strategy, or `one-off`. */
  readonly kind: string;
  readonly document: Document;
  readonly scenario: Scenario;
  /** A shorter version of the scenario. A seed that passes this version counts as passed. */
  readonly screening?: Scenario;
}

/** Generates scenarios for a protocol. A seed always maps to the same scenario, regardless of the order of calls. */
export class ScenarioGenerator {
  private readonly base: BaseScenario;
  private readonly settings: GeneratorSettings;
  private latest: { readonly index: number; readonly generated: GeneratedScenario } | null = null;

  constructor(base: BaseScenario, settings: GeneratorSettings) {
    this.base = base;
    this.settings = settings;
  }

  /** The scenario in which a seed runs. */
  of(seed: number): GeneratedScenario {
    const index = Math.floor((seed - 1) / seedsPerScenario(this.base.scenario.protocol, this.settings));
    if (this.latest?.index !== index) this.latest = { index, generated: this.generate(index) };
    return this.latest.generated;
  }

  private generate(index: number): GeneratedScenario {
    const { name, profile } = this.settings;
    const draws = new Draws(randomStream(name, `world ${index}`));
    if (profile === null) return this.oneOff(draws, null);
    const forOneServer = this.base.isOneDurableProgram ? FOR_ONE_SERVER[index % FOR_ONE_SERVER.length] : undefined;
    const generated = forOneServer && this.recurring(draws, this.adapted(forOneServer, draws), profile);
    if (generated) return generated;
    const turn = index % ROTATION.length;
    const { runsPrograms } = this.base.scenario.protocol;
    // A server takes about as long to restart as to start, and may need an election afterwards.
    const slowestUs = runsPrograms ? profile.timeoutUs + profile.startupUs / 2 : profile.timeoutUs;
    const isSlow = Math.max(slowestUs, profile.startupUs / 2) > ONE_OFF_TIMEOUT_US;
    const strategy = strategyOf(draws, turn, this.base.scenario.protocol, profile);
    return (
      (strategy && this.recurring(draws, this.adapted(strategy, draws), profile)) ??
      (isSlow ? this.recurring(draws, draws.pick([strategies.churn, strategies.restarts]), profile) : null) ??
      this.oneOff(draws, profile)
    );
  }

  /** If only final reads can reveal a lost update, most scenarios must let the cluster recover before they end. */
  private adapted(strategy: strategies.Strategy, draws: Draws): strategies.Strategy {
    const recovers =
      strategy.liveness === 'none' && needsFinalReads(this.base.scenario, this.base) && draws.chance(0.5);
    return recovers ? { ...strategy, clients: strategies.recovery.clients, liveness: 'healed' } : strategy;
  }

  /**
   * Adds final reads if `reads-converge` needs them. Some other scenarios also get final reads, so that sticky clients
   * contact the other servers.
   */
  private ending(draws: Draws, document: Document, scenario: Scenario, { liveness }: strategies.Strategy) {
    const isNeeded = liveness === 'healed' && needsFinalReads(scenario, this.base);
    const isWanted = isNeeded || (['none', 'healed'].includes(liveness) && draws.chance(FINAL_READS));
    const changed = isWanted ? withFinalReads(document, scenario, this.base) : null;
    const loaded = changed && this.validated(changed);
    return changed && loaded ? { document: changed, scenario: loaded } : { document, scenario };
  }

  private recurring(draws: Draws, strategy: strategies.Strategy, profile: Profile): GeneratedScenario | null {
    const { base } = this;
    const { protocol } = base.scenario;
    const varied = without(protocol, protocol.notFuzzed);
    for (let attempt = 0; attempt < MOST_ATTEMPTS.recurring; attempt += 1) {
      const plan = { base, protocol: withFewerOptions(draws, varied, attempt), profile, strategy };
      const document = recurringScenario(draws, plan);
      const scenario = this.validated(document);
      if (scenario === null || this.checksTooMuch(scenario)) continue;
      const hasProperties = scenario.expect.always.length > 0;
      if (!this.promisesEnough(scenario, draws) && !(hasProperties && draws.chance(WEAKER_PROMISES))) continue;
      const chosen = this.ending(draws, document, scenario, strategy);
      if (strategy.liveness === 'none') return this.withLongSettle({ kind: strategy.name, ...chosen }, profile);
      const { short, long } = withLiveness(chosen, base, profile, strategy.liveness === 'throughout');
      const first = this.validated(short ?? long);
      if (first === null) continue;
      const generated = { kind: strategy.name, document: long, scenario: first };
      return short === null ? generated : this.screened(generated, long);
    }
    return null;
  }

  /** A seed may need more time after the faults have healed, for example to spread its last writes before the final reads. */
  private withLongSettle(generated: GeneratedScenario, { timeoutUs }: Profile): GeneratedScenario {
    const { document, scenario } = generated;
    if (this.base.fixedRun.settleUs !== null || scenario.clients.count === 0) return generated;
    const settle = inUs(Math.max(scenario.run.settleUs, Math.ceil((LONG_SETTLE * timeoutUs) / 1_000_000) * 1_000_000));
    return this.screened(generated, { ...document, run: { ...(document.run as Document), settle } });
  }

  /**
   * Uses the generated scenario as the screening version of `document`. The full document is loaded only if a seed
   * needs it.
   */
  private screened({ kind, scenario: screening }: GeneratedScenario, document: Document): GeneratedScenario {
    const { base } = this;
    let loaded: Scenario | undefined;
    return {
      kind,
      document,
      screening,
      get scenario() {
        loaded ??= base.load(document).scenarios[0]!;
        return loaded;
      },
    };
  }

  private oneOff(draws: Draws, profile: Profile | null): GeneratedScenario {
    const { base } = this;
    const { notFuzzed = [], notInGenerator1 = [], nemesisFaults, survives: tolerated } = base.scenario.protocol;
    const protocol = {
      ...without(base.scenario.protocol, [...notFuzzed, ...notInGenerator1]),
      survives: profile === null ? (nemesisFaults ?? tolerated) : tolerated,
    };
    for (let attempt = 0; attempt < MOST_ATTEMPTS.oneOff; attempt += 1) {
      const varied = profile === null ? protocol : withFewerOptions(draws, protocol, attempt);
      const document = oneOffScenario(draws, base, varied);
      // Accept warnings about options that have no effect. The released sequence of scenarios includes such options, so
      // rejecting them would change the sequence.
      const scenario = this.validated(document, 'has no effect');
      if (scenario === null || !this.promisesEnough(scenario, draws) || this.checksTooMuch(scenario)) continue;
      if (profile !== null && isHardToCheck(scenario, base)) continue;
      const generated = { kind: 'one-off', document, scenario };
      if (scenario.clients.untilUs != null) return this.withoutProgress(generated);
      const needsSettling = isProgram(protocol) || scenario.clients.workload?.endsWith !== undefined;
      return profile !== null && needsSettling ? this.withLongSettle(generated, profile) : generated;
    }
    throw new Error(
      `cannot generate a scenario for ${base.file}: every attempt was outside the protocol's fault model`,
    );
  }

  /** Returns null if the scenario has an error or a new warning, which means that it is outside the fault model. */
  private validated(document: Document, harmless?: string): Scenario | null {
    const { scenarios, warnings } = this.base.load(document);
    const isAccepted = (message: string) =>
      this.base.warnings.has(message) || (harmless !== undefined && message.includes(harmless));
    return warnings.every(({ message }) => isAccepted(message)) ? (scenarios[0] ?? null) : null;
  }

  /**
   * Clients that stop when the settle phase begins may abandon their last operations, so `progress` could fail even for
   * a correct protocol.
   */
  private withoutProgress(generated: GeneratedScenario): GeneratedScenario {
    const { expect, protocol } = generated.scenario;
    const eventually = expect.eventually
      .filter(({ property }) => property !== progress.name)
      .map(({ property, withinUs }) => ({
        [property]: findLiveness(property, protocol)!.value ?? true,
        within: inUs(withinUs),
      }));
    const document = { ...generated.document, expect: { ...(generated.document.expect as Document), eventually } };
    return { ...generated, document, scenario: this.base.load(document).scenarios[0]! };
  }

  /**
   * Options that weaken a protocol's guarantees leave few properties to check, so such options are useful only if they
   * add other guarantees.
   */
  private promisesEnough({ protocol, options }: Scenario, draws: Draws): boolean {
    const [usual, now] = [this.base.scenario.options, options].map((given) => [
      ...(protocol.promises?.(given) ?? []),
      ...(protocol.promisesEventually?.(given) ?? []),
    ]);
    if (usual!.every((promise) => now!.includes(promise))) return true;
    return now!.some((promise) => !usual!.includes(promise)) && draws.chance(OTHER_PROMISES);
  }

  /** Whether the generated options give up a guarantee that the user has listed under `expect.always`. */
  private checksTooMuch({ protocol, options, expect }: Scenario): boolean {
    const [usual, now] = [this.base.scenario.options, options].map((given) => [...(protocol.promises?.(given) ?? [])]);
    return expect.always.some(({ property }) => usual!.includes(property) && !now!.includes(property));
  }
}

/** Returns the kind of scenario for a turn of the rotation, or null for one-off faults. */
function strategyOf(
  draws: Draws,
  turn: number,
  protocol: ProtocolDefinition,
  profile: Profile,
): strategies.Strategy | null {
  const clients = protocol.workloads.length > 0;
  const supports = {
    clients,
    leadership: clients && profile.hasLeader,
    operator: protocol.cooperates.some((verb) => protocol.survives.includes(verb)),
  };
  const planned = ROTATION[turn] ?? insteadOfOneOff(turn, protocol);
  const isSupported = planned?.needs === undefined || supports[planned.needs];
  const strategy = isSupported ? planned : draws.pick(clients ? SUBSTITUTES : SUBSTITUTES_WITHOUT_CLIENTS);
  return strategy?.disturbsNetwork && !survives(protocol, 'network') ? strategies.cascade : strategy;
}

function insteadOfOneOff(turn: number, protocol: ProtocolDefinition): strategies.Strategy | null {
  if (protocol.runsPrograms) return FOR_PROGRAMS[Math.floor(turn / 4)] ?? null;
  // For Byzantine protocols, half of the one-off scenarios are replaced by lossy ones, because honest nodes outvote a
  // lie unless some of their messages are lost.
  return isAsynchronousByzantine(protocol) && turn % 8 < 4 ? strategies.lossy : null;
}

/**
 * Whether generated clients stop retrying early, in a workload in which later writes do not overwrite the abandoned
 * operations. The checker would have to try every subset of these operations, and would probably run out of budget.
 */
function isHardToCheck({ clients: { workload, retry } }: Scenario, base: BaseScenario): boolean {
  if (workload === null || retry.attempts >= base.scenario.clients.retry.attempts) return false;
  return !toleratesUnknownOutcomes(workload);
}

/**
 * Varies fewer options after each rejected scenario. Otherwise, if most combinations of options weaken the protocol's
 * guarantees, a hunt would spend its time generating scenarios that are rejected.
 */
function withFewerOptions(draws: Draws, protocol: ProtocolDefinition, rejections: number): ProtocolDefinition {
  if (rejections === 0) return protocol;
  const kept = Object.entries(protocol.options).filter(() => draws.chance(1 / (1 + rejections)));
  return { ...protocol, options: Object.fromEntries(kept) };
}

/** Removes options, messages and coverage marks from a definition. */
function without(protocol: ProtocolDefinition, names: readonly string[] = []): ProtocolDefinition {
  const { options, receives, marks } = protocol;
  const kept = <Value>(all: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !names.includes(name)));
  const heldRoles = protocol.heldRoles.filter((role) => !names.includes(role));
  return { ...protocol, heldRoles, options: kept(options), receives: kept(receives), marks: kept(marks) };
}
