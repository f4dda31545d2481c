import type { PictureContext, PicturedEvent, PictureTone } from './picture.ts';

export interface NarratorContext extends PictureContext {
  /** The fixed role of each server. */
  readonly roles: readonly (string | null)[];
  /** The whole trace, in which a narrator can look for the operations that faults will hit. */
  readonly trace?: readonly PicturedEvent[];
  /** If true, a narrator follows every operation, and none of its steps is a detail. */
  readonly isShortExample?: boolean;
  /** @internal True if every node's clock is known to show the virtual time. */
  readonly hasTrueClocks?: boolean;
}

/** Receives every row of one trace in order, and returns the row's caption if it has one. */
export type Narrator = (event: PicturedEvent) => StepCaption | undefined;

export interface StepCaption {
  readonly text: string;
  readonly note?: string | null;
  readonly tone?: PictureTone;
  /** 3 for a turning point, 2 for a step that a summary lists, and 1 for a detail that only lessons show. */
  readonly weight: 1 | 2 | 3;
}
