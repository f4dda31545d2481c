import { countBelow } from '../base/collections/sorted.ts';
import { instant, plural } from '../base/text/quantities.ts';
import { hasLongInteger } from '../models/exact-json.ts';
import { canonicalText, isArray, isRecord } from '../models/json.ts';
import type { Json } from '../models/model.ts';
import type { Offsets } from '../models/streams.ts';
import type { LateResponse, Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../sim/message.ts';
import { CommittedOffsets } from './committed-offsets.ts';
import { DeliveredSends } from './delivered-sends.ts';
import { type Moment, type PropertyContext, type PropertyDefinition, RESPONSES } from './property.ts';

type Entry = readonly [offset: number, message: Json];

interface Poll extends Moment {
  readonly beganUs: Microseconds;
  readonly from: Offsets;
  readonly logs: { readonly [key: string]: readonly Entry[] };
}

interface Listing extends Moment {
  readonly beganUs: Microseconds;
  readonly keys: readonly string[];
  readonly offsets: { readonly [key: string]: Json };
}

const LIST = 'list_committed_offsets';

/** The offset of a message that a poll skipped. */
interface Missed {
  readonly poll: Poll;
  readonly key: string;
  readonly offset: number;
  readonly given: string;
}

/** The observation that revealed a message's offset. */
interface Known extends Moment {
  readonly message: Json;
  /** True if the offset was returned in an acknowledgment to the sender, or false if it is known only from a poll. */
  readonly isPromised: boolean;
}

/**
 * Checks consumers that read logs by offset. A consumer resumes after the last offset that it received, so it never
 * receives a message that was skipped. Skipping a message is a violation even if that message is discovered only later.
 */
class NothingSkipped implements Listener {
  private readonly context: PropertyContext;
  private readonly open = new Map<
    number,
    { readonly f: string; readonly value: Json; readonly beganUs: Microseconds }
  >();
  private readonly logs = new Map<string, Map<number, Known>>();
  private readonly polls: Poll[] = [];
  private readonly committed = new CommittedOffsets();
  /** The latest listing of committed offsets that each client received. */
  private readonly listings = new Map<NodeId, Listing>();
  private readonly hasFinalReads: boolean;
  /** Null in an exhaustive search, which loses messages without reporting it. */
  private readonly delivered: DeliveredSends | null;
  private lastSendUs: Microseconds = -1;
  private hasFailed = false;
  private hasLongOffsets = false;

  constructor(context: PropertyContext, hasFinalReads: boolean) {
    this.context = context;
    this.hasFinalReads = hasFinalReads;
    this.delivered = hasFinalReads ? context.shared('delivered sends', (world) => new DeliveredSends(world)) : null;
  }

  onInvoke(_client: NodeId, { process, f, value }: Observations['invoke']): void {
    const beganUs = this.context.world.now();
    this.open.set(process, { f, value: value as Json, beganUs });
    if (f === 'send') this.lastSendUs = beganUs;
    if (f === 'commit_offsets') this.committed.begin(process, value as Offsets, beganUs);
  }

  onOk(node: NodeId, { process, value }: Observations['ok']): void {
    const asked = this.open.get(process);
    const answer = (value ?? null) as Json;
    const moment = { node, atUs: this.context.world.now() };
    if (hasLongInteger(answer) && !this.hasLongOffsets) {
      this.hasLongOffsets = true;
    }
    if (this.hasLongOffsets) return;
    if (asked?.f === 'send') this.sent(asked.value as readonly [string, Json], answer, moment);
    else if (asked?.f === 'poll') this.polled(asked.value as Offsets, asked.beganUs, answer, moment);
    else if (asked?.f === 'commit_offsets') this.committed.acknowledge(process, moment);
    else if (asked?.f === LIST) {
      const offsets = isRecord(answer) ? answer : {};
      this.listed({ ...moment, beganUs: asked.beganUs, keys: asked.value as readonly string[], offsets });
    }
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome !== 'ok') return;
    // A poll that began before this acknowledgement need not return the message.
    if (this.open.get(response.process)?.f === 'send') this.lastSendUs = this.context.world.now();
    this.onOk(client, response);
  }

  private sent([key, message]: readonly [string, Json], offset: Json, moment: Moment): void {
    if (isOffset(offset)) this.learn(key, offset, { ...moment, message, isPromised: true });
    else this.report([moment], `received an ack for ${say(message)} in ${key} with an invalid offset: ${say(offset)}`);
  }

  private polled(from: Offsets, beganUs: Microseconds, given: Json, moment: Moment): void {
    // Treat null as an empty list, as Maelstrom does, because Go encodes an empty list as null.
    const logs = isRecord(given)
      ? Object.fromEntries(Object.entries(given).map(([key, log]) => [key, log ?? []]))
      : given;
    if (!isRecord(logs) || !Object.values(logs).every((log) => isArray(log) && log.every(isEntry))) {
      this.report([moment], `polled and received ${say(logs)}; expected {"key": [[offset, message], …]}`);
      return;
    }
    const poll = { ...moment, beganUs, from, logs: logs as Poll['logs'] };
    this.polls.push(poll);
    for (const [key, log] of Object.entries(poll.logs)) {
      let last = (from[key] ?? 0) - 1;
      for (const [offset, message] of log) {
        if (offset <= last) {
          const place = offset < (from[key] ?? 0) ? '' : ` after ${last}`;
          this.report([moment], `${asking(poll, key)} and received offset ${offset}${place}: out of order`);
        }
        last = offset;
        this.learn(key, offset, { ...moment, message, isPromised: false });
      }
    }
  }

  /**
   * Checks the committed offsets that a server listed. A consumer resumes at the listed offset, so the offset may be at
   * most one higher than the highest offset that any client has tried to commit.
   */
  private listed(listing: Listing): void {
    if (listing.beganUs > (this.listings.get(listing.node)?.beganUs ?? -1)) this.listings.set(listing.node, listing);
    for (const [key, offset] of Object.entries(listing.offsets)) {
      const most = this.committed.highestOf(key);
      if (Number.isSafeInteger(offset) && (offset as number) <= most + 1) continue;
      const truth = most < 0 ? 'no client has committed an offset' : `no client has committed more than ${most}`;
      this.report([listing], `read that ${key} is committed up to ${say(offset)}, but ${truth}`);
    }
  }

  private learn(key: string, offset: number, found: Known): void {
    const log = this.logs.getOrInsertComputed(key, () => new Map<number, Known>());
    const known = log.get(offset);
    if (known === undefined || (found.isPromised && !known.isPromised)) log.set(offset, found);
    if (known === undefined || canonicalText(known.message) === canonicalText(found.message)) return;
    const before = `${this.context.world.nameOf(known.node)} saw ${say(known.message)} there at ${instant(known.atUs)}`;
    this.report([known, found], `saw ${say(found.message)} at offset ${offset} of ${key}, but ${before}`);
  }

  onEnd(): void {
    if (this.hasLongOffsets)
      this.context.inconclusive('an offset is beyond 2^53, the largest that splitbrain can check. Use smaller offsets');
    if (this.hasLongOffsets || this.hasFailed) return;
    this.checkDuplicates();
    if (this.hasFailed) return;
    const [missed] = this.missed();
    if (missed !== undefined) this.reportMissed(missed);
    else if (!this.hasFinalReads) return;
    else if (this.logs.size > 0 && !this.polls.some(({ beganUs }) => beganUs > this.lastSendUs))
      this.context.needsTime!('no client polled after the last send', "Increase 'run.settle'");
    else if (this.context.finalReads?.includes(LIST)) this.checkFinalListings();
  }

  private checkDuplicates(): void {
    if (this.delivered === null) return;
    for (const [key, log] of this.logs) {
      for (const copies of Map.groupBy(log, ([, { message }]) => canonicalText(message)).values()) {
        if (copies.length === 1) continue;
        const { message } = copies[0]![1];
        const most = this.delivered.mostOffsetsOf(key, message);
        if (copies.length <= most) continue;
        const shown = copies.slice(0, most + 1);
        const offsets = shown.map(([offset]) => offset).join(' and ');
        const what = `saw a duplicate: ${say(message)} is at the offsets ${offsets} of ${key}, but the servers received ${plural(most, 'request')} to send it`;
        this.report(
          shown.map(([, known]) => known).sort((a, b) => a.atUs - b.atUs),
          what,
        );
        return;
      }
    }
  }

  /** An earlier listing may be stale, as a poll may be. */
  private checkFinalListings(): void {
    const { world, settleAtUs = 0, needsTime } = this.context;
    const { changedUs, hasAcknowledged } = this.committed;
    const final = [...this.listings.values()].filter(({ beganUs }) => beganUs > Math.max(changedUs, settleAtUs));
    if (final.length === 0 && hasAcknowledged)
      needsTime!('no client listed the offsets after the last commit', "Increase 'run.settle'");
    for (const listing of final) {
      for (const key of listing.keys) {
        const listed = listing.offsets[key];
        const lost = this.committed.lostIn(key, listed);
        if (lost === null) continue;
        const { offset, acknowledged } = lost;
        const what = listed === undefined ? 'has no committed offset' : `is committed up to ${say(listed)}`;
        const who = `${world.nameOf(acknowledged.node)} received an ack for committing ${offset} at ${instant(acknowledged.atUs)}`;
        this.report([acknowledged, listing], `read at the end that ${key} ${what}, although ${who}`);
        return;
      }
    }
  }

  private *missed(): Generator<Missed> {
    const offsets = new Map([...this.logs].map(([key, log]) => [key, [...log.keys()].sort((a, b) => a - b)]));
    const last = new Map<NodeId, Poll>();
    for (const poll of this.polls) {
      if (poll.beganUs > (last.get(poll.node)?.beganUs ?? this.lastSendUs)) last.set(poll.node, poll);
      for (const [key, log] of Object.entries(poll.logs)) {
        const known = offsets.get(key) ?? [];
        let next = countBelow(known, poll.from[key] ?? 0);
        for (const [offset] of log) {
          if (known[next]! < offset) yield { poll, key, offset: known[next]!, given: `received offset ${offset}` };
          next = countBelow(known, offset + 1);
        }
      }
    }
    if (!this.hasFinalReads) return;
    for (const poll of last.values()) yield* this.missedInTheEnd(poll, offsets);
  }

  /** A poll may return any number of messages, but a final poll must not be empty if acknowledged messages remain. */
  private *missedInTheEnd(poll: Poll, offsets: ReadonlyMap<string, readonly number[]>): Generator<Missed> {
    for (const [key, from] of Object.entries(poll.from)) {
      if ((poll.logs[key] ?? []).length > 0) continue;
      const isMissed = (offset: number) => offset >= from && this.logs.get(key)!.get(offset)!.isPromised;
      const offset = offsets.get(key)?.find(isMissed);
      if (offset !== undefined) yield { poll, key, offset, given: 'received nothing in its final poll' };
    }
  }

  private reportMissed({ poll, key, offset, given }: Missed): void {
    const { node, atUs, message, isPromised } = this.logs.get(key)!.get(offset)!;
    const isRead = this.polls.some(({ logs }) => logs[key]?.some(([each]) => each === offset));
    const who = `${this.context.world.nameOf(node)} ${isPromised ? 'received an ack for' : 'read'} ${say(message)} at that offset at ${instant(atUs)}`;
    const what = `${asking(poll, key)} and ${given}: offset ${offset} is ${isRead ? 'skipped' : 'lost'}`;
    this.report([{ node, atUs }, poll], `${what}, although ${who}`);
  }

  /** Reports a violation at the time of the last event in `evidence`. */
  private report(evidence: readonly Moment[], what: string): void {
    const { world, violate } = this.context;
    const { node, atUs } = evidence.at(-1)!;
    this.hasFailed = true;
    violate([node], `${world.nameOf(node)} ${what}.`, atUs, () =>
      evidence.map((each) => ({ node: each.node, atUs: each.atUs })),
    );
  }
}

function asking({ from }: Poll, key: string): string {
  return `polled ${key} from offset ${from[key] ?? 0}`;
}

function isOffset(value: Json): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isEntry(entry: Json): boolean {
  return isArray(entry) && entry.length === 2 && isOffset(entry[0]!);
}

function say(value: Json): string {
  return canonicalText(value).slice(0, 80);
}

export const nothingSkipped: PropertyDefinition = {
  name: 'nothing-skipped',
  about:
    'Each offset of a log holds one message, and a consumer that resumes each poll after the last offset it received gets every message in order. Only a retry may store a message twice. No acknowledged commit of an offset is lost.',
  source: 'Maelstrom, doc/workloads.md, "Kafka"',
  subject: RESPONSES,
  create: (context) => new NothingSkipped(context, true),
};

/** The part of `nothing-skipped` that needs no final reads, and so holds at every moment. */
export const nothingSkippedSoFar: PropertyDefinition = {
  ...nothingSkipped,
  create: (context) => new NothingSkipped(context, false),
};
