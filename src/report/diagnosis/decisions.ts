import { clientTypeOf } from '../counterexample/message-fields.ts';
import type { FaultyValue } from './faulty-value.ts';
import type { Senders } from './senders.ts';
import type { ServerHistory, Standing, ValueEvent } from './server-history.ts';
import { namesInWords } from './stall-text.ts';
import { messageOf, messageTypeOf, type Step, triggerOf } from './step.ts';

/**
 * Describes the decisions that depended on which servers had a value: its acknowledgement, the election of a leader
 * that lacked it, and the wrong result. The bug often shows in one of these decisions, long before the value is
 * overwritten.
 */
export class Decisions {
  private readonly servers: readonly ServerHistory[];
  private readonly value: FaultyValue;
  private readonly senders: Senders;
  private readonly attempts = new Map<Step, readonly Step[]>();
  /**
   * The kind of copy that counts as having the value. If no server writes the value to disk, receiving it is enough.
   */
  private readonly copy: NonNullable<Standing['copy']>;

  constructor(servers: readonly ServerHistory[], value: FaultyValue, senders: Senders) {
    this.servers = servers;
    this.value = value;
    this.senders = senders;
    const isStored = servers.some(({ standings }) => standings.values().some(({ copy }) => copy === 'stored'));
    this.copy = isStored ? 'stored' : 'received';
  }

  rows(leaderRole: string | null): readonly ValueEvent[] {
    return [...this.acknowledgement(), ...this.election(leaderRole), ...this.wrongResult()];
  }

  /** The servers that had the value when it was acknowledged, as in `stored by n1 n3`, unless all or none had it. */
  get holders(): string | null {
    const { acknowledger } = this;
    if (acknowledger === null) return null;
    const { server, step } = acknowledger;
    // A deposed leader and its followers may have stored an earlier attempt of the request, which nobody acknowledged.
    const acknowledged = this.attemptsAt(server, step);
    const rivals = this.servers.filter((each) => {
      const held = this.attemptsAt(each, step);
      return acknowledged.length > 0 && held.length > 0 && !held.some((attempt) => acknowledged.includes(attempt));
    });
    const holders = this.holdersAfter(step).filter((name) => !rivals.some((each) => each.name === name));
    if (holders.length === 0 || holders.length === this.servers.length) return null;
    const isComplete = this.servers.every((each) => this.hadIt(each, step) || this.lackedIt(each, step));
    return `${this.copy} by ${isComplete ? '' : 'at least '}${namesInWords(holders)}`;
  }

  /** Follows a server's copies back to the steps that took them from a client's request, as far as the trace shows. */
  private attemptsAt(server: ServerHistory, step: Step): readonly Step[] {
    return (standingAfter(server, step)?.storedIn ?? []).flatMap((stored) => {
      if (clientTypeOf(triggerOf(stored).message) === 'Request') return [stored];
      const origin = this.originOf(stored);
      return origin === null
        ? []
        : this.attempts.getOrInsertComputed(stored, () => [...new Set(this.attemptsAt(origin.server, origin.step))]);
    });
  }

  private get acknowledger(): { readonly server: ServerHistory; readonly step: Step } | null {
    const { acknowledged } = this.value;
    const sent = acknowledged && this.senders.sendOf(triggerOf(acknowledged));
    const server = this.servers.find(({ name }) => name === sent?.node);
    const step = server?.standings.keys().find(({ rows }) => rows.some(({ row }) => row === sent));
    return server === undefined || step === undefined ? null : { server, step };
  }

  private holdersAfter(step: Step): readonly string[] {
    return this.servers.filter((each) => this.hadIt(each, step)).map(({ name }) => name);
  }

  private acknowledgement(): readonly ValueEvent[] {
    const { acknowledger, holders } = this;
    if (acknowledger === null) return [];
    const { server, step } = acknowledger;
    const steps = [...server.standings.keys()];
    const where = holders === null ? '' : ` (${holders})`;
    // The server may have mistaken the last message from a peer for a confirmation.
    const heard = steps.findLast((each) => each.index <= step.index && this.originOf(each) !== null);
    const origin = heard && this.hadIt(server, heard) ? this.originOf(heard) : null;
    const isMisleading =
      origin !== null && this.holdersAfter(step).length === 1 && this.lackedIt(origin.server, origin.step);
    return [
      ...(isMisleading ? [server.rowOf(heard!, '←', 'warn', `hears from ${origin.server.name}, which lacks it`)] : []),
      server.rowOf(step, '→', 'plain', `acknowledges it to ${this.value.acknowledged!.node}${where}`),
    ];
  }

  /** Shows the first election of a leader that lacked the value, and the votes of the servers that had it. */
  private election(leaderRole: string | null): readonly ValueEvent[] {
    const isElection = ({ rows, timeUs }: Step) =>
      timeUs >= this.value.visibleUs &&
      rows.some(({ row, remains }) => row.kind === 'role' && row.role === leaderRole && !remains);
    const [first] = this.servers
      .flatMap((server) => [...server.standings.keys()].filter(isElection).map((step) => ({ server, step })))
      .filter(({ server, step }) => this.lackedIt(server, step))
      .toSorted((a, b) => a.step.index - b.step.index);
    if (first === undefined) return [];
    const { server, step } = first;
    const before = [...server.standings].filter(([{ index }]) => index < step.index);
    const campaign = before.slice(before.findLastIndex(([, { role }]) => role !== before.at(-1)![1].role) + 1);
    // The message that completed the election is assumed to be a vote. Earlier messages of the campaign with the same
    // description count as votes too.
    const votes = [...campaign.map(([each]) => each), step].filter((each) => messageOf(each) === messageOf(step));
    return [
      ...votes.flatMap((vote) => {
        const origin = this.originOf(vote);
        if (origin === null || !this.hadIt(origin.server, origin.step)) return [];
        const text = `has it, but sends ${server.name} ${messageOf(vote)}`;
        const brief = `has it, but sends ${server.name} ${messageTypeOf(triggerOf(vote))}`;
        return [origin.server.rowOf(origin.step, '→', 'warn', text, brief)];
      }),
      server.rowOf(step, '★', 'bad', `becomes ${leaderRole} without it`),
    ];
  }

  private wrongResult(): readonly ValueEvent[] {
    const { misread } = this.value;
    const origin = misread && this.originOf(misread);
    if (origin === null) return [];
    return [origin.server.rowOf(origin.step, '→', 'plain', `sends the wrong result to ${misread!.node}`)];
  }

  /** Returns the server and the step that sent the message that `receipt` handles, or null if no server sent it. */
  private originOf(receipt: Step): { readonly server: ServerHistory; readonly step: Step } | null {
    const step = triggerOf(receipt).kind === 'deliver' ? this.senders.of(triggerOf(receipt)) : null;
    const server = this.servers.find(({ name }) => name === step?.node);
    return step === null || server === undefined ? null : { server, step };
  }

  private hadIt(server: ServerHistory, step: Step): boolean {
    return standingAfter(server, step)?.copy === this.copy;
  }

  private lackedIt(server: ServerHistory, step: Step): boolean {
    return !this.hadIt(server, step) && standingAfter(server, step)?.isUncertain !== true;
  }
}

/** Returns a server's state at the end of a step, which may be a step of another node. */
function standingAfter({ standings }: ServerHistory, step: Step): Standing | undefined {
  return standings.get(step) ?? [...standings].findLast(([{ index }]) => index < step.index)?.[1];
}
