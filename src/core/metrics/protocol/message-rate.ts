import { defineMetrics } from '../metric.ts';
import { messageCountOf } from './cost.ts';
import { MISTAKES } from './detectors.ts';
import { detectorsOf } from './is-detector.ts';

export const MESSAGE_RATE = 'message-rate';

/** The cost of a failure detector, and of any other protocol whose messages cannot be divided among operations. */
export const messageRate = defineMetrics(
  {
    [MESSAGE_RATE]: {
      furtherFigure: { rank: 11, statistic: 'mean' },
      unit: '1/s',
      per: 'node, up or down',
      about:
        'The average number of messages that each node sends per second, for a failure detector or a run without clients. A node that is down counts too.',
      isDetail: (measured) => !measured[MISTAKES]?.count,
    },
  },
  (context) => {
    const { world } = context;
    const count = messageCountOf(context);
    const detectors = detectorsOf(context);
    return {
      samples({ service, endUs }) {
        const servers = world.servers.length;
        const isMeasured = detectors.observers.length > 0 || (!service.hasOperations && servers > 1 && endUs > 0);
        return isMeasured ? { [MESSAGE_RATE]: [(count.messages * 1_000_000) / (servers * endUs)] } : {};
      },
    };
  },
);
