import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Message, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { defineMetrics, type MeasuredRun, type MetricsContext } from '../metric.ts';

export const MESSAGES_PER_OPERATION = 'messages-per-operation';

export const cost = defineMetrics(
  {
    [MESSAGES_PER_OPERATION]: {
      unit: 'count',
      furtherFigure: { rank: 11, statistic: 'mean' },
      about:
        'The number of messages between servers, including heartbeats, divided by the number of operations completed in the run.',
      words: ['messages', 'traffic'],
    },
    'heartbeats-per-operation': {
      unit: 'count',
      about: 'The number of heartbeat messages divided by the number of operations completed in the run.',
      words: ['heartbeats'],
      partOf: MESSAGES_PER_OPERATION,
    },
    'syncs-per-operation': {
      unit: 'count',
      about:
        'The number of disk syncs that delayed a message, divided by the number of operations completed in the run.',
      words: ['syncs', 'fsyncs', 'flushes'],
    },
  },
  (context) => {
    const count = messageCountOf(context);
    return { samples: (run) => samplesOf(count, run) };
  },
);

function samplesOf({ messages, heartbeats, syncs }: MessageCount, { service }: MeasuredRun) {
  if (!service.hasOperations) return {};
  const answered = service.answered.length;
  // The cost is infinite if no operation completed.
  const each = (count: number) => [answered === 0 ? null : count / answered];
  return {
    [MESSAGES_PER_OPERATION]: each(messages),
    'heartbeats-per-operation': each(heartbeats),
    'syncs-per-operation': each(syncs),
  };
}

/** The run's shared message counter. */
export function messageCountOf({ protocol, shared }: MetricsContext): MessageCount {
  return shared('message-count', (world) => new MessageCount(world, protocol));
}

/** Counts messages between servers, and disk syncs. */
export class MessageCount implements Listener {
  messages = 0;
  heartbeats = 0;
  syncs = 0;
  private readonly servers: number;
  private readonly isHeartbeat: ((message: Message, type: string) => boolean) | null;

  /**
   * True for async and WebAssembly programs. Such programs wait for the disk themselves, so the engine cannot tell which syncs delay a
   * message.
   */
  private readonly countsEverySync: boolean;

  constructor(world: World, protocol: MetricsContext['protocol']) {
    const { isHeartbeat, blocksInSyncs } = protocol;
    this.servers = world.servers.length;
    this.isHeartbeat = isHeartbeat ?? null;
    this.countsEverySync = capabilitiesOf(protocol).requestsSyncs || blocksInSyncs === true;
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (from >= this.servers || to >= this.servers) return;
    this.messages += 1;
    if (this.isHeartbeat?.(message, type)) this.heartbeats += 1;
  }

  onDurable(_node: NodeId, _writes: number, released: boolean): void {
    if (released || this.countsEverySync) this.syncs += 1;
  }
}
