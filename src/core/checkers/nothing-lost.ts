import { instant } from '../base/text/quantities.ts';
import type { Reply } from '../models/client.ts';
import { valueText } from '../models/exact-json.ts';
import { canonicalText, isArray } from '../models/json.ts';
import type { Json } from '../models/model.ts';
import type { LateResponse, Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { Message, NodeId } from '../sim/message.ts';
import { type Moment, type PropertyContext, type PropertyDefinition, RESPONSES } from './property.ts';
import { boundsOfSum } from './sums.ts';

/** A write that a client invoked. */
interface Write {
  readonly value: Json;
  readonly client: NodeId;
  /** The time of the acknowledgment, or null if there was none. */
  answeredUs: number | null;
}

interface Read extends Moment {
  readonly client: NodeId;
  readonly value: Json;
}

/** The maximum number of lost writes to list. */
const MOST_NAMED = 5;

/**
 * Checks the acknowledged writes against the last read that each server answered after all writes. The check applies to
 * sets, lists and counters, and ignores the order of elements.
 */
class NothingLost implements Listener {
  private readonly context: PropertyContext;
  private readonly open = new Map<number, Write | null>();
  private readonly writes: Write[] = [];
  /** For each server, the most recent read response that it has given since the last write was invoked. */
  private readonly last = new Map<NodeId, Read>();
  /** The real servers that have redirected a client since they last answered one. */
  private readonly redirecting = new Set<NodeId>();
  /** The sender of the message that is being delivered. */
  private server: NodeId | null = null;
  /** Programs that report their own operations do not say which server answered, so only their last read counts. */
  private readonly isReported: boolean;
  /** The processes that have begun a read since a write was last invoked or acknowledged. */
  private readonly finalReaders = new Set<number>();
  private readonly readSinceUs = new Map<number, number>();
  /** The reported read that began last, whether or not writes followed it. */
  private latest: (Read & { readonly invokedUs: number }) | null = null;
  private lastWriteUs = 0;

  constructor(context: PropertyContext) {
    const { clients, servers } = context.world;
    this.context = context;
    this.isReported = clients.some((client) => servers.includes(client));
  }

  onDeliver(from: NodeId, _to: NodeId, message: Message): void {
    this.server = from;
    if (this.context.entryServers === undefined || message.type !== 'Reply') return;
    // The client reports a reply that has no result.
    if ((message as Partial<Reply>).result?.outcome === 'redirect') this.redirecting.add(from);
    else this.redirecting.delete(from);
  }

  onInvoke(client: NodeId, { process, f, value }: Observations['invoke']): void {
    if (this.context.model?.operations[f]?.readOnly) {
      this.open.set(process, null);
      if (!this.isReported) return;
      this.finalReaders.add(process);
      this.readSinceUs.set(process, this.context.world.now());
      return;
    }
    const write = { value: value as Json, client, answeredUs: null };
    this.open.set(process, write);
    this.writes.push(write);
    this.lastWriteUs = this.context.world.now();
    this.last.clear();
    this.finalReaders.clear();
  }

  onOk(client: NodeId, { process, value }: Observations['ok']): void {
    const write = this.open.get(process);
    const atUs = this.context.world.now();
    const invokedUs = write ? undefined : this.readSinceUs.get(process);
    if (invokedUs !== undefined && invokedUs >= (this.latest?.invokedUs ?? 0))
      this.latest = { node: client, client, atUs, invokedUs, value: value as Json };
    if (write) {
      write.answeredUs = atUs;
      this.finalReaders.clear();
    } else if (this.finalReaders.has(process)) {
      this.last.clear();
      this.last.set(client, { node: client, client, atUs, value: value as Json });
    } else if (this.server !== null && !this.isReported)
      this.last.set(this.server, { node: this.server, client, atUs, value: value as Json });
  }

  onInfo(_client: NodeId, { process, rejected }: Observations['info']): void {
    const write = this.open.get(process);
    if (rejected && write) this.writes.splice(this.writes.lastIndexOf(write), 1);
  }

  /** A late read is no final read, because it may be older than the server's last one. */
  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'rejected') this.onInfo(client, { ...response, rejected: true });
    else if (response.outcome === 'ok' && this.open.get(response.process)) this.onOk(client, response);
  }

  onEnd(): void {
    const { world, inconclusive } = this.context;
    const entryServers = this.isReported ? [] : this.context.entryServers;
    if (this.writes.length === 0 || this.checkLatestRead()) return;
    // A real server that is down, or that redirects clients, no longer speaks for the system. One of them must.
    const serving = entryServers?.filter((server) => !world.isDown(server) && !this.redirecting.has(server));
    for (const server of this.redirecting) this.last.delete(server);
    const unread = (serving ?? world.servers).filter((server) => !this.last.has(server));
    const namesOf = (nodes: readonly NodeId[]) => nodes.map((node) => world.nameOf(node)).join(', ');
    const skipped = entryServers?.filter((server) => !serving!.includes(server)) ?? [];
    if (skipped.length > 0)
      this.context.leavesOut?.(
        `${nothingLost.name} did not read ${namesOf(skipped)}, which redirected clients or did not run`,
      );
    const remedy = 'Replay the seed to see why, and make sure that the run ends with reads';
    if (unread.length === 0 && this.last.size === 0) inconclusive(`no final read succeeded. ${remedy}`);
    if (unread.length > 0) inconclusive(`no final read succeeded on ${namesOf(unread)}. ${remedy}`);
    for (const read of this.last.values()) this.checkRead(read);
  }

  /**
   * Judges clients that never stop writing. Their reads may be stale, so the latest one must contain only the writes that
   * are older than it by half the settle phase. Returns false if this rule does not apply.
   */
  private checkLatestRead(): boolean {
    const { latest } = this;
    const { world, settleAtUs } = this.context;
    if (latest === null || settleAtUs === undefined) return false;
    const middleUs = (settleAtUs + world.now()) / 2;
    const hasFinalRead = this.last.size > 0 && this.lastWriteUs < middleUs;
    const dueUs = latest.invokedUs - (middleUs - settleAtUs);
    const hasOldWrite = this.writes.some((write) => isAcknowledgedBy(dueUs, write));
    if (hasFinalRead || latest.invokedUs < middleUs || !hasOldWrite) return false;
    this.checkRead(latest, dueUs);
    this.context.leavesOut?.(
      `${nothingLost.name} did not require the writes after ${instant(dueUs)}, because the clients kept writing`,
    );
    return true;
  }

  /** @param dueUs the read must include the writes that were acknowledged by this time */
  private checkRead(read: Read, dueUs = Number.POSITIVE_INFINITY): void {
    const isSum = typeof this.context.model?.initial === 'number';
    if (isSum && typeof read.value === 'number') this.checkSum(read, read.value, dueUs);
    // Treat null as an empty list, as Maelstrom does, because Go encodes an empty list as null.
    else if (!isSum && (read.value === null || isArray(read.value))) this.checkMembers(read, read.value ?? [], dueUs);
    else this.report(read, `returned ${valueText(read.value)}, which is not a ${isSum ? 'number' : 'list'}`, []);
  }

  private checkMembers(read: Read, members: readonly Json[], dueUs: number): void {
    const held = new Set(members.map(canonicalText));
    const lost = this.writes.filter((write) => isAcknowledgedBy(dueUs, write) && !held.has(canonicalText(write.value)));
    if (lost.length > 0 && lost.every(({ answeredUs }) => answeredUs! > read.atUs)) {
      this.tooEarly(read);
    } else if (lost.length > 0) {
      const named = lost.slice(0, MOST_NAMED).map(({ value }) => valueText(value));
      const more = lost.length > named.length ? ` and ${lost.length - named.length} more` : '';
      const done = this.writes.filter(({ answeredUs }) => answeredUs !== null).length;
      const { client, answeredUs } = lost[0]!;
      const told = `${this.context.world.nameOf(client)} received the acknowledgment for ${named[0]} at ${instant(answeredUs!)}`;
      this.report(
        read,
        `is missing ${lost.length} of ${done} acknowledged writes: ${named.join(', ')}${more}. ${told}`,
        lost,
      );
      return;
    }
    const known = new Set(this.writes.map(({ value }) => canonicalText(value)));
    const stranger = members.find((member) => !known.has(canonicalText(member)));
    if (stranger !== undefined) this.report(read, `contains ${valueText(stranger)}, which was never written`, []);
  }

  /** A write with an unknown outcome may or may not be included in the sum. */
  private checkSum(read: Read, sum: number, dueUs: number): void {
    const [least, most] = this.boundsAt(dueUs);
    if (sum >= least && sum <= most) return;
    const [leastThen, mostThen] = this.boundsAt(read.atUs);
    if (sum >= leastThen && sum <= mostThen) this.tooEarly(read);
    else
      this.report(read, `returned ${sum}, but it must be ${least === most ? least : `from ${least} to ${most}`}`, []);
  }

  private boundsAt(atUs: number): readonly [least: number, most: number] {
    const steps = this.writes.map((write) => ({
      step: Number(write.value ?? 1),
      isDone: isAcknowledgedBy(atUs, write),
    }));
    return boundsOfSum(steps);
  }

  /** A read may omit a write that had not been acknowledged yet, so it does not show whether that write was lost. */
  private tooEarly({ node }: Read): void {
    const { world, needsTime } = this.context;
    needsTime!(
      `the final read of ${world.nameOf(node)} happened while a write was still unacknowledged, ` +
        'so it cannot show whether that write was lost',
      "Increase 'run.settle'",
    );
  }

  private report(read: Read, what: string, lost: readonly Write[]): void {
    const { world, violate } = this.context;
    const message = `The last read of ${world.nameOf(read.node)}, at ${instant(read.atUs)}, ${what}.`;
    const evidence = lost.slice(0, 1).map(({ client, answeredUs }) => ({ node: client, atUs: answeredUs! }));
    evidence.push({ node: read.client, atUs: read.atUs });
    violate([read.node], message, world.now(), () => evidence);
  }
}

function isAcknowledgedBy(atUs: number, { answeredUs }: Write): boolean {
  return answeredUs !== null && answeredUs <= atUs;
}

export const nothingLost: PropertyDefinition = {
  name: 'nothing-lost',
  about: 'At the end, every server has all acknowledged writes and nothing that was never written.',
  source: 'Maelstrom, doc/workloads.md, "Broadcast" and "G-counter"',
  subject: RESPONSES,
  create: (context) => new NothingLost(context),
};
