import type { PictureDefinition } from '../../../core/protocol/picture-definition.js';
import { SuspicionPainter, suspicionLabel } from '../shared/picture.js';

export const diagnosisPicture: PictureDefinition<{ readonly named: readonly string[] }> = {
  timers: ['Round'],
  node: ({ status }) => suspicionLabel(status!.named),
  cluster: () => new SuspicionPainter(),
};
