import { equalJson } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Body } from '../words.ts';
import { Service } from './service.ts';
import { keyOf, outcomeOf } from './values.ts';

/** The value of a key from a given change onward. Changes are numbered across all keys. */
interface Version {
  readonly change: number;
  readonly value: Json;
}

/**
 * A sequentially consistent key-value store. Requests have a total order that respects the order of each node's
 * requests, but not necessarily real time. A read-only request may execute against a random past state, but never
 * against a state older than one that its node has already observed.
 */
export class SeqKv extends Service {
  private changes = 0;
  /** The versions of each key, in order. */
  private readonly versions = new Map<string, Version[]>();
  /** The number of changes that each node has observed. */
  private readonly observed = new Map<NodeId, number>();

  protected answer(request: Body, from: NodeId): Body | null {
    const met = this.observed.get(from) ?? 0;
    const past = met + Math.floor(this.random() * (this.changes - met + 1));
    return this.answerAt(past, request, from) ?? this.answerAt(this.changes, request, from);
  }

  /**
   * Executes a request against the state after the given change. Returns null if the request cannot execute against
   * that state.
   */
  private answerAt(change: number, request: Body, from: NodeId): Body | null {
    const key = keyOf(request);
    const versions = this.versions.get(key) ?? [];
    const value = versions.findLast((version) => version.change <= change)?.value;
    const outcome = outcomeOf(request, value);
    if (outcome === null) return null;
    const { answer, written } = outcome;
    if (written !== undefined && (value === undefined || !equalJson(written, value))) {
      if (change < this.changes) return null;
      this.changes += 1;
      versions.push({ change: this.changes, value: written });
      this.versions.set(key, versions);
      this.observed.set(from, this.changes);
    } else {
      this.observed.set(from, change);
    }
    return answer;
  }
}
