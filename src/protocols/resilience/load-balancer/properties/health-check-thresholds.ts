import { plural } from '../../../../core/base/text/quantities.ts';
import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import { UNCOUNTED_ROUND } from '../health-checks.ts';
import type { Check, Health } from '../messages.ts';
import type { LoadBalancerOptions } from '../options.ts';

/** The health-check history of one node, as seen by one checker. */
interface Checked {
  round: number;
  isAnswered: boolean;
  /** The number of consecutive checks with the same result, including the latest. */
  row: number;
  wentWell: boolean;
  /** The health status that the check results imply, and the status that the checker actually reports. */
  shouldBeHealthy: boolean;
  isHealthy: boolean;
}

class HealthCheckThresholds implements Listener {
  private readonly context: PropertyContext;
  private readonly options: LoadBalancerOptions;
  private readonly byChecker = new Map<NodeId, Map<NodeId, Checked>>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.options = context.options as unknown as LoadBalancerOptions;
  }

  private between(checker: NodeId, node: NodeId): Checked {
    const all = this.byChecker.getOrInsertComputed(checker, () => new Map<NodeId, Checked>());
    const usual = { round: 0, isAnswered: true, row: 0, wentWell: true, shouldBeHealthy: true, isHealthy: true };
    const checked = all.get(node) ?? usual;
    all.set(node, checked);
    return checked;
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Check') return;
    const checked = this.between(from, to);
    if (!checked.isAnswered) this.count(checked, false);
    checked.round = (message as Check).round;
    checked.isAnswered = checked.round === UNCOUNTED_ROUND;
    if (checked.shouldBeHealthy !== checked.isHealthy) this.report(from, to, checked);
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Health') return;
    const checked = this.between(to, from);
    if ((message as Health).round !== checked.round || checked.isAnswered) return;
    checked.isAnswered = true;
    this.count(checked, true);
  }

  private count(checked: Checked, wentWell: boolean): void {
    checked.row = wentWell === checked.wentWell ? checked.row + 1 : 1;
    checked.wentWell = wentWell;
    const { rise, fall } = this.options;
    if (checked.row >= (wentWell ? rise : fall)) checked.shouldBeHealthy = wentWell;
  }

  onSuspect(checker: NodeId, { suspect }: Observations['suspect']): void {
    this.between(checker, suspect).isHealthy = false;
  }

  onTrust(checker: NodeId, { trusted }: Observations['trust']): void {
    this.between(checker, trusted).isHealthy = true;
  }

  /** A restarted checker initially considers every node healthy. */
  onCrash(node: NodeId): void {
    this.byChecker.delete(node);
  }

  private report(checker: NodeId, node: NodeId, { row, wentWell, isHealthy }: Checked): void {
    const { world } = this.context;
    const [who, whom] = [world.nameOf(checker), world.nameOf(node)];
    const what = `considers ${whom} ${isHealthy ? 'healthy' : 'unhealthy'}`;
    const checks = `${plural(row, 'check')} in a row`;
    this.context.violate([checker, node], `${who} ${what} after it ${wentWell ? 'passed' : 'failed'} ${checks}.`);
  }
}

export const healthCheckThresholds: PropertyDefinition = {
  name: 'health-check-thresholds',
  about:
    'A node becomes unhealthy after exactly `fall` consecutive failed checks, and healthy again after exactly `rise` consecutive successful checks.',
  source: 'HAProxy, configuration manual, section 5.2: check, rise, fall',
  create: (context) => new HealthCheckThresholds(context),
};
