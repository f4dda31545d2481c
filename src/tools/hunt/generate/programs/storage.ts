// Strategies that sample what `hunt --crash-points` tries systematically.
import { FILE_EVENTS } from '../../../../core/faults/trigger-watch.ts';
import { disk } from '../../../../core/faults/verbs/disk.ts';
import type { ProtocolDefinition } from '../../../../core/protocol/definition.ts';
import type { Document } from '../../../../core/scenario/index.ts';
import { heavyClients } from '../client-patterns.ts';
import { type Pattern, percent, quickRestart } from '../pattern.ts';
import type { Strategy } from '../strategies/index.ts';

const LONGEST_ERROR_US = 1_000_000;

export function survivesDiskErrors({ survives }: ProtocolDefinition): boolean {
  return survives.includes(disk.verb);
}

/** Kills a server, or cuts its power, between two of its file operations. */
const endsAtFileOperations: Pattern = (context) => {
  const { draws, time, profile } = context;
  const { writers, files } = profile.programs!;
  // A server also changes files while it recovers. If it always ended then, it would never come under load.
  const filter = { node: writers, ...(draws.chance(0.7) && { uptime: time.exactly(1) }) };
  const endAt = (event: string, path: string, chance: string): Document => {
    const restart = quickRestart(context, 'sender');
    const fault = draws.chance(0.5) ? restart : { kill: 'sender', for: restart.for };
    return { when: { [event]: path, ...filter }, chance, ...fault, max: 1 };
  };
  return [
    endAt('change', draws.pick(['*', ...files]), percent(draws, 1, 10)),
    // These are the steps of a log rotation or a compaction, which the probe may have been too short to see.
    ...FILE_EVENTS.map((event) => endAt(event, '*', percent(draws, 30, 70))),
  ];
};

/**
 * Fills a server's disk or fails its syncs, in turn, and cuts the power after each error. A failed sync does no harm
 * while the page cache still has the data.
 */
const errorsBeforePowerFailures: Pattern = (context) => {
  const { draws, time, profile, from, until } = context;
  const { writers, files } = profile.programs!;
  const errors = draws.chance(0.5) ? ['ENOSPC', 'EIO'] : ['EIO', 'ENOSPC'];
  const round = (until - from) / errors.length;
  return errors.flatMap((error, index) => {
    const node = draws.pick(writers);
    const start = from + round * (index + draws.between(0.1, 0.4));
    const once = draws.chance(0.4);
    // A server may exit at each start while the error lasts, so an error that affects every call is brief.
    const length = once ? round / 3 : Math.min(round / 3, LONGEST_ERROR_US / time.timeoutUs);
    // Later writes may repair a failed page, or may remove the only other copy of it.
    const wait = draws.pick([0, round / 5]);
    const path = files.length > 1 && draws.chance(0.5) ? { path: draws.pick(files) } : {};
    const fault = { disk: node, error, 'may-exit': true, ...path, ...(once && { once }) };
    return [
      { at: time.exactly(start), ...fault, for: time.exactly(length) },
      { at: time.exactly(start + length + wait), ...quickRestart(context, node) },
    ];
  });
};

/** Some damage shows only when a server that has recovered and written more starts again. */
const lastRestart: Pattern = ({ time, profile, until }) => [
  { at: time.exactly(until * 0.95), kill: profile.programs!.writers, for: time.exactly(0.02) },
];

export const fileOperations: Strategy = {
  name: 'file-operations',
  faults: [
    [endsAtFileOperations, 1],
    [lastRestart, 1],
  ],
  clients: [[heavyClients, 1]],
  prefersFastHardware: true,
  sizes: [3],
  liveness: 'none',
};

export const diskErrors: Strategy = {
  ...fileOperations,
  name: 'disk-errors',
  faults: [[errorsBeforePowerFailures, 1]],
};
