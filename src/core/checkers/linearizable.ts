import { echoModel } from '../models/echo.ts';
import { valueText, valueTextOrEmpty } from '../models/exact-json.ts';
import type { Model } from '../models/model.ts';
import type { Listener } from '../sim/listening/listener.ts';
import { AppliedCommands } from '../workloads/applied-commands.ts';
import type { History, HistoryEvent } from '../workloads/history.ts';
import { HistoryRecorder } from '../workloads/history-recorder.ts';
import { comparingResults, IgnoredResults } from './ignored-results.ts';
import { AppliedOrderProof } from './linearizability/applied-order.ts';
import { CommitOrder } from './linearizability/commit-order.ts';
import {
  checkLinearizability,
  type LinearizabilityOptions,
  type LinearizabilityViolation,
} from './linearizability/index.ts';
import { readingOf } from './linearizability/object-history.ts';
import { ResponseOrder } from './linearizability/response-order.ts';
import { mutationIn } from './linearizability/user-models/guard.ts';
import { ModelError } from './linearizability/user-models/model-error.ts';
import type { PropertyContext, PropertyDefinition } from './property.ts';
import { reportContradiction } from './second-responses.ts';

/**
 * The maximum number of conflicting operations to cite as evidence. The operations that completed most recently are
 * kept.
 */
const SIDES_AT_MOST = 3;

/** Checks the whole client history at the end of the run. */
class Linearizable implements Listener {
  private readonly context: PropertyContext;
  private readonly applied: AppliedCommands;
  private readonly commits: CommitOrder | null;
  private readonly responses: ResponseOrder | null;
  private readonly proof = new AppliedOrderProof();
  /** Replicas share the model's initial state with the checker, and may modify it before the check. */
  private readonly initialText: string;
  private results: IgnoredResults | null = null;

  constructor(context: PropertyContext) {
    this.context = context;
    this.applied = AppliedCommands.sharedBy(context);
    const { model } = context;
    this.commits = model?.mayAbort ? context.shared('commit order', () => new CommitOrder(model)) : null;
    this.responses = model?.mayAbort ? context.shared('response order', () => new ResponseOrder(model)) : null;
    this.initialText = valueTextOrEmpty(context.model?.initial);
  }

  onEnd(): void {
    const { model } = this.context;
    if (model === null) return;
    const events = this.context.events ?? this.context.history;
    try {
      this.results ??= new IgnoredResults(comparingResults(model, events));
      this.check(events, this.results.model);
      reportContradiction(this.context, model, (f, value) => readingOf(model, f, false, value));
      for (const { message } of this.results.in(events)) this.context.doubts?.(asClause(message));
    } catch (error) {
      if (!(error instanceof ModelError)) throw error;
      this.context.inconclusive(asClause(error.message));
    }
  }

