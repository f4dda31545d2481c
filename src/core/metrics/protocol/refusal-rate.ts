import { defineMetrics, ifAny } from '../metric.ts';

const REFUSAL_RATE = 'refusal-rate';

export const refusalRate = defineMetrics(
  {
    [REFUSAL_RATE]: {
      unit: 'share',
      per: 'transaction',
      about:
        'The fraction of the transactions between the start-up and the settle phase that the data model refused, such as overdrafts. They are answers, not aborts.',
      revision: 2,
      words: ['refused', 'overdraft', 'overdrafts'],
      appliesTo: ({ transactions }) => transactions !== undefined,
      isBreakdown: true,
      isDetail: true,
    },
  },
  () => ({
    samples: ({ service: { rule }, window }) => ({
      [REFUSAL_RATE]: ifAny(window.fractionOf((operation) => operation.outcome === 'fail' && rule.isAnswer(operation))),
    }),
  }),
);
