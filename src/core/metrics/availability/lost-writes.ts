import { instant } from '../../base/text/quantities.ts';
import { shortened } from '../../base/text/shorten.ts';
import { valueTextOrEmpty } from '../../models/exact-json.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { NodeId } from '../../sim/message.ts';
import { AppliedCommands } from '../../workloads/applied-commands.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { defineMetrics, type MetricsContext } from '../metric.ts';
import { leadingTermOf } from '../timeline/timeline.ts';
import { SetReads } from './set-reads.ts';

export const LOST_WRITES = 'lost-writes';

const VALUE_WIDTH = 40;

export const lostWrites = defineMetrics(
  {
    'lost-writes': {
      unit: 'count',
      mainFigure: { rank: 3, statistic: 'max' },
      about:
        'Per run: the number of acknowledged writes that no live replica holds, or that were discarded in favour of an earlier write. A transaction counts if any participant lacks its writes.',
      revision: 2,
      words: ['lost', 'loss', 'rpo'],
    },
  },
  (context) => {
    const { model, protocol } = context;
    const applied = AppliedCommands.sharedBy(context);
    const losses = protocol.losses && context.shared('losses', protocol.losses);
    const reads = capabilitiesOf(protocol).usesDrivers ? context.shared('set reads', () => new SetReads()) : null;
    return {
      samples({ service, settleStartUs, timeline }) {
        // Without a workload, it is unknown which of a program's operations are writes.
        if (!service.hasOperations || (reads !== null && model === null)) return {};
        const writes = service.answered.filter(
          ({ outcome, f }) => outcome === 'ok' && !(model?.operations[f]?.readOnly ?? true),
        );
        if (reads !== null && !applied.hasApplications && writes.length > 0)
          return { 'lost-writes': reads.countLost(service, writes, settleStartUs) };
        if (losses !== undefined) return { 'lost-writes': [losses.countLost(writes)] };
        // If no server reports the commands that it applies, lost writes cannot be counted.
        if (!applied.hasApplications && writes.length > 0) return {};
        const leader = protocol.replicatedLog === null ? null : (leadingTermOf(timeline.states.at(-1)!)?.node ?? null);
        const storedBy = (node: NodeId, fromIndex: number) => entriesOf(context, node, fromIndex);
        const lost = applied.lostAmong(writes, { leader, storedBy });
        if (lost.length === 0) return { 'lost-writes': [0] };
        // Without a declared log, only the return of the service shows that a server has finished reading its disk.
        const lastFaultUs = timeline.faults.at(-1)?.fromUs ?? 0;
        const hasReturned = service.answered.some(({ invokedUs }) => invokedUs >= lastFaultUs);
        if (protocol.replicatedLog === null && applied.mayBeReplaying && !hasReturned) return {};
        const firstLost = writeInWords(lost[0]!, context);
        return { 'lost-writes': [{ value: lost.length, fault: null, firstLost }] };
      },
    };
  },
);

/** A sample keeps text, because the key and value of a user's workload need not be JSON. */
function writeInWords({ client, f, key, value, endedUs }: ClientOperation, { world }: MetricsContext): string {
  const text = typeof value === 'object' || typeof value === 'string' ? valueTextOrEmpty(value) : String(value);
  const parts = [f, String(key), value == null ? '' : text];
  const write = parts.filter(Boolean).map((part) => shortened(part, VALUE_WIDTH));
  return `${world.nameOf(client)}'s ${write.join(' ')}, acknowledged at ${instant(endedUs!)}`;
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