  private check(events: History, model: Model): void {
    const { world, searchBudget, needsEvidence = false } = this.context;
    if (hasResult(events, model)) this.context.compared?.();
    // The check is repeated after the extra time. A late response replaces an earlier event.
    const hasOnlyGrown = events instanceof HistoryRecorder && !events.hasLateResponses;
    // If the order in which replicas applied the operations is a valid linearization, no search is needed.
    const order = this.commits?.order.length ? this.commits.order : this.applied.order;
    const isProven =
      this.proof.explains(order, events, model, hasOnlyGrown) ||
      (this.responses !== null && new AppliedOrderProof().explains(this.responses.order, events, model));
    if (valueTextOrEmpty(model.initial) !== this.initialText) throw mutationIn(model, 'its initial state');
    if (isProven) return;
    const clients = world.clients;
    const clientOf = (process: number) => clients[process % clients.length]!;
    const options: LinearizabilityOptions = {
      // Clients record unknown outcomes as `info`, so a `fail` is either an abort or a rejection by the state machine.
      refusals: model.mayAbort ? 'dropped' : 'observed',
      ...(searchBudget !== undefined && { budget: searchBudget }),
      core: needsEvidence,
      nameOf: (process) => world.nameOf(clientOf(process)),
    };
    const { verdict, violation, undecided, coreEvents } = checkLinearizability(events, model, options);
    if (violation !== null) {
      const message = model === echoModel ? wrongEcho(events, violation, options.nameOf!) : violation.message;
      this.context.violate([clientOf(violation.process)], message, violation.timeUs, () =>
        this.conflictingEvents(events, coreEvents, violation).map(({ process, timeUs }) => ({
          node: clientOf(process),
          atUs: timeUs,
        })),
      );
    } else if (verdict === 'inconclusive' && events instanceof HistoryRecorder && events.hasLateResponses) {
      // An operation with a late response overlaps many others, which can make the search far harder.
      this.context.leavesOut?.(
        `${linearizable.name} left out the late responses, because its budget ran out with them`,
      );
      this.check(events.eventsInTime, model);
    } else if (verdict === 'inconclusive') {
      const keys = undecided.map(({ key, why }) => `${key === '' ? 'the object' : key} (out of ${why})`);
      this.context.inconclusive(`the checker's budget ran out for ${keys.join(', ')}. Use fewer clients or more keys`);
    }
  }

  /**
   * Returns the conflicting responses, up to the response at which the check failed. That response is not necessarily
   * the incorrect one. The result includes the operations that the message mentions. If there is room, it also includes
   * the calls of operations that are still open.
   * @param event the response that cannot be linearized
   */
  private conflictingEvents(
    history: History,
    coreEvents: readonly number[] | null,
    { event, leftBy }: LinearizabilityViolation,
  ): readonly HistoryEvent[] {
    const named = leftBy === null ? [event] : [leftBy, event];
    const core = [...new Set([...(coreEvents ?? []), ...named])].filter((each) => each <= event).sort((a, b) => a - b);
    const sides = core.map((each) => ({ each, entry: history.at(each)! }));
    const weightOf = ({ each, entry }: (typeof sides)[number]) =>
      named.includes(each) ? 2 : entry.type === 'invoke' ? 0 : 1;
    const lastOf = new Map(sides.map(({ each, entry }) => [entry.process, each]));
    return sides
      .filter(({ each, entry }) => entry.type !== 'invoke' || lastOf.get(entry.process) === each)
      .toSorted((a, b) => weightOf(a) - weightOf(b))
      .slice(-SIDES_AT_MOST)
      .map(({ entry }) => entry);
  }
}

/**
 * Describes a wrong echo by the values sent and received. The usual message lists the object's possible states, but an
 * echo has no state.
 */
function wrongEcho(events: History, { event, process }: LinearizabilityViolation, nameOf: (process: number) => string) {
  let call = event - 1;
  while (events.at(call)!.process !== process) call -= 1;
  const [sent, received] = [call, event].map((each) => valueText(events.at(each)!.value));
  return `${nameOf(process)} sent ${sent} but received ${received}.`;
}

/** A run's report embeds a reason in a sentence of its own. */
function asClause(text: string): string {
  return text.replace(/^The/, 'the').replace(/\.$/, '');
}

/** Whether any response depends on the state. A history of plain writes fits every order. */
function hasResult(events: History, { operations, mayAbort }: Model): boolean {
  for (let index = 0; index < events.length; index += 1) {
    const { type, f, rejected } = events.at(index)!;
    if (type === 'ok' ? operations[f]?.saysNothing !== true : type === 'fail' && !rejected && !mayAbort) return true;
  }
  return false;
}

export const linearizable: PropertyDefinition = {
  name: 'linearizable',
  about: 'Each operation appears to take effect atomically at some point between its invocation and its response.',
  source: 'Herlihy & Wing, "Linearizability: A Correctness Condition for Concurrent Objects", 1990',
  whyUnfailable: 'no operation returned a value. Let clients read',
  create: (context) => new Linearizable(context),
};
