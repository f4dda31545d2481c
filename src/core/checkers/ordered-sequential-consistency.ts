import { instant } from '../base/text/quantities.ts';
import { valueText } from '../models/exact-json.ts';
import { equalJson } from '../models/json.ts';
import type { Json, Model } from '../models/model.ts';
import type { Listener } from '../sim/listening/listener.ts';
import { AppliedCommands } from '../workloads/applied-commands.ts';
import { SEQUENCES } from '../workloads/history.ts';
import { type ClientOperation, operationsOf } from './conditions/operations.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from './property.ts';

/**
 * The operations of a client session in program order, and the number of them that have been placed in the global
 * order.
 */
interface Session {
  readonly operations: ClientOperation[];
  placed: number;
}

/**
 * Checks that each client's reads can be inserted, in program order, into the sequence of updates that the replicas
 * applied. Each read is placed at the earliest position that matches its result, which leaves the most room for later
 * reads.
 */
class OrderedSequentialConsistency implements Listener {
  private readonly context: PropertyContext;
  private readonly applied: AppliedCommands;
  private readonly sessions = new Map<number, Session>();
  private readonly states = new Map<string, Json>();
  /** For each key, the sessions whose next operation is a read that no state has matched yet. */
  private readonly waiting = new Map<string, Set<Session>>();
  /** The latest invocation among the updates that have been placed in the global order so far. */
  private latestCall = -1;

  constructor(context: PropertyContext) {
    this.context = context;
    this.applied = AppliedCommands.sharedBy(context);
  }

  onEnd(): void {
    const { model } = this.context;
    if (model === null) return;
    // The check is repeated if the run is continued.
    for (const map of [this.sessions, this.states, this.waiting]) map.clear();
    this.latestCall = -1;
    const history = this.context.events ?? this.context.history;
    for (const operation of operationsOf(history, model, {}, 'observed')) {
      const known = this.sessions.get(operation.process);
      if (known === undefined) this.sessions.set(operation.process, { operations: [operation], placed: 0 });
      else known.operations.push(operation);
    }
    for (const session of this.sessions.values()) this.placeReads(session, model);
    const { order } = this.applied;
    for (let index = 0; index < order.length; index += 1) this.placeUpdate(order.at(index), model);
    for (const { operations, placed } of this.sessions.values()) {
      const stuck = operations[placed];
      if (stuck !== undefined && isAnswered(stuck))
        this.report(stuck, "matches no state at or after the client's previous operation");
    }
  }

  private placeUpdate(command: number, model: Model): void {
    const session = this.sessions.get(Math.floor(command / SEQUENCES));
    const number = (command % SEQUENCES) - 1;
    const update = session?.operations[number];
    // Skip background load, and duplicates of an update that has already taken effect.
    if (session === undefined || update === undefined || number < session.placed) return;
    const open = session.operations.slice(session.placed, number).find(isAnswered);
    if (open !== undefined) this.report(open, 'matches no state before a later update by the same client');
    if (isAnswered(update) && update.end < this.latestCall) {
      this.report(update, 'is ordered after an update that was invoked after it completed');
    }
    this.latestCall = Math.max(this.latestCall, update.call);
    const effect = model.apply(this.stateOf(update.key, model), operationOf(update));
    this.states.set(update.key, effect.state);
    if (update.refused === effect.ok && isAnswered(update))
      this.report(update, 'returned a result that does not match its position in the order');
    if (update.ok && update.returned !== undefined && !equalJson(update.returned, effect.value)) {
      this.report(update, 'returned a result that does not match its position in the order');
    }
    session.placed = number + 1;
    this.placeReads(session, model);
    for (const other of this.waiting.get(update.key) ?? []) this.placeReads(other, model);
  }

  /**
   * Inserts a session's pending reads into the global order, one after another, for as long as their results match the
   * current state.
   */
  private placeReads(session: Session, model: Model): void {
    for (;;) {
      const next = session.operations[session.placed];
      const last = session.operations[session.placed - 1];
      if (last?.readOnly === true && last.key !== next?.key) this.waiting.get(last.key)?.delete(session);
      if (next === undefined || !next.readOnly) return;
      const { value } = model.apply(this.stateOf(next.key, model), operationOf(next));
      if (next.returned !== undefined && !equalJson(next.returned, value)) {
        const known = this.waiting.get(next.key);
        if (known === undefined) this.waiting.set(next.key, new Set([session]));
        else known.add(session);
        return;
      }
      session.placed += 1;
    }
  }

  private stateOf(key: string, model: Model): Json {
    const known = this.states.get(key);
    return known === undefined ? model.initial : known;
  }

  private report({ process, f, key, asked, returned, call, end }: ClientOperation, what: string): void {
    const { clients } = this.context.world;
    const history = this.context.events ?? this.context.history;
    const client = clients[process % clients.length]!;
    const [calledUs, answeredUs] = [call, end].map((event) => history.at(event)!.timeUs) as [number, number];
    const object = key === '' ? '' : ` of ${key}`;
    const given = asked === null ? '' : ` ${valueText(asked)}`;
    const result = returned === undefined ? '' : ` → ${valueText(returned)}`;
    reportViolation(
      this.context,
      [client],
      {
        text: `${this.context.world.nameOf(client)}'s ${f}${object}${given}${result} (completed at ${instant(answeredUs)}) ${what}.`,
        timesUs: [answeredUs],
      },
      answeredUs,
      () => [
        { node: client, atUs: calledUs },
        { node: client, atUs: answeredUs },
      ],
    );
  }
}

function isAnswered({ ok, refused }: ClientOperation): boolean {
  return ok || refused;
}

function operationOf({ f, askedKey, asked }: ClientOperation) {
  return { f, key: askedKey, value: asked };
}

export const orderedSequentialConsistency: PropertyDefinition = {
  name: 'ordered-sequential-consistency',
  about:
    "All responses are consistent with a single total order that respects both the real-time order of updates and each client's program order.",
  source:
    'Lev-Ari, Bortnikov, Keidar & Shraer, "Composing ordered sequential consistency", 2017. ZooKeeper provides this guarantee',
  create: (context) => new OrderedSequentialConsistency(context),
};
