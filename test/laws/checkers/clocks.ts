import type { TraceLaw } from '../law.ts';
import { combinations, neighbours } from '../model/collections.ts';
import type { Machine } from '../model/machine.ts';
import { actsAt, firstOutside, Speed } from '../model/periods.ts';
import { amount, product, ROUNDING_US, sum } from '../model/quantities.ts';
import type { ProbeScenario } from '../model/scenario.ts';
import { ALARM_US, JOB_US, TICK_US } from '../probes/constants.ts';

const TIMERS = [
  { kind: 'probe:tick', delayUs: TICK_US },
  { kind: 'probe:alarm', delayUs: ALARM_US },
];

/** The events after which no timer or job of a process can complete. */
const ENDINGS = ['probe:exit', 'crash', 'end'];

export const clockLaws: readonly TraceLaw[] = [
  {
    name: 'drifts-add-up',
    statement: "A node's clock runs fast by the sum of its drifts, also while the node is paused or down.",
    covers: ['clock', 'clock.drift', 'clocks.drift'],
    check({ servers, scenario }, claim) {
      for (const server of servers) {
        const speed = clockSpeed(server, scenario);
        for (const row of server.rows('probe:start', 'probe:tick')) {
          const errorUs = row.event.localUs - speed.progress(0, row.timeUs);
          claim(Math.abs(errorUs) <= ROUNDING_US, row, () => `${server.name}'s clock is wrong by ${errorUs}`);
        }
      }
    },
  },
  {
    name: 'jumps-add-up',
    statement: 'The wall clock differs from the monotonic clock by the offset and all earlier jumps.',
    covers: ['clock.jump', 'clocks.offset'],
    check({ servers, scenario }, claim) {
      for (const server of servers) {
        for (const row of server.rows('probe:start', 'probe:tick')) {
          const jumps = server.having('jump').filter(({ place }) => place < row.place);
          const offsetUs = amount(scenario.clocks?.offset) + sum(jumps, ({ entry }) => amount(entry.jump));
          claim(
            row.event.wallUs - row.event.localUs === offsetUs,
            row,
            () => `${server.name}'s offset is not ${offsetUs}`,
          );
        }
      }
    },
  },
  {
    name: 'timer-follows-clock',
    statement:
      "A timer fires when its delay has passed on the node's clock, or as soon as the process can run after that.",
    covers: ['clock.drift', 'pause'],
    check({ servers, scenario }, claim) {
      for (const [server, { kind, delayUs }] of combinations(servers, TIMERS)) {
        const speed = clockSpeed(server, scenario);
        for (const [set, next] of neighbours(server.rows('probe:start', kind, ...ENDINGS))) {
          if (ENDINGS.includes(set.kind)) continue;
          const dueUs = speed.finish(set.timeUs, delayUs);
          const isEarly = next.kind === kind && next.event.localUs < set.event.localUs + delayUs;
          const isLate = next.timeUs > firstOutside(server.waits, dueUs + ROUNDING_US);
          claim(!isEarly && !isLate, next, () => `${server.name}'s ${kind} was due at ${dueUs}`);
        }
      }
    },
  },
  {
    name: 'job-takes-its-time',
    statement: 'A job takes its duration times the slowdown at its start, and a pause postpones only its handler.',
    covers: ['slow', 'slow.by'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const [job, next] of neighbours(server.rows('probe:job', 'probe:done', ...ENDINGS))) {
          if (job.kind !== 'probe:job') continue;
          const slowdowns = server.having('by').filter((fault) => actsAt(fault, job));
          const dueUs = job.timeUs + JOB_US * product(slowdowns, ({ entry }) => amount(entry.by));
          const isEarly = next.kind === 'probe:done' && next.timeUs < dueUs;
          const isLate = next.timeUs > firstOutside(server.pauses, dueUs);
          claim(!isEarly && !isLate, next, () => `${server.name}'s job was due at ${dueUs}`);
        }
      }
    },
  },
];

function clockSpeed(server: Machine, { clocks }: ProbeScenario): Speed {
  const ownSpeed = 1 + amount(clocks?.drift);
  return new Speed(server.having('drift'), (active) => ownSpeed + sum(active, ({ entry }) => amount(entry.drift)));
}
