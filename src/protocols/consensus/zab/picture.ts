import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { colouredBy, describeCommand, entryOfEpoch } from '../../../core/protocol/picture-labels.ts';
import type { Transaction } from './messages.ts';

export const zabPicture: PictureDefinition<{ readonly committed: number }> = {
  epochName: 'epoch',
  timers: ['Patience'],
  message: colouredBy('epoch'),
  log: {
    legend: 'number and colour: epoch',
    entry: ({ epoch, request }: Transaction) => entryOfEpoch(epoch, describeCommand(request)),
    committed: ({ committed }) => committed,
  },
};
