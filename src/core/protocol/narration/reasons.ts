import type { PicturedEvent, PicturedMessage } from '../picture.ts';
import type { NarratorContext } from '../step-caption.ts';

/** A node's decision, with the values on which it depends. */
export interface Reason {
  /** The kind of decision. A summary lists only the first few of each kind. */
  readonly kind: string;
  /** What the node did or did not do, as a sentence without its subject. */
  readonly action: string;
  /** The values, or null if the trace does not show them. */
  readonly because: string | null;
  /**
   * A `routine` decision occurs for every log entry, and a `step` is any other decision of a healthy cluster. A `wait`
   * is notable, but is reported only once although the node keeps making it. A `breach` contradicts the published rule.
   */
  readonly importance: 'routine' | 'step' | 'notable' | 'wait' | 'breach';
}

/**
 * Receives the rows of one trace's servers in order, and explains those that show a decision. It takes the decision
 * from the trace and never predicts it, because a planted bug or a subclass may have changed the rule.
 */
export type Explainer = (event: PicturedEvent, handler: Handler) => Reason | undefined;

export interface ExplainerContext extends NarratorContext {
  /** Formats microseconds as the captions do. */
  span(us: number): string;
}

/** The circumstances of one trace row. */
export interface Handler {
  /** The delivery or timeout that the node is handling, which may be the row itself. */
  readonly trigger: PicturedEvent | undefined;
  /** The node's disk before the row, with its unsynced writes. It is undefined if the trace does not determine it. */
  readonly disk: TracedDisk | undefined;
  /** True if the row is not the node's own write, but a step that removes something from its disk. */
  readonly isLoss?: boolean;
  /** Returns true if the rest of the handler has a row of this kind, and with this name if one is given. */
  leadsTo(kind: string, name?: string): boolean;
  /** Returns the node's later rows in the same handler. */
  rest(): readonly PicturedEvent[];
}

export interface TracedDisk {
  readonly cells: ReadonlyMap<string, unknown>;
  readonly maps?: ReadonlyMap<string, ReadonlyMap<string, unknown>>;
  /** Entry 1 is at position 0. A compacted entry is undefined. */
  readonly log: readonly unknown[];
}

/** Creates an explainer that gives each server an explainer of its own. */
export function perServer(create: (name: string) => { explain: Explainer }, { servers }: NarratorContext): Explainer {
  const explainers = new Map(servers.map((name) => [name, create(name)]));
  return (event, handler) => {
    // A node cannot be held to what a step has made it forget.
    if (handler.isLoss) explainers.set(event.node!, create(event.node!));
    return explainers.get(event.node!)?.explain(event, handler);
  };
}

/** Names a row by its kind and subject, as in `send Vote`, `mark preempted` or `commit`. */
export function labelOf(event: PicturedEvent | undefined): string {
  if (event === undefined) return '';
  const subject = (event.message as PicturedMessage | undefined)?.type ?? event.name ?? event.timer;
  return subject === undefined ? event.kind : `${event.kind} ${subject}`;
}

const withImportance =
  (importance: Reason['importance']) =>
  (kind: string, action: string, because: string | null): Reason => ({ kind, action, because, importance });

export const routine = withImportance('routine');
export const step = withImportance('step');
export const notable = withImportance('notable');
export const wait = withImportance('wait');

export function breach(kind: string, action: string, facts: string): Reason {
  return { kind: `wrong ${kind}`, action, because: `this breaks the rule, because ${facts}`, importance: 'breach' };
}

export function namesOf(nodes: Iterable<unknown>): string {
  return [...nodes].sort().join(', ');
}
