import { instant } from '../../base/text/quantities.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { areInTouch } from './in-touch.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessContext, LivenessProperty, LivenessSubject } from './property.ts';
import { type Suspicion, SuspicionWatch, whyNoSuspicions } from './suspicions.ts';

/**
 * Checks that there is a time after which no live node suspects another live node (Chandra & Toueg 1996, section 2.2).
 * The end of the window is used as that time.
 *
 * That cannot hold while the network loses messages, and a service that only uses a detector does not promise it. They
 * merely have to retract the false suspicions of the run, which the extra time checks.
 */
class EventualStrongAccuracy extends SuspicionWatch implements LivenessMonitor {
  private readonly context: LivenessContext;
  private readonly mayErr: boolean;
  /** The false suspicions so far, in order. */
  private readonly falseSuspicions: Suspicion[] = [];
  private lastEndUs: Microseconds = 0;
  private runEndUs = Number.POSITIVE_INFINITY;

  constructor(context: LivenessContext) {
    super(context.world);
    this.context = context;
    this.mayErr = context.losesMessages || (context.protocol !== undefined && onlyUsesDetector(context.protocol));
  }

  onEnd(): void {
    this.runEndUs = Math.min(this.runEndUs, this.world.now());
  }

  override onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    super.onSuspect(observer, { suspect });
    if (!this.mayErr && this.isWrong(observer, suspect)) {
      this.falseSuspicions.push({ observer, subject: suspect, sinceUs: this.world.now() });
    }
  }

  override onTrust(observer: NodeId, { trusted }: Observations['trust']): void {
    super.onTrust(observer, { trusted });
    this.lastEndUs = this.world.now();
  }

  /** Returns true if the suspicion is false, because both nodes are up and can reach each other. */
  private isWrong(observer: NodeId, subject: NodeId): boolean {
    const { world } = this;
    if (!world.isUp(observer) || !world.isUp(subject)) return false;
    return areInTouch(world, subject, observer);
  }

  begin(_window: Window): void {}

  end({ fromUs }: Window): WindowOutcome {
    const { live } = this;
    const { losesMessages, losesForGood } = this.context;
    if (losesForGood || (losesMessages && fromUs < this.runEndUs))
      return { kind: 'idle', whyUnfailable: 'the network loses messages until the end of the run' };
    if (live.length < 2) return { kind: 'idle', whyUnfailable: 'fewer than two nodes were up' };
    const countsUntilUs = this.mayErr ? Math.min(fromUs, this.runEndUs) : this.world.now();
    for (const observer of live) {
      const [subject, ...others] = live.filter(
        (node) => (this.since(observer, node) ?? Infinity) <= countsUntilUs && this.isWrong(observer, node),
      );
      if (subject === undefined) continue;
      return this.late({ observer, subject, sinceUs: this.since(observer, subject)! }, 'still suspects', others);
    }
    return { kind: 'met', tookUs: Math.max(0, this.lastEndUs - fromUs) };
  }

  stillHolds({ fromUs, toUs }: Window): WindowOutcome {
    const again = this.falseSuspicions.find(({ sinceUs }) => sinceUs > toUs);
    return again === undefined ? { kind: 'met', tookUs: toUs - fromUs } : this.late(again, 'started to suspect');
  }

  private late({ observer, subject, sinceUs }: Suspicion, what: string, others: readonly NodeId[] = []): WindowOutcome {
    const { world } = this;
    const first = `${world.nameOf(observer)} ${what} ${world.nameOf(subject)}, which is up (${instant(sinceUs)}).`;
    const names = others.map((node) => world.nameOf(node)).join(', ');
    const message = others.length === 0 ? first : `${first} It also wrongly suspects ${names}.`;
    const evidence = [{ node: observer, atUs: sinceUs }];
    return { kind: 'late', nodes: [observer, subject], message, evidence, topics: { timesUs: [sinceUs] } };
  }
}

export function onlyUsesDetector(protocol: LivenessSubject): boolean {
  return protocol.retractsSuspicions === true && whyNoSuspicions(protocol, eventualStrongAccuracy.name) !== null;
}

export const eventualStrongAccuracy: LivenessProperty = {
  name: 'eventual-strong-accuracy',
  about:
    'no live node suspects another live node for the rest of the run; under random loss, each false suspicion is retracted',
  source: 'Chandra & Toueg 1996, section 2.2',
  followsFrom: onlyUsesDetector,
  whyNotJudged: (protocol) =>
    protocol.retractsSuspicions ? null : whyNoSuspicions(protocol, eventualStrongAccuracy.name),
  whyIdle: 'no two nodes were up on a network that loses no messages',
  isState: true,
  mustLast: true,
  awaitsNoMessage: true,
  create: (context) => new EventualStrongAccuracy(context),
};
