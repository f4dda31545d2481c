import { duration } from '../../src/core/base/text/quantities.ts';
import { protocols } from '../../src/protocols/registry.ts';

/** The table of the round trips that the default times of the built-in protocols suit. */
export function suitedRoundTrips(): readonly string[] {
  const timed = protocols.filter(({ timing }) => timing !== undefined);
  const rows = [...Map.groupBy(timed, ({ timing }) => timing!.suitedRoundTripUs)].sort(([a], [b]) => a - b);
  return [
    '|Round trip|Protocols|',
    '|---|---|',
    ...rows.map(([timeUs, group]) => `|${duration(timeUs)}|${group.map(({ name }) => `\`${name}\``).join(', ')}|`),
    '',
    'The detectors and `byzantine-generals` count no syncs, and `pbft` counts four. A protocol that awaits no reply, such as `heartbeat` with `mode: push`,',
    'counts only one direction.',
  ];
}
