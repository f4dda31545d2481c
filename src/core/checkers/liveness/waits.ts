import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Window } from './monitor.ts';

/** A quick read says nothing about a write, so a client waits for each kind separately. `mayStop` waives the third. */
export const KINDS = ['read', 'update', 'waived'] as const;

export interface Request {
  readonly client: NodeId;
  readonly kind: (typeof KINDS)[number];
  /** Identifies the client and the kind. */
  readonly slot: number;
  readonly f: string;
  readonly key: string;
}

/** A client's wait for a response of one kind. It goes on with the next request if the client gives up on one. */
export interface Wait {
  request: Request;
  /** The time from which its limit counts. Lost messages move it. */
  sinceUs: Microseconds;
  inFlight: number;
  /** The time at which its client last gave up. */
  gaveUpUs: Microseconds;
  /** The pause before the request in flight. It counts only if that request gets no response either. */
  pauseUs: Microseconds;
  /** The time until which its client waits for a lost message. */
  unluckyUntilUs: Microseconds;
  /** Whether a request has been sent within the window. An earlier one may have been lost before the time began to count. */
  hasAsked: boolean;
  /** Whether the client has given up on such a request, although the network has lost none of its messages. */
  hasAskedInVain: boolean;
  /** If it has ended after the limit: the time of that response, and of the one before it in the same slot. */
  lateResponse?: { readonly atUs: Microseconds; readonly previousUs: Microseconds | undefined };
}

export interface WaitRules {
  /** The time after which a client repeats a request. */
  readonly timeoutUs: Microseconds;
  readonly hasWrittenLimit: boolean;
}

/** Times the waits that one window covers. */
export class Waits {
  readonly open = new Map<number, Wait>();
  /** The waits that have ended, but only after the limit. */
  readonly overrun: Wait[] = [];
  /** The waits that may have exceeded a written limit, while their clients were not asking. */
  readonly doubtful: Wait[] = [];
  /** The longest wait that has ended, or null if none has. */
  slowestUs: Microseconds | null = null;
  /** The clients that had got a response when the window was cut short, or null if it has not been. */
  servedBeforeCut: ReadonlySet<NodeId> | null = null;
  readonly limitUs: Microseconds;
  readonly closesUs: Microseconds;
  private readonly beginsWithFault: boolean;
  private readonly rules: WaitRules;
  private readonly servedSlots = new Set<number>();
  private readonly servedClients = new Set<NodeId>();

  constructor({ fromUs, toUs, beginsWithFault = false }: Window, inFlight: Iterable<Request>, rules: WaitRules) {
    this.limitUs = toUs - fromUs;
    this.closesUs = toUs;
    this.beginsWithFault = beginsWithFault;
    this.rules = rules;
    for (const request of inFlight) this.noteRequest(request, fromUs, false);
  }

  noteRequest(request: Request, nowUs: Microseconds, hasAsked = true): void {
    const wait = this.open.get(request.slot);
    if (wait !== undefined) {
      if (wait.inFlight === 0) wait.pauseUs = nowUs - wait.gaveUpUs;
      wait.request = request;
      wait.inFlight += 1;
      wait.hasAsked ||= hasAsked;
    } else if (nowUs <= this.closesUs && (this.servedBeforeCut === null || this.awaitsEvidence(request))) {
      const earlier = this.abandonedBy(request);
      this.open.set(request.slot, {
        request,
        sinceUs: earlier === undefined ? nowUs : earlier.sinceUs + nowUs - earlier.gaveUpUs,
        inFlight: 1,
        gaveUpUs: 0,
        pauseUs: 0,
        unluckyUntilUs: 0,
        hasAsked,
        hasAskedInVain: false,
      });
    }
  }

  /** Until its first response, a client that gives up and tries the other kind has been waiting all along. */
  private abandonedBy({ client, kind }: Request): Wait | undefined {
    if (!this.rules.hasWrittenLimit || kind === 'waived' || this.servedClients.has(client)) return undefined;
    const isAbandoned = ({ request, inFlight }: Wait) =>
      request.client === client && request.kind !== 'waived' && inFlight === 0;
    return this.open.values().find(isAbandoned);
  }

