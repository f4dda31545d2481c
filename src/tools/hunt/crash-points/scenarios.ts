import { asDuration } from '../../../core/base/text/written-durations.ts';
import { findLiveness } from '../../../core/checkers/liveness/registry.ts';
import { crash } from '../../../core/faults/verbs/crash.ts';
import { disk } from '../../../core/faults/verbs/disk.ts';
import { kill } from '../../../core/faults/verbs/terminate.ts';
import { isOptional } from '../../../core/runner/checks/examined.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { survives } from '../../../core/scenario/model-boundary.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { hasDeadline } from '../../../core/scenario/sections/eventually.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { BaseScenario } from '../generate/base-scenario.ts';
import { withFinalReads } from '../generate/final-reads.ts';
import { DOWNTIME_US } from './point-faults.ts';

/** The types of fault that the programs claim to tolerate. */
export function verbsFor(scenario: Scenario): readonly string[] {
  const listed = [kill.verb, crash.verb, disk.verb].filter((verb) => survives(scenario, verb));
  return listed.includes(crash.verb) ? [...new Set([kill.verb, ...listed])] : listed;
}

export interface Variation {
  readonly watchesMappings?: boolean;
  /** Whether the faults come before the programs are first ready. */
  readonly isCreation?: boolean;
}

const instances = new WeakMap<Subject, Map<string, PointScenarios>>();

/** Derives scenarios that behave like the first seed of the user's scenario until an added fault fires. */
export class PointScenarios {
  readonly original: Scenario;
  readonly seed: number;
  private readonly base: BaseScenario;
  /** A document is usually validated before it is run. */
  private readonly loaded = new WeakMap<Document, ReturnType<BaseScenario['load']>>();

  static of(subject: Subject, variation: Variation = {}): PointScenarios {
    const ofSubject = instances.getOrInsertComputed(subject, () => new Map());
    return ofSubject.getOrInsertComputed(JSON.stringify(variation), () => new PointScenarios(subject, variation));
  }

  private constructor({ scenario, document, source, registry }: Subject, { watchesMappings, isCreation }: Variation) {
    // The faults of a nemesis depend on the length of the run, which varies.
    const { nemesis: _nemesis, ...rest } = document;
    const varied = {
      ...rest,
      ...(watchesMappings && { disk: { ...(rest.disk as Document), watchMappings: true } }),
      // The times of the user's faults count from the end of the start-up.
      ...(isCreation && { faults: [], run: { ...(rest.run as Document), includesStartUp: true } }),
    };
    this.base = new BaseScenario(varied, source.file, registry);
    this.original = scenario;
    this.seed = scenario.run.seeds[0]!.first;
  }

  /** The number of faults that the user has listed. They come before the added ones. */
  get ownFaults(): number {
    return this.base.fixedFaults.length;
  }

  /** A restart loses all that the programs may lose. */
  get restartLeaves(): 'lost' | 'killed' {
    return survives(this.original, crash.verb) ? 'lost' : 'killed';
  }

  /** Returns a fault that restarts a node. */
  restart(node: string, atUs: Microseconds): Document {
    const fault = this.restartLeaves === 'lost' ? { crash: node, unsynced: 'lost' } : { kill: node };
    return { at: asDuration(atUs), ...fault, for: asDuration(DOWNTIME_US) };
  }

  /**
   * @param untilUs the end of the added faults
   * @param graceUs the time that a restart adds to the settle phase and to each written limit
   */
  with(faults: readonly Document[], untilUs: Microseconds, graceUs: Microseconds): Document {
    const { run, clients } = this.original;
    const lasting = (forUs: Microseconds) => this.documentOf(faults, forUs, run.settleUs + graceUs, graceUs);
    // Only splitbrain's own clients can stop at any time.
    const mayEndEarly = clients.count > 0 && clients.from === undefined && !this.hasSchedule;
    // Other fields, such as the start times of nodes, may need the whole fault phase.
    return lasting(mayEndEarly && this.isValid(lasting(untilUs)) ? untilUs : Math.max(untilUs, run.forUs));
  }

  /** Like `with`, but ends soon after the added faults. Returns null if the scenario needs its own length. */
  briefly(
    faults: readonly Document[],
    untilUs: Microseconds,
    settleUs: Microseconds,
    graceUs: Microseconds,
  ): Document | null {
    const document = this.documentOf(faults, untilUs, settleUs, graceUs);
    return !this.hasSchedule && this.isValid(document) ? document : null;
  }

  private documentOf(
    faults: readonly Document[],
    forUs: Microseconds,
    settleUs: Microseconds,
    graceUs: Microseconds,
  ): Document {
    const { base, original, seed } = this;
    const { expect, protocol } = original;
    const eventually = expect.eventually
      .filter(
        ({ after, property, position }) =>
          after.kind === 'settle' && (position !== null || !isOptional(property, protocol)),
      )
      .map((entry) => ({
        [entry.property]: findLiveness(entry.property, protocol)?.value ?? true,
        ...(!hasDeadline(entry) && { within: 'forever' }),
        ...(entry.hasWrittenLimit && { within: asDuration(Math.min(entry.withinUs + graceUs, settleUs)) }),
        after: 'settle',
      }));
    const document = {
      ...base.fixed,
      faults: [...base.fixedFaults, ...faults],
      run: {
        ...(base.fixed.run as Document),
        for: asDuration(forUs),
        settle: asDuration(settleUs),
        seeds: `${seed}..${seed}`,
      },
      // If all the listed bounds follow particular faults, the default properties apply.
      expect: { ...(base.fixed.expect as Document), ...(eventually.length > 0 && { eventually }) },
    };
    return withFinalReads(document, original, base) ?? document;
  }

  isValid(document: Document): boolean {
    return this.loadOnce(document).scenarios.length > 0;
  }

  load(document: Document): Scenario {
    const { scenarios, problems } = this.loadOnce(document);
    if (scenarios[0] === undefined) throw new Error(`a derived scenario is invalid: ${problems[0]?.message}`);
    return scenarios[0];
  }

  private loadOnce(document: Document) {
    return this.loaded.getOrInsertComputed(document, () => this.base.load(document));
  }

  private get hasSchedule(): boolean {
    const hasPhases = ['until', 'phases'].some((field) => this.base.sets('clients', field));
    return this.ownFaults > 0 || hasPhases || Boolean(this.original.run.tests?.length);
  }
}
