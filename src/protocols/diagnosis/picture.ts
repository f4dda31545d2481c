import { SuspicionPainter, suspicionLabel } from '../detectors/picture.js';
import type { PictureDefinition } from '../kit/picture.js';

export const diagnosisPicture: PictureDefinition<{ readonly named: readonly string[] }> = {
  timers: ['Round'],
  node: ({ status }) => suspicionLabel(status!.named),
  cluster: () => new SuspicionPainter(),
};