  noteResponse({ slot, client }: Request, nowUs: Microseconds, previousUs: Microseconds | undefined): void {
    const wait = this.open.get(slot);
    if (wait === undefined) return;
    const waitedUs = this.waitedUs(wait, nowUs);
    if (waitedUs > this.limitUs) this.overrun.push({ ...wait, lateResponse: { atUs: nowUs, previousUs } });
    this.close(wait, nowUs);
    if (wait.request.kind !== 'waived' || waitedUs <= this.limitUs)
      this.slowestUs = Math.max(this.slowestUs ?? 0, waitedUs);
    // A response that was already in flight when the fault started shows no recovery.
    if (this.beginsWithFault && !wait.hasAsked) return;
    this.servedSlots.add(slot);
    this.servedClients.add(client);
  }

  noteGivingUp({ slot }: Request, nowUs: Microseconds): void {
    const wait = this.open.get(slot);
    if (wait === undefined || wait.inFlight === 0) return;
    // A request that the network has lost does not show that the servers were unavailable before it.
    if (wait.unluckyUntilUs > wait.gaveUpUs) wait.sinceUs += wait.pauseUs;
    else wait.hasAskedInVain = wait.hasAsked;
    wait.inFlight -= 1;
    wait.gaveUpUs = nowUs;
    wait.pauseUs = 0;
  }

  /**
   * A window has many requests, so bad luck would hit one of them in most sweeps. A lost message therefore stops its
   * client's clock for one timeout. Only a client's first response has to meet a written limit in any case.
   */
  noteLoss(client: NodeId, nowUs: Microseconds): void {
    const isExcused = !this.rules.hasWrittenLimit || this.servedClients.has(client);
    const untilUs = nowUs + this.rules.timeoutUs;
    for (const wait of this.open.values()) {
      if (wait.request.client !== client || wait.inFlight === 0) continue;
      if (isExcused) wait.sinceUs += untilUs - Math.max(nowUs, wait.unluckyUntilUs);
      wait.unluckyUntilUs = untilUs;
    }
  }

  /** The time for which a wait is known to have lasted. */
  waitedUs({ inFlight, sinceUs, pauseUs, gaveUpUs }: Wait, nowUs: Microseconds): Microseconds {
    return (inFlight > 0 ? nowUs - pauseUs : gaveUpUs) - sinceUs;
  }

  /**
   * A busy client always has a request in flight when a fault starts or the run ends. The window goes on covering it
   * only if it has timed out, or if the client has had no response of its kind.
   *
   * @param asksAgain whether the clients that have given up are about to be told to ask again
   */
  cutShort(nowUs: Microseconds, asksAgain: boolean): void {
    this.servedBeforeCut ??= new Set(this.servedClients);
    for (const wait of this.open.values()) {
      const waitedUs = this.waitedUs(wait, nowUs);
      if (waitedUs >= this.limitUs) continue;
      const hasTimedOut = waitedUs >= this.rules.timeoutUs && wait.request.kind !== 'waived';
      const isAbandoned = wait.inFlight === 0 && (wait.hasAskedInVain ? this.isInDoubt(wait, nowUs) : !asksAgain);
      if (isAbandoned || !(hasTimedOut || this.awaitsEvidence(wait.request))) this.close(wait, nowUs);
    }
  }

  private awaitsEvidence({ slot, kind }: Request): boolean {
    return kind !== 'waived' && !this.servedSlots.has(slot);
  }

  private close(wait: Wait, nowUs: Microseconds): void {
    this.open.delete(wait.request.slot);
    if (this.isInDoubt(wait, nowUs)) this.doubtful.push(wait);
  }

  /** Whether the client has given up on a request of the window, and the limit has passed before it asked again. */
  private isInDoubt({ hasAskedInVain, sinceUs }: Wait, nowUs: Microseconds): boolean {
    return this.rules.hasWrittenLimit && hasAskedInVain && nowUs - sinceUs > this.limitUs;
  }
}
