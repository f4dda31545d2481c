import type { Entry } from '../model/scenario.ts';

const link = { from: 'n1', to: 'n2' };
const arrival = { deliver: 'Beat', ...link, nth: 7 };
const corruption = { disk: 'n1', corrupt: 'tail' };
const thinLink = { at: '15ms', link, rate: '2KB/s', for: '100ms' };

/** Sequences in which one fault reveals the effect of another. Unlike the pairs, they all run at the small size. */
export const STORIES: readonly (readonly Entry[])[] = [
  // The state of a disk shows only at the next start.
  [
    { at: '45ms', ...corruption },
    { at: '55ms', restart: 'n1' },
    { at: '80ms', restore: 'n1', for: '20ms' },
  ],
  [
    { at: '35ms', ...corruption },
    { at: '85ms', ...corruption },
    { at: '115ms', restart: 'n1' },
  ],
  [
    { at: '15ms', backup: 'n1' },
    { at: '45ms', backup: 'n1' },
    { at: '85ms', restore: 'n1', for: '20ms' },
  ],
  [
    { at: '45ms', backup: 'n1' },
    { at: '85ms', restore: 'n1', empty: true, for: '20ms' },
  ],
  [
    { at: '35ms', disk: 'n1', 'lying-sync': true },
    { at: '85ms', restart: 'n1' },
  ],
  [
    { at: '35ms', disk: 'n1', 'lying-sync': true },
    { at: '85ms', stop: 'n1', for: '20ms' },
  ],
  [
    { at: '51ms', disk: 'n1', full: true },
    { at: '52ms', restart: 'n1' },
  ],
  [
    { at: '35ms', disk: 'n1', stall: true },
    { at: '45ms', stop: 'n1', grace: '30ms', for: '60ms' },
  ],

  // A real sync saves what a lying disk has acknowledged, but a stop does not.
  [
    { at: '5ms', disk: 'n1', 'lying-sync': true, for: '45ms' },
    { at: '85ms', restart: 'n1' },
  ],
  [
    { at: '35ms', disk: 'n1', 'lying-sync': true },
    { at: '65ms', stop: 'n1', for: '40ms' },
    { at: '85ms', restart: 'n1' },
  ],

  // Several faults end at one instant.
  [thinLink, { at: '25ms', crash: 'n1' }, { at: '35ms', pause: 'n2', for: 'forever' }, { at: '65ms', heal: 'all' }],
  [
    { at: '45ms', deploy: 'n1', set: { upgraded: true }, for: '60ms' },
    { at: '45ms', disk: 'n1', full: true, for: '60ms' },
  ],

  // A queue meets a cut, a second rate or the end of a process.
  [thinLink, { at: '45ms', block: link, for: '10ms' }],
  [thinLink, { at: '45ms', link, rate: '4KB/s' }],
  [thinLink, { at: '55ms', crash: 'n1', for: '10ms' }],
  [thinLink, { at: '55ms', kill: 'n1', for: '80ms' }],
  [thinLink, { at: '45ms', crash: 'n2', for: '10ms' }],

  // Copies and resets meet a degraded link or a power cut.
  [{ at: '15ms', link, delay: '45ms', duplicate: '100%' }],
  [
    { at: '15ms', link, corrupt: '100%' },
    { when: { send: 'Beat', ...link, nth: 7 }, message: 'duplicate' },
  ],
  [
    { at: '15ms', link, loss: '100%' },
    { at: '45ms', kill: 'n1', for: '40ms' },
  ],
  [
    { at: '44ms', link, delay: '45ms', for: '5ms' },
    { at: '45ms', kill: 'n1', for: '10ms' },
  ],
  [
    { at: '41ms', kill: 'n1', for: '100ms' },
    { at: '61ms', crash: 'n1', for: '40ms' },
  ],

  // Messages wait for a process that is dead or paused.
  [
    { at: '25ms', crash: 'n2', for: '40ms' },
    { at: '35ms', link, delay: '90ms', for: '20ms' },
  ],
  [
    { when: arrival, pause: 'n2', for: '40ms' },
    { at: '85ms', isolate: 'n2', for: '40ms' },
  ],
  [
    { when: arrival, pause: 'n2', for: '40ms' },
    { at: '85ms', crash: 'n1', for: '40ms' },
  ],
  [
    { when: arrival, message: { delay: '25ms' } },
    { at: '55.5ms', pause: 'n2', for: '40ms' },
  ],
  [{ when: arrival, restart: 'n2' }],
  [{ when: arrival, message: { delay: '25ms' } }],
];
