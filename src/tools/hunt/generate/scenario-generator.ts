import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { hasDefaultLimit } from '../../../core/scenario/sections/eventually.ts';
import { Draws } from '../../../core/sim/random/draws.ts';
import { randomStream } from '../../../core/sim/random/random.ts';
import type { BaseScenario } from './base-scenario.ts';
import { addingUntimed } from './checks/selection.ts';
import { turnWithGrammar } from './compound/turns.ts';
import { type Draft, withEnding, withLongSettle, withoutProgress, withTimeForTests } from './endings.ts';
import { onReportedOperations, sparingTests } from './fault-entries.ts';
import {
  checksTooMuch,
  isHardToCheck,
  missesFinalReads,
  promisesEnough,
  resendsUnasked,
  withFewerOptions,
  without,
} from './fault-model.ts';
import { needsFinalReads } from './final-reads.ts';
import { withLiveness } from './liveness.ts';
import { oneOffScenario } from './one-off-scenario.ts';
import type { Profile } from './profile.ts';
import { hasCostlySeeds, withAffordableLoad } from './programs/cost.ts';
import { asObserved } from './programs/triggers.ts';
import { turnForPrograms } from './programs/turns.ts';
import { recurringScenario } from './recurring-scenario.ts';
import { seedsPerScenario } from './result.ts';
import { churn, fileChanges, lostLeader, recovery, restarts, type Strategy } from './strategies/index.ts';
import {
  isTurnOfFiles,
  rotated,
  rotatedForOneServer,
  withInsertions,
  withUnequalReplicas,
} from './strategies/rotation.ts';

/** The timing of scenarios with one-off faults is fixed, and suits protocols whose timeout is at most this long. */
const ONE_OFF_TIMEOUT_US = 700_000;
/** The probability of accepting options that only give up guarantees, in a scenario with recurring faults. */
const WEAKER_PROMISES = 0.2;
/** The generator gives up on a kind of scenario after this many consecutive rejections. */
const MOST_ATTEMPTS = { oneOff: 500, recurring: 50 } as const;

/** Everything besides the base scenario that determines the generated scenarios. */
export interface GeneratorSettings {
  /** The string that seeds the generator. */
  readonly name: string;
  /** The observed behaviour of the protocol. */
  readonly profile: Profile;
}

export interface GeneratedScenario extends Draft {
  /** The name of the strategy, `one-off`, or `as-written` if no generated fault fits. */
  readonly kind: string;
  /** The kinds whose turn it was, but whose every attempt conflicted with the fixed fields. */
  readonly dropped?: readonly string[];
  /** A shorter version of the scenario. A seed that passes this version and finishes its tests counts as passed. */
  readonly screening?: Scenario;
  /** The shorter version as data. */
  readonly screeningDocument?: Document;
  /** Returns the version without the hunt's own time limits. It judges a seed that has missed one of them. */
  readonly confirmation?: () => Draft;
  /** True unless the user has set the length of the settle phase, or a single server has no replica that could repair it. */
  readonly awaitsRepairs?: boolean;
}

/** Generates scenarios for a protocol. A seed always maps to the same scenario, regardless of the order of calls. */
export class ScenarioGenerator {
  private readonly base: BaseScenario;
  private readonly settings: GeneratorSettings;
  private latest: { readonly firstSeed: number; readonly generated: GeneratedScenario } | null = null;
  /** The kinds that have been given up for the scenario that is being generated. */
  private dropped: string[] = [];

  constructor(base: BaseScenario, settings: GeneratorSettings) {
    this.base = base;
    this.settings = settings;
  }

  /** The scenario in which a seed runs. */
  of(seed: number): GeneratedScenario {
    const { turn, firstSeed } = this.placeOf(seed);
    if (this.latest?.firstSeed !== firstSeed) this.latest = { firstSeed, generated: this.generate(turn, firstSeed) };
    return this.latest.generated;
  }

  /** The number of scenarios in which some consecutive seeds run. */
  countOf(first: number, seeds: number): number {
    let count = 0;
    for (let seed = first; seed < first + seeds; seed += 1)
      if (seed === first || this.placeOf(seed).firstSeed === seed) count += 1;
    return count;
  }

  /**
   * Returns the turn of a seed, and the first seed that has the same scenario. Few combinations of the grammar's rules
   * expose a given bug, so each seed of its turns gets a scenario of its own.
   */
  private placeOf(seed: number): { readonly turn: Strategy | number; readonly firstSeed: number } {
    const seeds = seedsPerScenario(this.base.scenario.protocol, this.settings);
    const index = Math.floor((seed - 1) / seeds);
    const turn = turnWithGrammar(index, this.base, this.settings.profile);
    return { turn, firstSeed: typeof turn === 'number' ? index * seeds + 1 : seed };
  }

