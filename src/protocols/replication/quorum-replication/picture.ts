import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import type { Entry } from './versions.ts';

/** The number of keys whose values are shown below a replica. */
const SHOWN_KEYS = 3;

export const quorumPicture: PictureDefinition = {
  node({ role, status }) {
    const { coordinates: _, ...registers } = status!;
    const details = Object.entries(registers as Record<string, Entry>)
      .slice(0, SHOWN_KEYS)
      .map(([key, { value, number }]) => `${key} = ${JSON.stringify(value)} (version ${number})`);
    return { text: role, details, colour: 'accent' };
  },
};
