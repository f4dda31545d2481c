import type { TraceLaw } from '../law.ts';
import { graceEndOf, type Machine } from '../model/machine.ts';
import { actsAt, firstOutside, type Period } from '../model/periods.ts';
import { FRAGILE_PROBE } from '../probes/constants.ts';

const HANDLERS = ['deliver', 'timeout', 'probe:start', 'probe:reset', 'probe:disconnect'];

export const processLaws: readonly TraceLaw[] = [
  {
    name: 'paused-does-nothing',
    statement: 'A paused node starts no handler and sends nothing.',
    covers: ['pause'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const pause of server.pauses) {
          const action = server.rows('send', ...HANDLERS).find((row) => actsAt(pause, row));
          claim(action === undefined, action ?? pause, () => `${server.name} has the event ${action!.kind}`);
        }
      }
    },
  },
  {
    name: 'down-does-nothing',
    statement: 'A node that has crashed or been killed starts no handler and sends nothing until the fault ends.',
    covers: ['crash', 'kill', 'restore', 'deploy.down'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const fault of [...server.powerCuts, ...server.kills]) {
          const action = server.rows('send', ...HANDLERS).find((row) => actsAt(fault, row));
          claim(action === undefined, action ?? fault, () => `${server.name} has the event ${action!.kind}`);
        }
      }
    },
  },
  {
    name: 'exit-is-final',
    statement: 'A process starts no handler after it has called `exit`.',
    covers: ['stop'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const exit of server.rows('probe:exit')) {
          const next = server.next(exit, 'crash', 'end', ...HANDLERS)!;
          claim(!HANDLERS.includes(next.kind), next, () => `${server.name} has the event ${next.kind}`);
        }
      }
    },
  },
  {
    name: 'fault-ends-process',
    statement: 'A power cut or a `kill` ends the process at once.',
    covers: ['crash', 'restart', 'kill', 'restore', 'deploy'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const fault of [...server.powerCuts, ...server.kills].filter((each) => server.hasProcessAt(each))) {
          claim(server.next(fault, 'crash')?.timeUs === fault.timeUs, fault, () => `${server.name} kept running`);
        }
      }
    },
  },
  {
    name: 'stop-ends-process',
    statement: 'A graceful stop signals the process as soon as it can run, and ends it within the grace period.',
    covers: ['stop', 'stop.grace', 'deploy.graceful'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const stop of server.stops.filter((each) => server.hasProcessAt(each))) {
          const end = server.next(stop, 'crash', 'end')!;
          claim(end.timeUs <= graceEndOf(stop), stop, () => `${server.name} ran until ${end.timeUs}`);
          const signal = server.next(server.previous(stop, 'probe:start')!, 'probe:exit', 'crash', 'end')!;
          claim(signal.timeUs <= firstOutside(server.waits, stop.timeUs), stop, () => `${server.name} got no signal`);
        }
      }
    },
  },
  {
    name: 'ending-has-a-cause',
    statement: 'A process ends only because of a fault.',
    check({ servers }, claim) {
      for (const server of servers) {
        for (const crash of server.rows('crash')) {
          claim(server.causeOf(crash) !== null, crash, () => `${server.name} crashed`);
        }
        for (const failure of server.rows('disk-failure')) {
          claim(
            server.diskFailures.some((fault) => actsAt(fault, failure)),
            failure,
            () => `${server.name}'s disk failed`,
          );
        }
      }
    },
  },
  {
    name: 'restarts-on-time',
    statement: 'A node starts again when the last fault that keeps it down has ended.',
    covers: ['crash', 'restart', 'kill', 'stop', 'restore', 'deploy.down'],
    check({ servers, scenario, endUs }, claim) {
      for (const server of servers) {
        const holds = [...server.powerCuts, ...server.kills, ...server.stops, ...server.pauses, ...server.diskFailures];
        const damaged = scenario.protocol.use === FRAGILE_PROBE ? damagedPeriods(server) : [];
        for (const outage of server.outages) {
          const dueUs = firstOutside([...holds, ...damaged], outage.timeUs);
          claim(Math.min(outage.endUs, endUs) <= dueUs, outage, () => `${server.name} did not start at ${dueUs}`);
        }
        for (const restart of server.restarts) {
          claim(!server.stops.some((stop) => actsAt(stop, restart)), restart, () => `${server.name} started early`);
        }
      }
    },
  },
  {
    name: 'runs-deployed-release',
    statement: 'A process has the options of a deployment if, and only if, it starts while that deployment lasts.',
    covers: ['deploy.set'],
    check({ servers }, claim) {
      for (const server of servers) {
        for (const start of server.rows('probe:start')) {
          const isDeployed = server.having('set').some((deployment) => actsAt(deployment, start));
          claim(start.event.isUpgraded === isDeployed, start, () => `${server.name} runs the wrong release`);
        }
      }
    },
  },
];

/** Without `onCorruption`, a node that finds a corrupted record stays down until its disk is replaced. */
function damagedPeriods(server: Machine): Period[] {
  return server.rows('corruption').map(({ timeUs, place }) => {
    const replacement = server.having('restore').find((fault) => fault.place > place);
    return { timeUs, place, endUs: replacement?.timeUs ?? Infinity };
  });
}
