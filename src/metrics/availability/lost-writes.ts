import { canonicalText } from '../../models/json.js';
import type { Json } from '../../models/model.js';
import { hostOf } from '../../protocols/kit/host.js';
import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { NodeId } from '../../sim/message.js';
import { AppliedCommands } from '../../workloads/applied-commands.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import { leadershipLogOf } from '../leadership/leadership-log.js';
import { defineMetrics, type MetricsContext } from '../metric.js';

export const LOST_WRITES = 'lost-writes';

export const lostWrites = defineMetrics(
  {
    'lost-writes': {
      unit: 'count',
      mainFigure: { rank: 3, statistic: 'max' },
      about:
        'Per run: the number of acknowledged writes that no live replica holds, or that were discarded in favour of an earlier write.',
      revision: 2,
      words: ['lost', 'loss', 'rpo'],
    },
  },
  (context) => {
    const { model, protocol } = context;
    const applied = AppliedCommands.sharedBy(context);
    const losses = protocol.losses && context.shared('losses', protocol.losses);
    const leadership = leadershipLogOf(context);
    const lastRead = hostOf(protocol).usesDrivers ? context.shared('last read', () => new LastRead()) : null;
    return {
      samples({ service, settleUs }) {
        // Without a workload, it is unknown which of a program's operations are writes.
        if (!service.hasOperations || (lastRead !== null && model === null)) return {};
        const writes = service.answered.filter(
          ({ outcome, f }) => outcome === 'ok' && !(model?.operations[f]?.readOnly ?? true),
        );
        if (lastRead !== null && !applied.hasApplications && writes.length > 0)
          return { 'lost-writes': lastRead.countMissing(service.answered, writes, settleUs) };
        if (losses !== undefined) return { 'lost-writes': [losses.countLost(writes)] };
        // If no server reports the commands that it applies, lost writes cannot be counted.
        if (!applied.hasApplications && writes.length > 0) return {};
        const leader = protocol.replicatedLog === null ? null : leadership.holder();
        const storedBy = (node: NodeId, fromIndex: number) => entriesOf(context, node, fromIndex);
        return { 'lost-writes': [applied.countLost(writes, { leader, storedBy })] };
      },
    };
  },
);

/** Real servers do not report what they apply. If clients add to a set, the last read shows what is left of it. */
class LastRead implements Listener {
  private last: Observations['ok'] | null = null;

  onOk(_client: NodeId, observation: Observations['ok']): void {
    if (Array.isArray(observation.value)) this.last = observation;
  }

  /** Returns no sample unless the set was read in the settle phase. */
  countMissing(answered: readonly ClientOperation[], writes: readonly ClientOperation[], settleUs: number): number[] {
    const { last } = this;
    const read = answered.findLast(({ process, sequence }) => process === last?.process && sequence === last.sequence);
    if (read === undefined || read.invokedUs < settleUs || writes.some(({ f }) => f !== 'add')) return [];
    const held = new Set((last!.value as readonly Json[]).map(canonicalText));
    return [
      writes.filter(({ value, endedUs }) => endedUs! <= read.invokedUs && !held.has(canonicalText(value as Json)))
        .length,
    ];
  }
}

function* entriesOf({ world, protocol }: MetricsContext, node: NodeId, fromIndex: number): Iterable<unknown> {
  const disk = world.diskOf(node);
  if (protocol.replicatedLog !== null) {
    const log = disk.log(protocol.replicatedLog);
    for (let index = Math.max(fromIndex, log.firstIndex); index <= log.length; index += 1) yield log.at(index);
  }
  if (protocol.acceptedMap !== undefined) {
    const accepted = disk.map<unknown, number>(protocol.acceptedMap);
    for (const index of accepted.keys()) if (index >= fromIndex) yield accepted.get(index);
  }
}
