import type { Request } from '../models/client.ts';
import { isEqual } from '../sim/plain-data.ts';
import { interruptedAppends } from './narration/interrupted.ts';
import type { PicturedEvent } from './picture.ts';
import { describeCommand } from './picture-labels.ts';
import { countOf, type PollRule, Polls } from './polls.ts';
import type { Narrator, NarratorContext, StepCaption } from './step-caption.ts';

/** Counts the responses that each candidate receives. In a long run, later elections are details. */
export function electionNarrator(rule: PollRule, noun: string, { isShortExample }: NarratorContext): Narrator {
  const polls = new Polls(rule);
  let first: unknown;
  return (event) => {
    const poll = polls.count(event);
    if (poll === undefined) return;
    first ??= poll;
    const note = `the voters are ${[...poll.responses.keys()].sort().join(', ')}`;
    return {
      text: `${event.node} has ${noun} from ${countOf(poll)}`,
      note,
      weight: poll === first || isShortExample ? 2 : 1,
    };
  };
}

/**
 * Follows each leader's entries up to its first client command, from the append to the commit on every replica. Later
 * commands repeat the same steps, so they are followed only if a fault hits them, or in a short example.
 */
export function replicationNarrator(leaderRole: string, context: NarratorContext): Narrator {
  const { trace = [], isShortExample = false } = context;
  const replication = new Replication(leaderRole, interruptedAppends(trace, leaderRole), isShortExample);
  return (event) => replication.read(event);
}

interface FollowedEntry {
  readonly index: number;
  readonly entry: { readonly command: Request | null; readonly members?: unknown };
  /** The nodes that have appended the entry, and have neither crashed nor truncated it since. */
  readonly holders: Set<string>;
  readonly committers: Set<string>;
  readonly weight: 1 | 2;
}

class Replication {
  private readonly leaderRole: string;
  private readonly interrupted: ReadonlySet<PicturedEvent>;
  private readonly followsAll: boolean;
  private leader: string | null = null;
  /** The nodes that have been replaced as the leader, and do not know it yet. */
  private readonly replaced = new Set<string>();
  private followed: FollowedEntry[] = [];
  /** The steps become details once a command has been committed. */
  private weight: 1 | 2 = 2;

  constructor(leaderRole: string, interrupted: ReadonlySet<PicturedEvent>, followsAll: boolean) {
    this.followsAll = followsAll;
    this.interrupted = interrupted;
    this.leaderRole = leaderRole;
  }

  read(event: PicturedEvent): StepCaption | undefined {
    const { kind } = event;
    const node = event.node!;
    if (kind === 'append' && event.name === 'log')
      return this.onAppend(
        node,
        Number(event.index),
        event.entry as FollowedEntry['entry'],
        this.followsAll || this.interrupted.has(event),
      );
    if (kind === 'commit') return this.onCommit(node, Number(event.index));
    if (kind === 'crash' || kind === 'truncate' || kind === 'restore') {
      for (const { holders } of this.followed) holders.delete(node);
    }
    if (kind === 'role' || kind === 'crash') this.replaced.delete(node);
    if (kind === 'role' && event.role === this.leaderRole) {
      if (this.leader !== null && this.leader !== node) this.replaced.add(this.leader);
      this.leader = node;
      this.followed = [];
    } else if ((kind === 'role' || kind === 'crash') && node === this.leader) this.leader = null;
    return undefined;
  }

  private onAppend(
    node: string,
    index: number,
    entry: FollowedEntry['entry'],
    mustFollow: boolean,
  ): StepCaption | undefined {
    const { followed } = this;
    const appended = () => `${node} appends entry ${index}: ${describeCommand(entry.command)}`;
    if (this.followsAll && this.replaced.has(node)) {
      return { text: appended(), note: `it still acts as the ${this.leaderRole}`, tone: 'warn', weight: 2 };
    }
    if (node !== this.leader) {
      const known = followed.find((each) => each.index === index && isEqual(each.entry, entry));
      if (known === undefined) return;
      known.holders.add(node);
      const isAwaited = this.followsAll || (entry.command !== null && known.committers.size === 0);
      return { text: `${node} copies entry ${index}`, note: holdersOf(known), weight: isAwaited ? known.weight : 1 };
    }
    const isRepetition = !mustFollow && followed.some((each) => each.entry.command !== null);
    if (entry.members !== undefined || isRepetition) return;
    const weight = mustFollow ? 2 : this.weight;
    followed.push({ index, entry, holders: new Set([node]), committers: new Set(), weight });
    return { text: appended(), weight };
  }

  private onCommit(node: string, upTo: number): StepCaption | undefined {
    const covered = this.followed.filter(
      ({ index, holders, committers }) => index <= upTo && holders.has(node) && !committers.has(node),
    );
    for (const { committers } of covered) committers.add(node);
    const last = covered.at(-1);
    if (last === undefined) return;
    if (node !== this.leader)
      return { text: `${node} learns that entry ${last.index} is committed`, weight: this.followsAll ? 2 : 1 };
    if (last.entry.command !== null) this.weight = 1;
    const text = `${node} commits entry ${last.index}: ${describeCommand(last.entry.command)}`;
    return { text, note: holdersOf(last), tone: 'good', weight: last.weight };
  }
}

function holdersOf({ holders }: FollowedEntry): string {
  return `it has been appended by ${[...holders].sort().join(', ')}`;
}
