import type { TraceLaw } from '../law.ts';
import type { Fault } from '../model/faults.ts';
import type { Machine } from '../model/machine.ts';
import { actsAt, firstOutside, touches } from '../model/periods.ts';
import type { Row } from '../model/trace.ts';
import { LIES, SERVERS } from '../probes/constants.ts';

const PEERS = SERVERS.length - 1;

export const sendLaws: readonly TraceLaw[] = [
  {
    name: 'dead-process-sends-nothing',
    statement: 'A message leaves only while the process that created it is alive.',
    covers: ['restart'],
    check({ servers }, claim) {
      for (const server of servers) {
        let life: number | null = null;
        for (const row of server.rows('probe:start', 'crash', 'send')) {
          if (row.kind === 'probe:start') life = row.event.life;
          if (row.kind === 'crash') life = null;
          if (row.kind !== 'send') continue;
          const isAlive = life !== null && (row.event.message.life ?? life) === life;
          claim(isAlive, row, () => `${server.name} sent #${row.event.id}`);
        }
      }
    },
  },
  {
    name: 'live-process-sends-everything',
    statement: 'A message leaves as soon as the writes that it waits for are durable and its process is not paused.',
    covers: ['pause'],
    check({ disks }, claim) {
      for (const { machine, acknowledgements } of disks) {
        const sends = machine.rows('send');
        const beats = machine.rows('probe:start', 'probe:tick').map((row) => [row, row] as const);
        const saves = [...acknowledgements].filter(([write]) => write.event.forced);
        for (const [report, ready] of [...beats, ...saves]) {
          const dueUs = firstOutside(machine.pauses, ready.timeUs);
          const isSilenced = machine.having('silent').some((fault) => touches(fault, ready.timeUs, dueUs));
          if (isSilenced || machine.next(report, 'crash', 'end')!.timeUs <= dueUs) continue;
          const { length } = sends.filter((send) => send.timeUs <= dueUs && follows(send, report));
          claim(length === PEERS, report, () => `${machine.name} had sent ${length} of ${PEERS} messages at ${dueUs}`);
        }
      }
    },
  },
  {
    name: 'send-waits-for-disk',
    statement: "When a message is sent, the sender's earlier writes are durable.",
    covers: ['disk'],
    check({ disks }, claim) {
      for (const { machine, acknowledgements } of disks) {
        const writes = machine.rows('probe:write');
        for (const send of machine.rows('send').filter(({ event }) => event.message.type === 'Saved')) {
          const durable = acknowledgements.get(writes.find((write) => follows(send, write))!);
          claim(
            durable !== undefined && durable.place < send.place,
            send,
            () => `${machine.name} sent #${send.event.id}`,
          );
        }
      }
    },
  },
  {
    name: 'byzantine-alters-messages',
    statement: 'A Byzantine behaviour applies to exactly the messages that its node sends while the fault lasts.',
    covers: ['byzantine', 'byzantine.silent', ...LIES.map((lie) => `byzantine.${lie}`)],
    check({ servers }, claim) {
      for (const server of servers.filter((each) => each.having('byzantine').length > 0)) {
        for (const send of server.rows('send')) {
          const isActive = (behaviour: string) => server.having(behaviour).some((fault) => alters(fault, send, server));
          const { lies = [] } = send.event.message;
          const isAltered = !isActive('silent') && LIES.every((lie) => lies.includes(lie) === isActive(lie));
          claim(isAltered, send, () => `${server.name} sent #${send.event.id} with the lies [${lies}]`);
        }
      }
    },
  },
];

/** Whether a message belongs to the broadcast that directly follows a report of the probe. */
export function follows({ event: { message } }: Row, { event: { life, count } }: Row): boolean {
  return message.life === life && message.n > count && message.n <= count + PEERS;
}

/** A Byzantine fault that `send` triggers begins with the next message. */
function alters(fault: Fault, send: Row, server: Machine): boolean {
  const isTrigger = fault.entry.when?.send !== undefined && server.next(fault, 'send') === send;
  return actsAt(fault, send) && !isTrigger;
}
