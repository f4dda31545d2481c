// Builds the context through which a safety property sees a run and reports on it.
import type { PropertyContext, Violation } from '../../checkers/property.ts';
import type { NodeId } from '../../sim/message.ts';
import type { HistoryRecorder } from '../../workloads/history-recorder.ts';
import type { SeedFact } from '../facts/seed-facts.ts';
import type { CheckLog, TimersOf } from './check-log.ts';
import type { RunningProperty } from './running-property.ts';

const INTERNALS = Symbol('internals');

interface Internals {
  readonly [INTERNALS]: {
    readonly running: RunningProperty;
    readonly history: HistoryRecorder;
    readonly violate: PropertyContext['violate'];
  };
}

function recordedHistory({ [INTERNALS]: { running, history } }: Internals): HistoryRecorder {
  running.readsHistory = true;
  return history;
}

/**
 * Getters that record what a property uses. All contexts share them, because inline getters would give each context its
 * own hidden class, and V8 would retain the whole run until a full garbage collection.
 */
const TRACKED: PropertyDescriptorMap = {
  events: {
    enumerable: true,
    get(this: Internals) {
      return recordedHistory(this);
    },
  },
  history: {
    enumerable: true,
    get(this: Internals) {
      return recordedHistory(this).events;
    },
  },
  violate: {
    enumerable: true,
    get(this: Internals) {
      this[INTERNALS].running.hasViolate = true;
      return this[INTERNALS].violate;
    },
  },
};

/** The parts of a run that properties check. */
export interface Watched extends Pick<PropertyContext, 'world' | 'model' | 'leaderRole' | 'options' | 'settleAtUs'> {
  readonly entryServers?: readonly NodeId[] | undefined;
  readonly finalReads?: readonly string[] | undefined;
  readonly searchBudget?: number | undefined;
  readonly needsEvidence?: boolean;
  /** True if the requests come from `steps`, so that a longer run would add no evidence. */
  readonly hasFixedRequests?: boolean;
  readonly history: HistoryRecorder;
  /** Returns how often the state of a node has been read. */
  readonly inspections?: () => number;
  readonly timersOf?: TimersOf;
}

/** Where a property's reports go. */
interface Reports extends Pick<CheckLog, 'record' | 'report'>, Pick<PropertyContext, 'shared'> {
  violate(violation: Violation): void;
}

export function contextOf(running: RunningProperty, base: Watched, reports: Reports): PropertyContext {
  const { name } = running;
  const { world, model, leaderRole = null, options = {}, history, searchBudget, needsEvidence, entryServers } = base;
  const violate: PropertyContext['violate'] = (
    nodes,
    message,
    atUs = world.now(),
    evidence = () => [],
    logIndex,
    stated,
  ) => {
    if (!Array.isArray(nodes) || typeof message !== 'string') {
      throw new Error(
        `the property ${name} calls violate(${typeof nodes}, ${typeof message}): expected a list of nodes and a message string`,
      );
    }
    const topics = stated ?? (running.user === null ? {} : undefined);
    const involved = [...new Set<NodeId>(nodes)];
    const violation: Violation = {
      property: name,
      kind: 'safety',
      nodes: involved,
      message,
      topics,
      atUs,
      evidence,
      logIndex,
    };
    reports.violate(violation);
  };
  const reportUndecided = (text: Pick<SeedFact, 'message' | 'finding'>, isVacuous?: boolean) => {
    if (isVacuous === true && base.hasFixedRequests) running.lacksRequests = true;
    else reports.report({ kind: 'undecided', property: name, ...text, ...(isVacuous === true && { isVacuous }) });
  };
  // The context is built field by field, because V8 may give a spread copy its own hidden class, which slows every
  // access.
  const context: Omit<PropertyContext, 'history' | 'violate'> & Internals = {
    world,
    model,
    leaderRole,
    options,
    searchBudget,
    needsEvidence,
    entryServers,
    finalReads: base.finalReads,
    settleAtUs: base.settleAtUs,
    shared: (key, create) => {
      const listener = reports.shared(key, create);
      running.shared.push(listener);
      return listener;
    },
    inconclusive: (message, isVacuous) => reportUndecided({ message }, isVacuous),
    needsTime: (finding, remedy, isVacuous) =>
      reportUndecided({ message: `${finding}. ${remedy}`, finding }, isVacuous),
    violateBy: (cause, node, message) => {
      const atUs = world.now();
      const evidence = () => [{ node, atUs }];
      reports.record({ property: name, kind: 'safety', cause, nodes: [node], message, atUs, evidence });
    },
    leavesOut: (message) => reports.report({ kind: 'not-covered', property: name, message }),
    doubts: (message) => reports.report({ kind: 'probable-mistake', property: name, message }),
    compared: () => {
      running.whyUnfailable = null;
    },
    [INTERNALS]: { running, history, violate },
  };
  return Object.defineProperties(context, TRACKED) as typeof context & PropertyContext;
}
