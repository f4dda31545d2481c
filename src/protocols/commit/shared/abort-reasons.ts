import type { Begun, Decided } from '../../../core/checkers/atomic-commit.ts';
import type { MeasuredRun, MetricDefinition, MetricsDefinition } from '../../../core/metrics/metric.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../core/sim/message.ts';
import { commandId } from '../../../core/workloads/history.ts';
import type { ClientOperation } from '../../../core/workloads/history-recorder.ts';
import type { OfTransaction } from './observations.ts';

const reasons = {
  'voted-no': 'a participant voted no at random (voteYes)',
  'lock-timeout': 'a participant waited too long for a lock',
  'vote-timeout': 'a vote or a Prepare message did not arrive in time',
  restart: 'a participant had restarted',
  other: 'of anything else, such as a crash of the coordinator',
} as const;

/** A refusal is no abort, so it has no metric here. */
type Reason = keyof typeof reasons | 'refused';

/** The marks that a node reaches just before it decides to abort. */
const BEFORE_DECISION: Readonly<Record<string, Reason>> = {
  'voted-no': 'voted-no',
  'lock-timeout': 'lock-timeout',
  'vote-timeout': 'vote-timeout',
  'aborted-before-vote': 'vote-timeout',
};
/** The marks that concern the transaction of the message that is being handled. */
const OF_MESSAGE: Readonly<Record<string, Reason>> = { 'order-outdated': 'restart', 'work-lost': 'restart' };

/** Gives each abort that a client receives the reason of the first node that aborted the transaction. */
class AbortReasons implements Listener {
  /** The latest transaction of each command. */
  private readonly transactions = new Map<number, string>();
  private readonly reasons = new Map<string, Reason>();
  private readonly failures = new Map<number, Reason>();
  private marked: Reason | undefined;
  private delivered: Message | null = null;

  onTransactionBegun(_coordinator: NodeId, { transaction, session, sequence }: Begun): void {
    this.transactions.set(commandId(session, sequence), transaction);
  }

  onDeliver(_from: NodeId, _to: NodeId, message: Message): void {
    this.delivered = message;
  }

  onMark(_node: NodeId, { name }: Observations['mark']): void {
    this.marked = BEFORE_DECISION[name];
    const reason = OF_MESSAGE[name];
    if (reason !== undefined) this.note((this.delivered as Message & OfTransaction).transaction, reason);
  }

  onTransactionDecided(_node: NodeId, { transaction, outcome, refused }: Decided): void {
    if (outcome === 'abort') this.note(transaction, refused ? 'refused' : (this.marked ?? 'other'));
    this.marked = undefined;
  }

  onFail(_client: NodeId, { process, sequence }: Observations['fail']): void {
    const operation = commandId(process, sequence);
    this.failures.set(operation, this.reasons.get(this.transactions.get(operation) ?? '') ?? 'other');
  }

  private note(transaction: string, reason: Reason): void {
    if (!this.reasons.has(transaction)) this.reasons.set(transaction, reason);
  }

  samples({ window }: MeasuredRun) {
    const reasonOf = ({ outcome, process, sequence }: ClientOperation) =>
      outcome === 'fail' ? this.failures.get(commandId(process, sequence)) : undefined;
    const fractions = Object.keys(reasons).map((reason) => {
      const fraction = window.fractionOf((operation) => reasonOf(operation) === reason);
      return [`abort-rate.${reason}`, fraction === null ? [] : [fraction]];
    });
    return Object.fromEntries(fractions);
  }
}

function metricOf([reason, because]: readonly [string, string]): readonly [string, MetricDefinition] {
  const name = `abort-rate.${reason}`;
  const about = `The fraction of the transactions in abort-rate that were aborted because ${because}.`;
  return [name, { unit: 'share', about, revision: 3, isBreakdown: true, isDetail: (measured) => !measured[name]?.max }];
}

/** The parts of `abort-rate`, which add up to it. */
export const abortReasons: MetricsDefinition = {
  metrics: Object.fromEntries(Object.entries(reasons).map(metricOf)),
  create: () => new AbortReasons(),
};
