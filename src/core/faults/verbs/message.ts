import { defineFault } from '../definition.ts';

export const message = defineFault({
  verb: 'message',
  explored: 'always',
  noun: 'message fault',
  about:
    'Drops, duplicates or delays the message that matched a `when: { send }` or `when: { deliver }` trigger: `message: drop`, `message: duplicate` or `message: { delay: 200ms }`. `message: hold` delays an arriving message until the receiver re-enters the role that it had on arrival, for example in the next election. The settle phase releases all held messages. `hold` has no effect on connections.',
  example: '{ when: { send: Decision, to: participant1 }, message: drop }',
  subject: 'message',
  clients: true,
  modifiers: {},
  drawn: {
    timed: 0,
    aimed: 0,
    entry: (draws) => ({
      message: draws.weighted<unknown>([
        ['drop', 2],
        [{ delay: `${Math.round(draws.logBetween(10, 800))}ms` }, 3],
        ['duplicate', 1],
      ]),
    }),
  },
  momentary: true,
  noWorseThan: () => null,
  /** If several entries match the same message, a drop takes precedence and delays add up. */
  intercept(fate, { subject }, random) {
    switch (subject.action) {
      case 'drop':
        return { ...fate, isDropped: true };
      case 'duplicate':
        return { ...fate, isDuplicated: true };
      case 'hold':
        return { ...fate, isHeld: true };
      case 'delay':
        return { ...fate, extraDelay: fate.extraDelay + subject.delay.quantile(random()) };
    }
  },
});
