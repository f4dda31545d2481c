import type { Finding, Rule } from '../rule.ts';

export const realTime: Rule<Finding<'real-time'>> = {
  kinds: {
    'real-time': {
      says: ['the nodes run in real time'],
      when: 'The nodes run in real time, so a seed may not repeat its result.',
      severity: 'note',
      code: 'real-time',
    },
  },
  start: ({ protocol, options }) => ({
    finish: () => (protocol.keepsRealTime?.(options) === true ? [{ kind: 'real-time' }] : []),
  }),
  word: () => ({
    message:
      'the nodes run in real time, so running the same seed again may give a different result, and operations that are open at the end are not retried',
  }),
};
