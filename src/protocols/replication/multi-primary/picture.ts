import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';

/** The number of keys whose values are shown below a replica. */
const SHOWN_KEYS = 3;

export const multiPrimaryPicture: PictureDefinition = {
  timers: ['Gossip'],
  node({ role, status }) {
    const { vector: _, ...objects } = status!;
    const details = Object.entries(objects)
      .slice(0, SHOWN_KEYS)
      .map(([key, value]) => `${key} = ${JSON.stringify(value)}`);
    return { text: role, details, colour: 'accent' };
  },
};
