import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';

type State = { readonly phase: string; readonly money: number; readonly checkpoint: number };

export const checkpointingPicture: PictureDefinition<State> = {
  timers: ['Save', 'Load', 'Checkpoint'],
  node({ status }) {
    const { phase, money, checkpoint } = status!;
    return {
      text: phase,
      details: [`balance ${money}`, checkpoint === 0 ? 'no complete checkpoint' : `checkpoint ${checkpoint} complete`],
      colour: phase === 'running' ? 'good' : phase === 'saving' ? 'accent' : 'warn',
      isHighlighted: phase !== 'running',
    };
  },
};
