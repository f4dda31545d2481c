// What the functions of a `PictureDefinition` receive and return.
import type { Status } from '../sim/world.ts';

/** The information that stays constant during a run. */
export interface PictureContext {
  /** The server names, indexed by node ID. */
  readonly servers: readonly string[];
  /** The protocol's parsed options. */
  readonly options: Readonly<Record<string, unknown>>;
}

/** The server state that is passed to a picture's functions. */
export interface PicturedNode<State = Status> {
  readonly name: string;
  readonly state: 'up' | 'down' | 'paused';
  /** True from the start of a Byzantine fault on this node until its end. */
  readonly isByzantine: boolean;
  /** The role and epoch that the node last announced. */
  readonly role: string;
  readonly epoch: number;
  /** The result of `status()`, or null while the node is down. */
  readonly status: State | null;
  /** Returns true if the scenario or the protocol assigns this role to the node permanently. */
  plays(role: string): boolean;
  /**
   * Returns the stored data that would survive a crash. For a cell, the result is its value. For a map, it is the value
   * at `key`. For a log, it is the entry at index `key`, or the log's length if `key` is omitted. The result is
   * undefined if there is no such data.
   */
  durable(name: string, key?: string | number): unknown;
  /** @internal Returns the entries of a log that a crash would lose. */
  unsynced(name: string): readonly unknown[];
}

/** A message, with node names in place of node IDs. */
export interface PicturedMessage {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** The meaning of a colour. The player chooses the colour for its light or dark theme. */
export type PictureTone = 'plain' | 'good' | 'warn' | 'bad' | 'accent';

/** A tone, or an epoch. Consecutive epochs have different colours, and epoch 0 is grey. */
export type PictureColour = PictureTone | number;

/** The appearance of a server. */
export interface NodeLabel {
  /** The node's state in a few words. It also labels the node's lane in the diagram of messages. */
  readonly text?: string;
  /** Additional lines of the label. The player omits them if there is no room. */
  readonly details?: readonly string[];
  /** Default: the node's epoch. */
  readonly colour?: PictureColour;
  /** Fills the node and its lane with the colour. Default: true for a node in the `leaderRole`. */
  readonly isHighlighted?: boolean;
  /** A fraction between 0 and 1, such as how full a queue is. The player draws it as a bar beside the node. */
  readonly gauge?: number;
}

/** The appearance of a message in flight. */
export interface MessageLabel {
  /** Default: the message's type. */
  readonly text?: string;
  readonly colour?: PictureColour;
  /** Marks a reply that grants or refuses a request. The player draws it with a tick or a cross. */
  readonly answer?: 'yes' | 'no';
}

/** Describes how the player draws a disk log. */
export interface LogPicture<State = Status> {
  /** The name of the log. Default: `replicatedLog`. Only the replicated log is aligned by index and has a commit point. */
  readonly name?: string;
  /**
   * Draws the first log that a server appends to as the replicated log, and counts applied entries as committed. A lab
   * needs this, because its students choose the name of the log.
   */
  readonly anyName?: boolean;
  /** @internal True if the cluster's table says what the log holds. Only figures and summaries then draw the log. */
  readonly isInTable?: true;
  /** Explains the colours and letters of the entries. */
  readonly legend?: string;
  /** Labels an entry. Equal entries must have equal labels. */
  entry?(entry: unknown, context: PictureContext): EntryLabel;
  /**
   * Returns a running node's commit index. Default: the index in the latest `commit` observation since the node
   * started.
   */
  committed?(status: State): number;
  /** @internal Reads a leader's progress from its node object, because it is not part of the status. */
  progress?(node: object, context: PictureContext): readonly FollowerProgress[];
}

/** @internal What a leader has recorded about the log of one follower. */
export interface FollowerProgress {
  readonly follower: string;
  readonly nextIndex: number;
  readonly matchIndex: number;
}

/** The appearance of a log entry. */
export interface EntryLabel {
  /** Up to three characters that are drawn in the entry's cell. */
  readonly text?: string;
  /** A description, which is shown in the cell if the logs are short, and when the pointer rests on the cell. */
  readonly title?: string;
  readonly colour?: PictureColour;
}

/** A row of the trace, such as an observation, a sent message or a disk write. */
export interface PicturedEvent {
  readonly timeUs: number;
  readonly kind: string;
  readonly node: string | null;
  readonly [field: string]: unknown;
}

/** Receives the events of one run and describes the state of the whole cluster. */
export interface ClusterPainter<State = Status> {
  /** Receives every row of the trace. Returns true if the row changes the picture. */
  onEvent?(event: PicturedEvent): boolean;
  /** Called after each event that changes a server's state, role or status, or for which `onEvent` returned true. */
  draw(nodes: readonly PicturedNode<State>[]): ClusterPicture;
}

/** A short text with a colour. */
export interface PictureText {
  readonly text: string;
  readonly colour?: PictureColour;
}

/** The information that the player shows about the whole cluster at one moment. Nodes are identified by name. */
export interface ClusterPicture {
  /** The most important fact, in a few words. Default: the current leader. */
  readonly headline?: PictureText;
  /** A second line below the headline. */
  readonly detail?: string;
  /** @internal False while a crash of the main server would not show how the protocol handles it. No page opens then. */
  readonly isReady?: boolean;
  /** One more line for the label of a node, such as its replication lag. */
  readonly notes?: Readonly<Record<string, PictureText>>;
  /** Relations between nodes, such as a suspicion or the next hop. */
  readonly arrows?: readonly { readonly from: string; readonly to: string; readonly colour?: PictureColour }[];
  /** For the `chain` layout, the nodes of the chain from left to right. */
  readonly order?: readonly string[];
  /** For the `ring` layout, the key ranges in clockwise order. Each has a relative size and the nodes that hold it. */
  readonly ranges?: readonly {
    readonly size: number;
    readonly holders: readonly string[];
    readonly isMoving?: boolean;
  }[];
  /** A table beside the cluster. The first cell of each row is its heading. */
  readonly table?: {
    readonly title: string;
    readonly legend?: string;
    readonly columns: readonly string[];
    readonly rows: readonly (readonly (string | PictureText)[])[];
  };
}