  private generate(turn: Strategy | number, firstSeed: number): GeneratedScenario {
    const { name, profile } = this.settings;
    this.dropped = [];
    // The probe has already seen this failure, so the first scenario repeats it.
    const planned = turn === 0 && profile.missing === 'service' ? lostLeader : turn;
    if (typeof planned === 'number') return this.numbered(planned);
    const draws = new Draws(randomStream(name, `seed ${firstSeed}`));
    return this.recurring(draws, this.adapted(planned, draws), profile) ?? this.oneOff(draws, profile);
  }

  private numbered(index: number): GeneratedScenario {
    const { name, profile } = this.settings;
    const unequal = this.unequal(index);
    if (unequal !== null) return unequal;
    if (profile.programs === undefined) return this.forAnyProtocol(index);
    const turn = turnForPrograms(index, this.base, profile);
    if (typeof turn === 'number') return this.forAnyProtocol(turn);
    const draws = new Draws(randomStream(name, `programs ${index}`));
    return this.recurring(draws, this.adapted(turn, draws), profile) ?? this.oneOff(draws, profile);
  }

  /** Costly nodes cannot afford a steady load. */
  private unequal(index: number): GeneratedScenario | null {
    const { name, profile } = this.settings;
    const { scenario, generatesClients } = this.base;
    const strategy = withUnequalReplicas(index);
    if (strategy === null || hasCostlySeeds(scenario.protocol, profile)) return null;
    if (!generatesClients || scenario.clients.count === 0 || scenario.nodes.length === 1) return null;
    return this.recurring(new Draws(randomStream(name, `unequal ${index}`)), strategy, profile);
  }

  private forAnyProtocol(index: number): GeneratedScenario {
    const { name, profile } = this.settings;
    const { scenario, isOneDurableProgram } = this.base;
    if (isOneDurableProgram || scenario.clients.count === 0) return this.fromRotation(index);
    const turn = withInsertions(index, scenario.protocol);
    if (typeof turn === 'number') return this.fromRotation(turn);
    const draws = new Draws(randomStream(name, `workload ${index}`));
    return this.recurring(draws, turn, profile) ?? this.fromRotation(index);
  }

  private fromRotation(index: number): GeneratedScenario {
    const { name, profile } = this.settings;
    const draws = new Draws(randomStream(name, `world ${index}`));
    for (const strategy of this.strategiesFor(index, draws, profile)) {
      const generated = this.recurring(draws, strategy, profile);
      if (generated !== null) return generated;
    }
    return this.oneOff(draws, profile);
  }

  /** Yields the strategies to try for a scenario. The next one is needed if a strategy produces no valid scenario. */
  private *strategiesFor(index: number, draws: Draws, profile: Profile): Generator<Strategy> {
    const { protocol } = this.base.scenario;
    if (isTurnOfFiles(index, protocol, profile, this.base.isOneDurableProgram)) yield this.adapted(fileChanges, draws);
    if (this.base.isOneDurableProgram) yield this.adapted(rotatedForOneServer(index), draws);
    const planned = rotated(index, draws, protocol, profile);
    if (planned) yield this.adapted(planned, draws);
    // A server takes about as long to restart as to start, and may need an election afterwards.
    const slowestUs = capabilitiesOf(protocol).runsExecutables
      ? profile.timeoutUs + profile.startupUs / 2
      : profile.timeoutUs;
    if (Math.max(slowestUs, profile.startupUs / 2) > ONE_OFF_TIMEOUT_US) yield draws.pick([churn, restarts]);
  }

  /** If only final reads can reveal a lost update, most scenarios must let the cluster recover before they end. */
  private adapted(strategy: Strategy, draws: Draws): Strategy {
    const recovers =
      strategy.liveness === 'none' && needsFinalReads(this.base.scenario, this.base) && draws.chance(0.5);
    return recovers ? { ...strategy, clients: recovery.clients, liveness: 'healed' } : strategy;
  }

  private aimed(generated: Document, draws: Draws): Document {
    const { profile } = this.settings;
    const document = onReportedOperations(withAffordableLoad(generated, this.base, profile), this.base);
    return sparingTests(document, this.base, draws);
  }

