import type { Microseconds, NodeId } from '../../sim/message.ts';
import { NEVER } from './periods.ts';
import type { Suspicion } from './timeline.ts';

type OpenSuspicion = { -readonly [Field in keyof Suspicion]: Suspicion[Field] };

/** Records the suspicions of a run as they begin and end. */
export class SuspicionLog {
  readonly bySuspect = new Map<NodeId, Suspicion[]>();
  /** The suspicions that have not ended, by observer and suspect. */
  private readonly standing = new Map<NodeId, Map<NodeId, OpenSuspicion>>();

  stands(observer: NodeId, suspect: NodeId): boolean {
    return this.standing.get(observer)?.has(suspect) === true;
  }

  begin(observer: NodeId, suspect: NodeId, nowUs: Microseconds, heardUs = Number.NEGATIVE_INFINITY): void {
    this.end(observer, suspect, nowUs, 'repetition');
    const suspicion = { observer, fromUs: nowUs, untilUs: NEVER, heardUs };
    this.bySuspect.getOrInsert(suspect, []).push(suspicion);
    this.standing.getOrInsertComputed(observer, () => new Map()).set(suspect, suspicion);
  }

  /** Adds a suspicion whose end will not be reported. */
  addInstant(observer: NodeId, suspect: NodeId, nowUs: Microseconds, heardUs: Microseconds): void {
    this.bySuspect.getOrInsert(suspect, []).push({ observer, fromUs: nowUs, untilUs: nowUs, heardUs });
  }

  retract(observer: NodeId, suspect: NodeId, nowUs: Microseconds): void {
    this.end(observer, suspect, nowUs, 'retraction');
  }

  /** A node that crashes forgets whom it suspected. */
  forget(observer: NodeId, nowUs: Microseconds): void {
    for (const suspect of this.standing.get(observer)?.keys() ?? [])
      this.end(observer, suspect, nowUs, 'loss-of-state');
  }

  private end(observer: NodeId, suspect: NodeId, nowUs: Microseconds, cause: Required<Suspicion>['endedBy']): void {
    const own = this.standing.get(observer);
    const suspicion = own?.get(suspect);
    if (suspicion === undefined) return;
    suspicion.untilUs = nowUs;
    suspicion.endedBy = cause;
    own!.delete(suspect);
  }
}
