import { duration } from '../base/text/quantities.ts';
import type { Reply, Request, Result } from '../models/client.ts';
import type { LateResponse } from '../sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../sim/message.ts';
import type { Host } from '../sim/node.ts';
import type { Tally } from '../sim/tally.ts';
import { commandId } from './history.ts';

/** The number of late responses that triggers the warning. A few late responses are normal while a cluster starts. */
const MANY = 10;

type RequestId = Pick<Request, 'session' | 'sequence'>;

/** An operation whose outcome was unknown when its client gave up. */
interface Abandoned {
  readonly process: number;
  readonly sequence: number;
  /** If false, a refusal proves nothing, because another copy of the request may take effect. */
  readonly hasOneCopy: boolean;
  /** The replies so far, if several must match. */
  readonly quorum?: { readonly replies: Tally<Result>; readonly size: number } | undefined;
}

/** Matches replies with the operations that a client has given up on. */
export class AbandonedOperations {
  private readonly operations = new Map<number, Abandoned>();
  private readonly recordsRejections: boolean;

  /** @param recordsRejections whether a redirect shows that the request had no effect */
  constructor(recordsRejections: boolean) {
    this.recordsRejections = recordsRejections;
  }

  add(request: RequestId, operation: Abandoned): void {
    this.operations.set(keyOf(request), operation);
  }

  /** Returns the outcome that a reply proves, or null. Each operation gets at most one outcome. */
  resolve(from: NodeId, reply: Reply): LateResponse | null {
    const { result } = reply;
    const operation = this.operations.get(keyOf(reply));
    if (operation === undefined || result == null) return null;
    const { process, sequence, hasOneCopy, quorum } = operation;
    const outcome = this.outcomeOf(result, hasOneCopy);
    if (outcome === null) {
      // A further reply can only come from a duplicate of the request.
      this.add(reply, { ...operation, hasOneCopy: false });
      return null;
    }
    if (quorum !== undefined && quorum.replies.hear(from, result) < quorum.size) return null;
    this.operations.delete(keyOf(reply));
    return { process, sequence, outcome, value: result.outcome === 'ok' ? result.value : null };
  }

  private outcomeOf({ outcome }: Result, hasOneCopy: boolean): LateResponse['outcome'] | null {
    if (outcome === 'ok') return 'ok';
    if (!hasOneCopy) return null;
    if (outcome === 'fail') return 'fail';
    return outcome === 'redirect' && this.recordsRejections ? 'rejected' : null;
  }
}

/** Reports a reply that the client has no use for, if the reply has a definite outcome. */
export function reportSecondResponse({ session: process, sequence, result }: Reply, host: Host): void {
  if (result?.outcome === 'ok') host.reportSecondResponse?.({ process, sequence, outcome: 'ok', value: result.value });
  if (result?.outcome === 'fail') host.reportSecondResponse?.({ process, sequence, outcome: 'fail', value: null });
}

function keyOf({ session, sequence }: RequestId): number {
  return commandId(session, sequence);
}

/** Detects a client timeout that is shorter than the round trip, which makes a correct server look unresponsive. */
export class TimeoutWatch {
  /** The number of late responses, or null once a response has arrived in time. */
  private late: number | null = 0;

  /** Counts a response, and reports if many responses have been late and none has been in time. */
  count(isInTime: boolean, timeoutUs: Microseconds, host: Host): void {
    this.late = isInTime || this.late === null ? null : this.late + 1;
    if (this.late !== MANY) return;
    const message =
      `the first ${MANY} responses to a client all arrived after its timeout of ${duration(timeoutUs)}. ` +
      "Set 'clients.timeout' above the round-trip time";
    host.reportFact?.({ kind: 'short-timeout', property: 'clients', message });
  }
}