  private recurring(draws: Draws, strategy: Strategy, profile: Profile): GeneratedScenario | null {
    const { base } = this;
    const { protocol } = base.scenario;
    const varied = asObserved(without(base.scaledProtocol, protocol.notFuzzed), profile);
    for (let attempt = 0; attempt < MOST_ATTEMPTS.recurring; attempt += 1) {
      const plan = { base, protocol: withFewerOptions(draws, varied, attempt), profile, strategy };
      const document = this.aimed(recurringScenario(draws, plan), draws);
      if (profile.programs !== undefined && !(document.faults ?? document.nemesis)) continue;
      const scenario = base.validated(document);
      if (scenario === null || checksTooMuch(base, scenario)) continue;
      const hasProperties = scenario.expect.always.length > 0;
      if (!promisesEnough(base, scenario, draws) && !(hasProperties && draws.chance(WEAKER_PROMISES))) continue;
      const draft = withEnding(draws, { document, scenario }, strategy, base);
      if (strategy.liveness === 'none')
        return this.screened(strategy.name, draft, withLongSettle(draft, profile, base));
      // Unlike a routine operation, a written fault may rightly stop the service while it lasts.
      const isThroughout = strategy.liveness === 'throughout' && base.limits === null;
      const { short, long, confirmation } = withLiveness(draft, base, profile, isThroughout);
      const first = base.validated(short ?? long);
      if (first !== null)
        return this.screened(strategy.name, { document: short ?? long, scenario: first }, short && long, {
          isReliable: true,
          confirmation,
        });
    }
    this.dropped.push(strategy.name);
    return null;
  }

  private oneOff(draws: Draws, profile: Profile): GeneratedScenario {
    const { base } = this;
    const { protocol } = base.scenario;
    const varied = asObserved(without(base.scaledProtocol, protocol.notFuzzed), profile);
    for (let attempt = 0; attempt < MOST_ATTEMPTS.oneOff; attempt += 1) {
      const document = this.aimed(oneOffScenario(draws, base, withFewerOptions(draws, varied, attempt)), draws);
      const scenario = base.validated(document);
      if (scenario === null || !promisesEnough(base, scenario, draws) || checksTooMuch(base, scenario)) continue;
      if ([isHardToCheck, missesFinalReads, resendsUnasked].some((is) => is(base, scenario))) continue;
      const draft = { document, scenario };
      // These scenarios have the default limits, which must give way to those of the user.
      const hasUserLimits = scenario.expect.eventually.some(
        (entry) => hasDefaultLimit(entry) && base.statesLimit(entry.property),
      );
      const versions = hasUserLimits ? { confirmation: withLiveness(draft, base, profile, false).confirmation } : {};
      if (scenario.clients.untilUs != null)
        return this.screened('one-off', withoutProgress(draft, base), null, versions);
      const needsSettling = !capabilitiesOf(protocol).isDeclared || scenario.clients.workload?.endsWith !== undefined;
      return this.screened('one-off', draft, needsSettling ? withLongSettle(draft, profile, base) : null, versions);
    }
    this.dropped.push('one-off');
    const document = base.complete({ expect: { eventually: [] } });
    return this.screened('as-written', { document, scenario: base.load(document).scenarios[0]! }, null);
  }

  /**
   * Uses the draft as the screening version of a longer document, if there is one. That document is loaded only if a
   * seed needs it.
   */
  private screened(
    kind: string,
    draft: Draft,
    longer: Document | null,
    { isReliable = false, confirmation }: { readonly isReliable?: boolean; readonly confirmation?: Document } = {},
  ): GeneratedScenario {
    const { base } = this;
    const { profile } = this.settings;
    const document = withTimeForTests(longer ?? draft.document, profile, base) ?? longer;
    const complete = addingUntimed(draft, base, profile, isReliable);
    const short = complete(draft.document);
    const first = short === draft.document ? draft.scenario : base.withExpectations(draft.scenario, short);
    let loaded = document === null ? first : undefined;
    const load = (version: Document): Draft => {
      const whole = complete(withTimeForTests(version, profile, base) ?? version);
      return { document: whole, scenario: base.load(whole).scenarios[0]! };
    };
    const generated: GeneratedScenario = {
      kind,
      dropped: this.dropped,
      document: document === null ? short : complete(document),
      ...(document !== null && { screening: first, screeningDocument: short }),
      get scenario() {
        loaded ??= base.load(generated.document).scenarios[0]!;
        return loaded;
      },
      ...(confirmation !== undefined && { confirmation: () => load(confirmation) }),
      awaitsRepairs: base.fixedRun.settleUs === null && !(profile.programs !== undefined && base.isOneDurableProgram),
    };
    return generated;
  }
}
