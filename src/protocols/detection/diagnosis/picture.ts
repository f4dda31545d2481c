import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { SuspicionPainter, suspicionLabel } from '../shared/picture.ts';

export const diagnosisPicture: PictureDefinition<{ readonly named: readonly string[] }> = {
  timers: ['Round'],
  node: ({ status }) => suspicionLabel(status!.named),
  cluster: () => new SuspicionPainter(),
};
