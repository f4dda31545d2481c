import type { Status } from '../sim/world.ts';
import type { Explainer, ExplainerContext } from './narration/reasons.ts';
import type {
  ClusterPainter,
  LogPicture,
  MessageLabel,
  NodeLabel,
  PictureContext,
  PicturedEvent,
  PicturedMessage,
  PicturedNode,
} from './picture.ts';
import type { Narrator, NarratorContext } from './step-caption.ts';

/**
 * Describes how the player draws a protocol. Every field is optional, and the functions run only while a run is
 * recorded for a page. They receive node names in place of the node IDs that `nodeFields` lists, and must not modify
 * their arguments.
 *
 * @typeParam State the result of the nodes' `status()`
 */
export interface PictureDefinition<State = Status> {
  /**
   * `circle` has one circle per side of a partition. `columns` has one column per fixed role. `chain` has one row in
   * the order that `cluster` returns. `ring` surrounds the key ranges that `cluster` returns. The layouts other than
   * `columns` arrange only the nodes of the first fixed role, and draw the remaining nodes beside them. Default:
   * `columns` if the servers have different fixed roles, otherwise `circle`.
   */
  readonly layout?: 'circle' | 'columns' | 'chain' | 'ring';
  /**
   * The timers to draw as a countdown around a node. If several of these timers are running, the player draws the first
   * in the list. Default: none.
   */
  readonly timers?: readonly string[];
  /** The protocol's word for the `epoch` that nodes pass to `becomes`, such as `term`. Default: `epoch`. */
  readonly epochName?: string;
  /** Formats an epoch that is not a plain counter, such as an encoded ballot. */
  formatEpoch?(epoch: number, context: PictureContext): string;
  /** Formats an object that has its own notation, such as a ballot. Returns undefined for any other object. */
  formatValue?(value: Readonly<Record<string, unknown>>): string | undefined;
  /** @internal Replaces an ID in a message or a record with its display name, and returns any other text unchanged. */
  formatText?(text: string): string;
  /** Labels a running server. Default: the role and epoch that the server last announced. */
  node?(node: PicturedNode<State>, context: PictureContext): NodeLabel;
  /** Labels a message when it is sent. Default: its type. */
  message?(message: PicturedMessage, context: PictureContext): MessageLabel;
  /** The disk log to draw, or null for none. Default: `replicatedLog`, with blank entries. */
  readonly log?: LogPicture<State> | null;
  /** Creates the painter that describes the cluster as a whole. This function is called once per run. */
  cluster?(context: PictureContext): ClusterPainter<State>;
  /** @internal Describes one of the protocol's own observations as a sentence without its subject. */
  observation?(event: PicturedEvent): string | undefined;
  /** @internal Creates the narrators of the protocol's normal steps. This function is called once per trace. */
  narrators?(context: NarratorContext): readonly Narrator[];
  /** @internal Creates the functions that explain the nodes' decisions. This function is called once per trace. */
  explainers?(context: ExplainerContext): readonly Explainer[];
}

/** @internal The picture with which a run is drawn. */
export interface ChosenPicture {
  readonly definition: PictureDefinition;
  /** True for a bundled picture with its bundled node class. The compiler has checked its results, so they need no validation. */
  readonly isBundled: boolean;
}
