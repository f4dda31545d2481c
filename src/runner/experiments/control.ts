// A control is the same seed without some faults. It shows what the system could do if those faults had not occurred.
import type { Episode } from '../../faults/episode.js';
import type { FaultEntry } from '../../faults/fault.js';
import { isRequested, requestedEntry } from '../../faults/requests.js';
import { faultOf } from '../../faults/traits.js';
import { crash } from '../../faults/verbs/crash.js';
import { constant } from '../../sim/random/distributions.js';
import type { Interruptible } from '../turns.js';
import type { Continuation } from './continuation.js';

/** The controls of one run. Each is started when it is first needed. */
export class Controls {
  private readonly run: Continuation;
  private readonly started = new Map<readonly FaultEntry[], Continuation>();
  private readonly none: readonly FaultEntry[] = [];
  private readonly permanent: readonly FaultEntry[];
  private readonly hasEndedFaults: boolean;

  constructor(run: Continuation) {
    // A test requests its own faults again in a control.
    const injected = run.episodes.filter((episode) => !isRequested(episode));
    this.run = run;
    this.permanent = [...injected.filter(isPermanent).map(repeated), ...exitsOf(run)];
    this.hasEndedFaults = !injected.every(isPermanent);
  }

  /** How reports refer to the result of `withPermanentFaults`. */
  get name(): string {
    return this.permanent.length === 0 ? 'without the faults' : 'with only the permanent faults';
  }

  /** Returns null if this control would equal the run itself. */
  *withPermanentFaults(): Interruptible<Continuation | null> {
    return this.hasEndedFaults ? yield* this.with(this.permanent) : null;
  }

  /** Returns null if the run has no permanent fault. */
  *withoutFaults(): Interruptible<Continuation | null> {
    return this.permanent.length > 0 ? yield* this.with(this.none) : null;
  }

  private *with(faults: readonly FaultEntry[]): Interruptible<Continuation> {
    const { scenario } = this.run;
    const expect = { ...scenario.expect, always: [], violated: [] };
    const control =
      this.started.get(faults) ?? (yield* this.run.rerunAs({ ...scenario, faults, nemesis: null, expect }));
    this.started.set(faults, control);
    return control;
  }
}

/** A deployment stays installed, but it takes nothing away, so the system must work as well as without it. */
function isPermanent({ entry, endUs }: Episode): boolean {
  return endUs === null && faultOf(entry).rolloutStep === undefined;
}

/** Without the other faults, a role or a trigger could select another node or time, so both are taken from the run. */
function repeated({ entry, startUs, nodes, cut }: Episode): FaultEntry {
  return { ...entry, timing: { kind: 'at', at: constant(startUs) }, hit: { nodes, cut } };
}

/** A server that the scenario allows to exit, and that nothing has restarted, is as absent as a crashed one. */
function exitsOf({ simulation, scenario }: Continuation): readonly FaultEntry[] {
  const gone = simulation.servers.filter((node) => simulation.hasQuit(node) && !simulation.programs.exited.has(node));
  return gone.map((node) => ({
    ...requestedEntry({ kind: 'test:fault', verb: crash.verb, groups: [[simulation.nameOf(node)]] }),
    timing: { kind: 'at', at: constant(scenario.run.forUs) },
  }));
}
