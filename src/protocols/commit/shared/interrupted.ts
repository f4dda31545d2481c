import { startsFault } from '../../../core/protocol/narration/interrupted.ts';
import type { PicturedEvent } from '../../../core/protocol/picture.ts';

/** Returns the transaction of an observation, a message or a log record. */
export function transactionOf(event: PicturedEvent): string | undefined {
  return ((event.message ?? event.entry ?? event) as { readonly transaction?: string }).transaction;
}

interface OpenTransaction {
  /** The coordinator until it decides, and the participants that hold locks. */
  readonly unfinished: Set<unknown>;
  /** The position of the latest row that involves each site. */
  readonly activity: Map<unknown, number>;
}

/**
 * Returns the transaction that each fault hits. This is the open transaction on which the fault's nodes worked last,
 * or else the next transaction that begins.
 */
export function interruptedTransactions(trace: readonly PicturedEvent[]): ReadonlySet<string> {
  const interrupted = new Set<string>();
  const open = new Map<string, OpenTransaction>();
  let takesNext = false;
  const finish = (name: string, site: unknown) => {
    const sites = open.get(name)?.unfinished;
    if (sites?.delete(site) && sites.size === 0) open.delete(name);
  };
  for (const [at, event] of trace.entries()) {
    const { kind, node } = event;
    if (kind === 'fault') {
      const hit = startsFault(event) ? latestOn(event.nodes as readonly unknown[], open) : undefined;
      if (hit !== undefined) interrupted.add(hit);
      takesNext = startsFault(event) && hit === undefined;
    }
    if (kind === 'crash') for (const name of open.keys()) finish(name, node);
    const name = transactionOf(event);
    if (name === undefined) continue;
    if (kind === 'transaction:begun' && takesNext) {
      interrupted.add(name);
      takesNext = false;
    }
    if (kind === 'transaction:begun' || kind === 'transaction:locked') {
      open.getOrInsertComputed(name, () => ({ unfinished: new Set(), activity: new Map() })).unfinished.add(node);
    }
    open
      .get(name)
      ?.activity.set(node, at)
      .set(event.to ?? node, at);
    if (kind === 'transaction:decided' || kind === 'transaction:unlocked') finish(name, node);
  }
  return interrupted;
}

/** A fault without nodes, such as a lost message, may concern any site. */
function latestOn(nodes: readonly unknown[], open: ReadonlyMap<string, OpenTransaction>): string | undefined {
  const rows = [...open].flatMap(([name, { activity }]) => [...activity].map(([site, at]) => ({ name, site, at })));
  return rows.filter(({ site }) => nodes.length === 0 || nodes.includes(site)).sort((a, b) => b.at - a.at)[0]?.name;
}
