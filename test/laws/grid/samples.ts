// The values that the grid gives to each fault and trigger. They aim at n1 and its link to n2, so that faults meet.
import type { Entry, Fields } from '../model/scenario.ts';
import { EVENTS, VERBS } from './features.ts';

const LINK = { from: 'n1', to: 'n2' };

const FAULT_SAMPLES: Readonly<Record<string, readonly Entry[]>> = {
  crash: [{ crash: 'n1' }, { crash: 'n1', torn: true }, { crash: 'n2' }],
  restart: [{ restart: 'n1' }, { restart: 'n2' }],
  kill: [{ kill: 'n1' }, { kill: 'n2' }],
  stop: [{ stop: 'n1' }, { stop: 'n1', grace: '7ms' }],
  pause: [{ pause: 'n1' }, { pause: 'n2' }],
  slow: [{ slow: 'n1', by: '3x' }],
  clock: [
    { clock: 'n1', jump: '-30ms' },
    { clock: 'n1', drift: '30%' },
    { clock: 'n1', drift: '-10%' },
  ],
  disk: [
    { disk: 'n1', slow: '8x' },
    { disk: 'n1', sync: '25ms' },
    { disk: 'n1', stall: true },
    { disk: 'n1', 'fail-sync': true },
    { disk: 'n1', 'lying-sync': true },
    { disk: 'n1', full: true },
    { disk: 'n1', corrupt: 'tail' },
    { disk: 'n1', corrupt: 'random' },
  ],
  backup: [{ backup: 'n1' }],
  restore: [{ restore: 'n1' }, { restore: 'n1', empty: true }],
  flood: [{ flood: 'n1', rate: '200/s' }],
  byzantine: [
    { byzantine: 'n1', silent: true },
    { byzantine: 'n1', equivocate: true, lie: true, forge: true },
  ],
  partition: [{ partition: [['n1'], ['n2']] }],
  isolate: [{ isolate: 'n1', clients: true }],
  block: [{ block: LINK }],
  link: [
    { link: LINK, loss: '100%' },
    { link: LINK, corrupt: '100%' },
    { link: LINK, duplicate: '100%' },
    { link: LINK, delay: '45ms' },
    { link: LINK, jitter: '25ms' },
    { link: LINK, reorder: '50%' },
    // A message has about 40 bytes, so a queue forms at this rate.
    { link: LINK, rate: '2KB/s' },
  ],
  deploy: [
    { deploy: 'n1', down: '15ms', set: { upgraded: true } },
    { deploy: 'n1', graceful: true },
  ],
  message: [{ message: 'drop' }, { message: 'duplicate' }, { message: { delay: '25ms' } }, { message: 'hold' }],
  heal: [{ heal: 'all' }],
};

/** Without other faults, each trigger fires between 55 and 80 ms. */
const TRIGGER_SAMPLES: Readonly<Record<string, readonly Fields[]>> = {
  send: [
    { send: 'Beat', ...LINK, nth: 7 },
    { send: 'Saved', ...LINK, nth: 3 },
  ],
  sent: [
    { sent: 'Beat', ...LINK, nth: 7 },
    { sent: 'Saved', ...LINK, nth: 3 },
  ],
  deliver: [{ deliver: 'Beat', ...LINK, nth: 7 }],
  observe: [{ observe: 'probe:tick', node: 'n1', nth: 7 }],
  mark: [{ mark: 'alarm', node: 'n1' }],
  write: [{ write: 'log', node: 'n1', nth: 5 }],
  durable: [{ durable: 'log', node: 'n1', nth: 3 }],
};

export const FAULTS = VERBS.flatMap((verb) => FAULT_SAMPLES[verb] ?? []);
export const TRIGGERS = EVENTS.flatMap((event) => TRIGGER_SAMPLES[event] ?? []);
