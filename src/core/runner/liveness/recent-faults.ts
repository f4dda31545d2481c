import { span } from '../../base/text/quantities.ts';
import { asDuration } from '../../base/text/written-durations.ts';
import { eventualStrongAccuracy } from '../../checkers/liveness/eventual-strong-accuracy.ts';
import { usualWithinUs } from '../../checkers/liveness/property.ts';
import { strongCompleteness } from '../../checkers/liveness/strong-completeness.ts';
import type { Episode } from '../../faults/episode.ts';
import { faultOf, keepsDown } from '../../faults/traits.ts';
import { DETECTION_TIME } from '../../metrics/leadership/detection.ts';
import { isLossyLink } from '../../scenario/loses-messages.ts';
import { deadlineAllowanceUs, slowestRecoveryOf, withOwnAllowance } from '../../scenario/recovery-allowance.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { Deadline } from './deadline.ts';

/** Remembers the latest faults and restarts, because they may rightly break a property for a while. */
export class RecentFaults implements Listener {
  private readonly world: World;
  private readonly scenario: Scenario;
  /** The time at which a fault last started or ended. */
  private faultUs: Microseconds = 0;
  /** The active faults that are not permanent. */
  private readonly temporary = new Set<Episode>();
  /** The time at which each server last restarted, as it does in the course of a `deploy`. */
  private readonly restartedUs = new Map<NodeId, Microseconds>();

  constructor(world: World, scenario: Scenario) {
    this.world = world;
    this.scenario = scenario;
  }

  noteStart(episode: Episode): void {
    this.faultUs = this.world.now();
    if (episode.entry.lasts !== 'forever') this.temporary.add(episode);
  }

  noteEnd(episode: Episode): void {
    this.faultUs = this.world.now();
    this.temporary.delete(episode);
  }

  /**
   * Whether a temporary fault may make a correct detector suspect a live node now. No detector can adapt to random loss,
   * and a deadline demands that it adapts only to the fault from which it counts. A crash or a cut link is no excuse,
   * because the suspicion that it causes is right.
   */
  excusesMistakes({ check, episode }: Deadline): boolean {
    if (check.property.name !== eventualStrongAccuracy.name) return false;
    const mayDelay = ({ entry }: Episode) => !keepsDown(entry) && faultOf(entry).cutsLinks !== true;
    return [...this.temporary].some((fault) => isLossyLink(fault.entry) || (fault !== episode && mayDelay(fault)));
  }

  onRestart(node: NodeId): void {
    if (this.world.servers.includes(node)) this.restartedUs.set(node, this.world.now());
  }

  /**
   * Returns the time since which a property that has met its deadline must have held, or null if it need not hold now.
   *
   * @param down the servers that were down at the deadline
   */
  mustHoldSince({ check: { entry, property }, window }: Deadline, down: readonly NodeId[]): Microseconds | null {
    if (entry.after.kind === 'settle') return window.toUs;
    const hasFirstStart = down.some((node) => this.world.isUp(node) && !this.restartedUs.has(node));
    if (window.fromUs < this.faultUs || hasFirstStart) return null;
    const restartUs = Math.max(0, ...this.restartedUs.values());
    if (restartUs < window.toUs) return window.toUs;
    // The deadline counts again. A restarted node has to learn everything anew, so it gets at least the default time.
    const sinceUs = restartUs + Math.max(entry.withinUs, usualWithinUs(property), deadlineAllowanceUs(this.scenario));
    return sinceUs <= this.world.now() ? sinceUs : null;
  }

  /** A longer timeout delays only the detections of the server that has restarted with it. These are their deadlines. */
  detectionsDue({ check: { entry, property }, window }: Deadline): ReadonlyMap<NodeId, Microseconds> {
    if (property !== strongCompleteness || entry.after.kind === 'settle') return new Map();
    const restarts = [...this.restartedUs].filter(([node, atUs]) => atUs >= window.toUs && this.world.isUp(node));
    return new Map(restarts.map(([node, atUs]) => [node, atUs + this.allowanceOf(node)]));
  }

  /** The default time for the options that a server has now, which a `deploy` may have changed. */
  private allowanceOf(node: NodeId): Microseconds {
    const { protocol, options } = this.scenario;
    const choice = withOwnAllowance({ protocol, options: { ...options, ...this.world.optionsOf?.(node) } });
    return deadlineAllowanceUs({ ...choice, ...slowestRecoveryOf(choice, this.scenario) });
  }

  /** A state is judged at one instant, which may come too soon after a restart for any correct node. */
  lateRestart({ check: { entry, property }, window }: Deadline, blamed: readonly NodeId[]): string {
    if (entry.after.kind === 'settle' || !property.isState) return '';
    const sinceUs = Math.max(window.fromUs, window.toUs - deadlineAllowanceUs(this.scenario));
    const node = blamed.find((each) => this.world.isUp(each) && (this.restartedUs.get(each) ?? 0) > sinceUs);
    if (node === undefined) return '';
    const restart = `${this.world.nameOf(node)} restarted only ${span(window.toUs - this.restartedUs.get(node)!)} before this deadline`;
    const bound = `replace this check with '${DETECTION_TIME}: { atMost: ${asDuration(entry.withinUs)} }' in 'expect.metrics'`;
    // The settle phase restarts the nodes that a detector would have to suspect.
    const advice = property === strongCompleteness ? bound : "use 'after: settle'";
    return ` ${restart}, which may be too soon for a correct node. If so, ${advice}.`;
  }
}
