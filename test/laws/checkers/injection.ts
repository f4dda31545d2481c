import type { TraceLaw } from '../law.ts';
import { distinct, without } from '../model/collections.ts';
import { between, oneWay } from '../model/link-names.ts';
import { amount, bounds, sum } from '../model/quantities.ts';
import type { Run } from '../model/run.ts';
import { type Entry, isInstantaneous } from '../model/scenario.ts';
import { FIRST_FLOOD_SESSION } from '../probes/constants.ts';

export const injectionLaws: readonly TraceLaw[] = [
  {
    name: 'starts-on-time',
    statement: 'A timed fault starts once, at its time.',
    covers: ['faults.at'],
    check({ scenario, faults }, claim) {
      for (const entry of scenario.faults ?? []) {
        if (entry.at === undefined) continue;
        const timeUs = amount(entry.at);
        const starts = faults.filter((fault) => fault.entry === entry).map((fault) => fault.timeUs);
        claim(starts.length === 1 && starts[0] === timeUs, { timeUs }, () => `the fault started at [${starts}]`);
      }
    },
  },
  {
    name: 'ends-on-time',
    statement:
      'A fault ends after its duration, at a `heal` or when the settle phase begins, whichever comes first. A `deploy` without `for` stays.',
    covers: ['faults.for', 'heal'],
    check({ faults, settleUs }, claim) {
      for (const fault of faults) {
        const { entry, timeUs, endUs } = fault;
        const heal = faults.find(({ verb, place }) => verb === 'heal' && place > fault.place);
        const stays = fault.verb === 'deploy' && entry.for === undefined;
        const settlesUs = entry.for === 'forever' ? Infinity : settleUs;
        const limitUs = stays ? Infinity : Math.min(heal?.timeUs ?? Infinity, settlesUs);
        const { least, most } = durationOf(entry);
        const isOnTime = Math.min(timeUs + least, limitUs) <= endUs && endUs <= Math.min(timeUs + most, limitUs);
        claim(isOnTime, fault, () => `${fault.event.entry} ended at ${endUs}`);
      }
    },
  },
  {
    name: 'hits-its-target',
    statement: 'A fault affects exactly the node or the links that its entry names.',
    covers: ['link', 'isolate.clients'],
    check(run, claim) {
      for (const fault of run.faults.filter(({ verb }) => verb !== 'heal' && verb !== 'message')) {
        const named = linksOf(fault.entry, run) ?? [fault.entry[fault.verb]];
        const hit = fault.links.length > 0 ? fault.links : fault.event.nodes;
        claim(distinct(hit).join() === distinct(named).join(), fault, () => `${fault.event.entry} hit ${hit}`);
      }
    },
  },
  {
    name: 'flood-has-its-rate',
    statement: 'A flood sends requests at its rate for as long as it lasts.',
    covers: ['flood', 'flood.rate'],
    check(run, claim) {
      const floods = run.faults.filter(({ verb }) => verb === 'flood');
      if (floods.length === 0) return;
      const expected = sum(
        floods,
        ({ timeUs, endUs, entry }) => (Math.min(endUs, run.endUs) - timeUs) * amount(entry.rate),
      );
      const requests = run.clients.flatMap((client) => client.rows('send'));
      const { length } = requests.filter(({ event }) => event.message.session >= FIRST_FLOOD_SESSION);
      claim(Math.abs(length - expected) <= floods.length, floods[0]!, () => `${length} of ${expected} were sent`);
    },
  },
];

function durationOf(entry: Entry): { readonly least: number; readonly most: number } {
  if (isInstantaneous(entry)) return { least: 0, most: 0 };
  return entry.for === undefined || entry.for === 'forever' ? { least: Infinity, most: Infinity } : bounds(entry.for);
}

function linksOf(entry: Entry, { servers, clients }: Run): string[] | null {
  const ends = entry.link ?? entry.block;
  if (ends !== undefined) return oneWay([ends.from], [ends.to]);
  if (entry.partition !== undefined) return between(...entry.partition);
  if (entry.isolate === undefined) return null;
  const all = [...servers, ...(entry.clients ? clients : [])].map(({ name }) => name);
  return between([entry.isolate], without(all, [entry.isolate]));
}
