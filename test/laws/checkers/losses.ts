import type { TraceLaw } from '../law.ts';
import { type Flight, faultsThat, laterPowerCuts } from '../model/flights.ts';
import { describe } from '../model/messages.ts';
import { includes, type Period, touches } from '../model/periods.ts';
import { ROUNDING_US } from '../model/quantities.ts';
import type { Run } from '../model/run.ts';
import type { Row } from '../model/trace.ts';

export const lossLaws: readonly TraceLaw[] = [
  {
    name: 'cut-stops-messages',
    statement: 'A message is lost if its link is cut when it is sent, while it is transmitted or when it arrives.',
    covers: ['partition', 'isolate', 'block'],
    check(run, claim) {
      for (const flight of delivered(run).filter(({ link }) => link.cuts.length > 0)) {
        const { link, sent, deliveries } = flight;
        const isCut = link.isCutAt(sent) || link.cuts.some((cut) => isOnWireIn(cut, flight) || arrivesIn(cut, flight));
        claim(!isCut, deliveries[0]!, () => `${describe(flight)} crossed a cut`);
      }
    },
  },
  {
    name: 'total-loss-stops-messages',
    statement: 'Neither a message nor its copy survives total loss, total corruption or `message: drop`.',
    covers: ['link.loss', 'link.corrupt', 'message'],
    check({ flights }, claim) {
      for (const flight of flights) {
        const { link, sent, deliveries } = flight;
        // A fault at `deliver` drops only one of two copies.
        const isSingle = link.chanceAt(sent, 'duplicate') === 0;
        const isDropped = faultsThat('drop', flight).some(({ entry }) => isSingle || 'send' in entry.when!);
        if (!isDropped && link.chanceAt(sent, 'loss', 'corrupt') < 1) continue;
        claim(deliveries.length === 0, sent, () => `${describe(flight)} arrived`);
      }
    },
  },
  {
    name: 'transmission-needs-power',
    statement: 'A power cut loses the messages that the node has sent earlier but not yet transmitted.',
    covers: ['crash', 'network.bandwidth'],
    check({ flights }, claim) {
      for (const flight of flights) {
        const cut = laterPowerCuts(flight).find(({ timeUs }) => timeUs < flight.earliest.departureUs - ROUNDING_US);
        if (cut !== undefined) claim(flight.deliveries.length === 0, cut, () => `${describe(flight)} arrived`);
      }
    },
  },
  {
    name: 'reception-needs-process',
    statement: 'A process does not receive a message whose first byte arrived before the process started.',
    covers: ['crash', 'network.bandwidth'],
    check(run, claim) {
      for (const flight of delivered(run)) {
        const { link, deliveries, earliest, latest } = flight;
        const delivery = deliveries[0]!;
        const start = link.receiver.restarts.findLast(({ place }) => place < delivery.place);
        // A fault at `deliver` keeps a message in the network, or restarts the receiver as the message arrives.
        if (start === undefined || flight.faults.length > 0 || start.timeUs === delivery.timeUs) continue;
        const wireUs = Math.min(earliest.departureUs - earliest.startUs, latest.departureUs - latest.startUs);
        const firstByteUs = Math.min(delivery.timeUs, latest.arrivalUs) - wireUs;
        claim(
          start.timeUs <= firstByteUs + ROUNDING_US,
          delivery,
          () => `${describe(flight)} began to arrive by ${firstByteUs}`,
        );
      }
    },
  },
  {
    name: 'loss-has-a-cause',
    statement: 'A message is lost only to a fault or a setting that acts on it while it is in flight.',
    covers: ['network.loss', 'network.corrupt'],
    check(run, claim) {
      for (const flight of run.flights) {
        const [drop] = flight.drops;
        if (drop === undefined || flight.deliveries.length > 0) continue;
        const isExplained = mayBeLost(flight, drop, run) || hasBrokenConnection(flight, drop, run);
        claim(isExplained, drop, () => `${describe(flight)} was dropped as ${drop.event.reason}`);
      }
    },
  },
];

function delivered({ flights }: Run): Flight[] {
  return flights.filter(({ deliveries }) => deliveries.length > 0);
}

/** True if the transmission can neither end before the cut nor wait in the queue until the cut is over. */
function isOnWireIn(cut: Period, { bytes, earliest, latest }: Flight): boolean {
  if (bytes === 0 || cut.timeUs === cut.endUs) return false;
  return cut.timeUs < earliest.departureUs - ROUNDING_US && latest.startUs + ROUNDING_US < cut.endUs;
}

function arrivesIn(cut: Period, { earliest, latest, deliveries }: Flight): boolean {
  const lastUs = Math.min(latest.arrivalUs + ROUNDING_US, deliveries[0]!.timeUs);
  return includes(cut, earliest.arrivalUs - ROUNDING_US) && includes(cut, lastUs);
}

function mayBeLost(flight: Flight, drop: Row, { faults }: Run): boolean {
  const { link, sent, latest } = flight;
  if (link.chanceAt(sent, 'loss', 'corrupt') > 0 || faultsThat('drop', flight).length > 0) return true;
  if (link.receiver.outages.some((outage) => touches(outage, sent.timeUs, drop.timeUs))) return true;
  if (link.receiver.previous(drop, 'probe:start', 'probe:exit')?.kind === 'probe:exit') return true;
  const powerCut = link.sender.powerCuts.find(
    ({ place, timeUs }) => place > sent.place && timeUs <= latest.departureUs,
  );
  if (flight.bytes > 0 && powerCut !== undefined) return true;
  // A message in the inbox of a paused or busy process has left the link, but one that a fault delays has not.
  const isDelayed = flight.faults.length > 0 || (link.isFifo && faults.some(({ verb }) => verb === 'message'));
  const leavesUs = isDelayed ? drop.timeUs : latest.arrivalUs;
  return link.cuts.some((cut) => cut.place < drop.place && cut.endUs > sent.timeUs && cut.timeUs <= leavesUs);
}

/** A connection breaks if either process ends, or if it loses a message in either direction. */
function hasBrokenConnection({ link }: Flight, drop: Row, { flights }: Run): boolean {
  if (!link.isConnection || drop.event.reason !== 'connection-lost') return false;
  const ends = [link.sender, link.receiver];
  if (ends.some((end) => end.previous(drop, 'crash') !== undefined)) return true;
  const shared = flights.filter((other) => ends.includes(other.link.sender) && ends.includes(other.link.receiver));
  return shared.some(({ drops }) => drops.some(({ place }) => place < drop.place));
}
