import { equalJson } from '../../models/json.ts';
import type { Effect, Json, Model } from '../../models/model.ts';
import { type History, type HistoryEvent, SEQUENCES } from '../../workloads/history.ts';
import { readingOf, refuseUnknown } from './object-history.ts';

/**
 * Sentinel values that replace an operation's completion index if its outcome is unknown or if it has already been
 * placed in the order.
 */
const UNKNOWN = -1;
const PLACED = -2;

interface Order {
  readonly length: number;
  at(index: number): number | undefined;
}

/** Tries to prove a history linearizable from the order in which the replicas applied its commands. */
export class AppliedOrderProof {
  /** The latest proof. */
  private extensible: Linearization | null = null;

  /**
   * Returns true if the order is a valid linearization of the history, once the reads that bypassed the log are
   * inserted. The order must contain every completed update, respect real-time order, and produce the recorded results.
   * A false result proves nothing.
   *
   * @param order commands encoded by `commandId`, where the session is the client's process and
   * sequences start at 1
   * @param hasOnlyGrown true if the history is the object of the previous call, and events have only been appended
   */
  explains(order: Order, history: History, model: Model, hasOnlyGrown = false): boolean {
    if (hasOnlyGrown && this.extensible?.follow(order) && this.extensible.isComplete) return true;
    this.extensible = null;
    // The order of a commit protocol never contains the reads.
    let proof = new Linearization(history, model, model.mayAbort === true);
    if (!proof.follow(order)) return false;
    if (!proof.isComplete && !proof.insertsReads && order.length > 0) {
      proof = new Linearization(history, model, true);
      if (!proof.follow(order)) return false;
    }
    if (proof.isComplete) this.extensible = proof;
    return proof.isComplete;
  }
}

/** A linearization that is built one operation at a time. Operations are identified by the index of their invocation. */
class Linearization {
  /** Whether it also places the reads that the order lacks. */
  readonly insertsReads: boolean;
  private readonly history: History;
  private readonly model: Model;
  /** The invocations of each process. */
  private readonly calls = new Map<number, number[]>();
  /** The completion of each invocation. */
  private ends = new Int32Array(0);
  /** The effects of the operations that were placed while their outcome was unknown. */
  private readonly unconfirmed = new Map<number, Effect<Json>>();
  /** The number of completed operations that are not placed yet. */
  private left = 0;
  /** The number of commands that have been taken from the order. */
  private followed = 0;
  private readonly states = new Map<string, Json>();
  private latestCall = -1;
  /** All operations that completed before this event are placed. */
  private frontier = 0;
  /** The latest invocation of each process before the frontier. */
  private readonly current = new Map<number, number>();
  /** The completed reads that were invoked before the frontier and are not placed yet. */
  private reads: number[] = [];

  constructor(history: History, model: Model, insertsReads: boolean) {
    this.insertsReads = insertsReads;
    this.history = history;
    this.model = model;
  }

  get isComplete(): boolean {
    return this.left === 0;
  }

  follow(order: Order): boolean {
    const { insertsReads } = this;
    if (!this.readNewEvents()) return false;
    if (insertsReads) this.insertReads();
    for (; this.followed < order.length; this.followed += 1) {
      const command = order.at(this.followed)!;
      const process = Math.floor(command / SEQUENCES);
      const call = this.calls.get(process)?.[command - process * SEQUENCES - 1];
      // Skip background load and internal entries. If a command appears twice, only its first occurrence takes effect.
      if (call === undefined || this.ends[call] === PLACED) continue;
      if (!this.place(call)) return false;
      if (insertsReads) this.insertReads();
    }
    return true;
  }

  /** Returns false if a response contradicts an operation that is already placed. */
  private readNewEvents(): boolean {
    const { history, calls, ends: known } = this;
    this.ends = new Int32Array(history.length).fill(UNKNOWN);
    this.ends.set(known);
    for (let index = known.length; index < history.length; index += 1) {
      const { process, type } = history.at(index)!;
      if (type === 'invoke') calls.getOrInsert(process, []).push(index);
      else if (type !== 'info' && !this.complete(calls.get(process)!.at(-1)!, index)) return false;
    }
    return true;
  }

  private complete(call: number, end: number): boolean {
    if (this.ends[call] === PLACED) return isAnswer(this.history.at(end)!, this.unconfirmed.get(call)!, this.model);
    const isAborted = this.model.mayAbort === true && this.history.at(end)!.type === 'fail';
    this.ends[call] = isAborted ? PLACED : end;
    if (!isAborted) this.left += 1;
    return true;
  }

  /** Appends an operation, unless that contradicts real-time order or the operation's result. */
  private place(call: number): boolean {
    const { history, model, states } = this;
    const end = this.ends[call]!;
    if (end !== UNKNOWN && end < this.latestCall) return false;
    const asked = history.at(call)!;
    refuseUnknown(model, asked, call);
    const object = model.perKey ? asked.key : '';
    const known = states.get(object);
    const state = known === undefined ? model.initial : known;
    const effect = model.apply(state, { f: asked.f, key: asked.key, value: (asked.value ?? null) as Json });
    if (end !== UNKNOWN && !isAnswer(history.at(end)!, effect, model)) return false;
    if (effect.state !== state) states.set(object, effect.state);
    if (end === UNKNOWN) this.unconfirmed.set(call, effect);
    else this.left -= 1;
    this.ends[call] = PLACED;
    this.latestCall = Math.max(this.latestCall, call);
    return true;
  }

  /**
   * Places each read as soon as its predecessors are placed and its result matches the state. This is safe because a
   * read does not change the state.
   */
  private insertReads(): void {
    for (let before = -1; before !== this.left;) {
      before = this.left;
      this.advanceFrontier();
      this.reads = this.reads.filter((call) => this.ends[call] !== PLACED && !this.place(call));
    }
  }

  private advanceFrontier(): void {
    for (; this.frontier < this.history.length; this.frontier += 1) {
      const { process, type, f } = this.history.at(this.frontier)!;
      if (type === 'invoke') {
        this.current.set(process, this.frontier);
        if (this.ends[this.frontier]! >= 0 && this.model.operations[f]?.readOnly) this.reads.push(this.frontier);
      } else if (type !== 'info' && this.ends[this.current.get(process)!] !== PLACED) return;
    }
  }
}

/** Returns true if the client's response matches the model's result. */
function isAnswer({ type, f, value }: HistoryEvent, effect: Effect<Json>, model: Model): boolean {
  if (type === 'fail' || !effect.ok) return type === 'fail' && !effect.ok;
  const observed = value === undefined ? undefined : readingOf(model, f, model.operations[f]!.readOnly, value as Json);
  return observed === undefined || equalJson(observed, effect.value);
}
