import type { PicturedEvent, PicturedMessage, PictureText } from './picture.ts';

/** An exchange in which a node sends a request to several nodes and counts their responses. */
export interface PollRule {
  readonly request: string;
  readonly response: string;
  /** The field that a request shares with its responses, such as `term`. */
  readonly field: string;
  /** True if the node counts itself without sending itself a request. */
  readonly countsItself?: boolean;
  /** Default: every response counts. */
  counts?(response: PicturedMessage): boolean;
  /** Returns true for an event after which its node no longer waits for responses. */
  ends(event: PicturedEvent): boolean;
}

export interface Poll {
  readonly id: string;
  readonly asked: Set<string>;
  /** The responses that have arrived, by sender. A node that counts itself has no message. */
  readonly responses: Map<string, PicturedMessage | null>;
  isOpen: boolean;
}

/** Follows each node's latest poll in a trace, so that labels and captions show the same count towards a quorum. */
export class Polls {
  private readonly rule: PollRule;
  private readonly latest = new Map<string | null, Poll>();

  constructor(rule: PollRule) {
    this.rule = rule;
  }

  /** Returns the poll for which a node is waiting. */
  of(node: string | null): Poll | undefined {
    const poll = this.latest.get(node);
    return poll?.isOpen ? poll : undefined;
  }

  /** Returns the poll that the event changes. */
  onEvent(event: PicturedEvent): Poll | undefined {
    if (event.kind === 'send') return this.onSend(event);
    const poll = this.of(event.node);
    if (poll === undefined) return;
    if (event.kind === 'deliver') return this.onDeliver(event, poll);
    if (event.kind !== 'crash' && !this.rule.ends(event)) return;
    poll.isOpen = false;
    return poll;
  }

  /** Like `onEvent`, but returns the poll only if the event adds a response to it. */
  count(event: PicturedEvent): Poll | undefined {
    const poll = this.onEvent(event);
    return event.kind === 'deliver' ? poll : undefined;
  }

  private onSend({ node, to, message }: PicturedEvent): Poll | undefined {
    const request = message as PicturedMessage;
    if (request.type !== this.rule.request) return;
    const id = this.idOf(request);
    let poll = this.latest.get(node);
    if (poll?.id !== id) {
      const own = this.rule.countsItself ? [node!] : [];
      poll = { id, asked: new Set(own), responses: new Map(own.map((name) => [name, null])), isOpen: true };
      this.latest.set(node, poll);
    }
    poll.asked.add(String(to));
    return poll;
  }

  private onDeliver({ from, message }: PicturedEvent, poll: Poll): Poll | undefined {
    const response = message as PicturedMessage;
    if (response.type !== this.rule.response || this.idOf(response) !== poll.id) return;
    if (poll.responses.has(String(from)) || this.rule.counts?.(response) === false) return;
    poll.responses.set(String(from), response);
    return poll;
  }

  private idOf(message: PicturedMessage): string {
    return JSON.stringify(message[this.rule.field] ?? null);
  }
}

/** Formats the state of a poll, as in `2 of 5`. */
export function countOf({ responses, asked }: Poll): string {
  return `${responses.size} of ${asked.size}`;
}

/** Returns a line such as `votes: 2 of 5` for the label of each of these nodes that is waiting for responses. */
export function pollNotes(
  polls: Polls,
  noun: string,
  nodes: readonly { readonly name: string }[],
): Record<string, PictureText> {
  const notes: Record<string, PictureText> = {};
  for (const { name } of nodes) {
    const poll = polls.of(name);
    if (poll !== undefined) notes[name] = { text: `${noun}: ${countOf(poll)}`, colour: 'accent' };
  }
  return notes;
}
