import { isUpdate, type Model } from '../models/model.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { History } from '../workloads/history.ts';
import { reportMalformedResponse } from './malformed-response.ts';
import type { PropertyContext, PropertyDefinition } from './property.ts';
import { reportContradiction } from './second-responses.ts';
import {
  type Anomaly,
  checkLevel,
  checkTransactions,
  type Level,
  type SessionLevel,
  TransactionLog,
  transactionModels,
} from './transactions/index.ts';
import { refutes } from './transactions/levels.ts';

/** Checks all client transactions once, at the end of the run. */
class Isolation implements Listener {
  private readonly context: PropertyContext;
  private readonly level: Level | SessionLevel;

  constructor(context: PropertyContext, level: Level | SessionLevel) {
    this.level = level;
    this.context = context;
  }

  onEnd(): void {
    const { model, world } = this.context;
    const kind = transactionModels.find((name) => name === model?.name);
    if (model === null || kind === undefined) {
      this.context.leavesOut?.('isolation was not checked, because the workload has no transactions');
      return;
    }
    const events = this.context.events ?? this.context.history;
    const log = new TransactionLog(kind);
    for (let index = 0; index < events.length; index += 1) {
      try {
        log.append(events.at(index)!, index);
      } catch (error) {
        if (events.at(index)!.type !== 'ok') throw error;
        reportMalformedResponse(this.context, index, (error as Error).message);
        return;
      }
    }
    const result = checkTransactions(log);
    const { verdict, detail } = checkLevel(result, this.level);
    if (verdict !== 'fail') {
      const gap = verdict === 'inconclusive' ? detail.replace(/\.$/, '') : uncommittedWrites(events, model);
      if (result.undecided.includes(this.level)) this.context.inconclusive(`${detail}. Use fewer clients or more keys`);
      else if (gap !== null) this.context.needsTime!(gap, 'Give the clients more time without faults', true);
      // A weaker level lets two replicas answer a retried transaction from different states.
      if (this.level === 'strict-serializable') reportContradiction(this.context, model, (_f, steps) => steps);
      return;
    }
    const worst = result.anomalies.find((anomaly) => refutes(anomaly, this.level));
    const ends = worst!.transactions.map(({ process, calledUs, endedUs }) => {
      return { node: world.clients[process % world.clients.length]!, atUs: endedUs ?? calledUs };
    });
    const clients = [...new Set(ends.map(({ node }) => node))];
    this.context.violate(clients, `${inWords(worst!)} (${detail}).`, world.now(), () => ends);
  }
}

/** A store that aborts every transaction that writes satisfies every isolation level. */
function uncommittedWrites(events: History, model: Model): string | null {
  let invoked = 0;
  for (let index = 0; index < events.length; index += 1) {
    const event = events.at(index)!;
    if (event.type === 'ok' && isUpdate(model, event)) return null;
    if (event.type === 'invoke' && isUpdate(model, event)) invoked += 1;
  }
  return invoked === 0 ? null : 'no transaction that writes committed';
}

/** Formats an anomaly, such as `G-single: T1 read x as [1], …; T1 is process 0's append x 1 · r y [], T2 …`. */
function inWords({ name, message, transactions }: Anomaly): string {
  const descriptions = transactions.map((each) => `${each.name} is process ${each.process}'s ${each.steps}`);
  return `${name}: ${message}; ${descriptions.join(', ')}`;
}

export const strictSerializable: PropertyDefinition = {
  name: 'strict-serializable',
  about:
    'Every read is consistent with a single serial order of the committed transactions, and that order respects real time.',
  source:
    'Herlihy & Wing 1990, section 3.3; Adya, "Weak Consistency", 1999, PL-3; Kingsbury & Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", 2020',
  create: (context) => new Isolation(context, 'strict-serializable'),
};

const ADYA = 'Adya, "Weak Consistency", 1999';
const SESSIONS = 'Daudjee & Salem 2004 and 2006';

function isolation(name: Level | SessionLevel, about: string, source: string): PropertyDefinition {
  return { name, about, source, create: (context) => new Isolation(context, name) };
}

/** The isolation levels that a scenario can check instead of `strict-serializable`. */
export const weakerIsolation: readonly PropertyDefinition[] = [
  isolation(
    'read-uncommitted',
    'Transactions do not overwrite each other in a cycle (G0), and read only values that were written.',
    `${ADYA}, PL-1`,
  ),
  isolation(
    'read-committed',
    'No transaction reads an aborted or intermediate write, and there is no cycle of writes and reads (G1).',
    `${ADYA}, PL-2`,
  ),
  isolation(
    'repeatable-read',
    'Read committed holds, and no dependency cycle includes an anti-dependency on an item (G2-item).',
    `${ADYA}, PL-2.99`,
  ),
  isolation(
    'snapshot-isolation',
    'Each transaction reads from one committed snapshot, and concurrent transactions do not write the same key.',
    `${ADYA}, PL-SI`,
  ),
  isolation(
    'serializable',
    'Every read is consistent with a single serial order of the committed transactions.',
    `${ADYA}, PL-3`,
  ),
  isolation(
    'strong-session-snapshot-isolation',
    "Snapshot isolation holds, and each snapshot includes the same client's earlier transactions.",
    SESSIONS,
  ),
  isolation(
    'strong-session-serializable',
    "The committed transactions have a serial order that respects the order of each client's transactions.",
    SESSIONS,
  ),
];
