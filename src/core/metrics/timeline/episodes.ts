import type { MeasuredEpisode } from '../measured-episode.ts';
import type { Failure } from './failures.ts';
import { NEVER } from './periods.ts';
import { leadingTermOf, stateAt, type Timeline } from './timeline.ts';
import type { Vacancy } from './vacancies.ts';

/** Presents the timeline fault by fault, which is how a protocol's own metrics see it. */
export function episodesOf(
  timeline: Timeline,
  vacancies: readonly Vacancy[],
  failures: readonly Failure[],
): readonly MeasuredEpisode[] {
  const vacanciesByFault = Map.groupBy(vacancies.keys(), (index) => vacancies[index]!.fault);
  const failuresByFault = Map.groupBy(failures, ({ fault }) => fault);
  return timeline.faults.map((fault) => {
    const { id, nodes, members, impact, mayDisrupt, fromUs, untilUs } = fault;
    const position = vacanciesByFault.get(fault)?.[0] ?? vacancies.length;
    const vacancy = vacancies.at(position);
    const next = vacancies.at(position + 1);
    const leader = vacancy?.leader ?? leadingTermOf(stateAt(timeline, fromUs - 1));
    const disablesLeader = vacancy !== undefined;
    return {
      id,
      nodes,
      members,
      mayDisrupt,
      startUs: fromUs,
      endUs: untilUs === NEVER ? null : untilUs,
      disrupts: fault.disrupts || disablesLeader,
      disabled: (failuresByFault.get(fault) ?? []).map((failure) => ({
        node: failure.node,
        suspected: failure.suspectedUs.some((timeUs) => timeUs <= failure.fromUs),
      })),
      holder: leader?.node ?? null,
      holderEpoch: leader?.epoch ?? 0,
      wasSuspected: disablesLeader && vacancy.detectedUs === vacancy.fromUs,
      disablesLeader,
      hitUs: vacancy?.fromUs ?? fromUs,
      hitAgainUs: next !== undefined && next.leader === leader ? next.fromUs : null,
      // V8 adds the fields after a spread one by one.
      ...(impact && { impact }),
      ...(vacancy && { confirmedUs: confirmedAt(vacancy) }),
    };
  });
}

function confirmedAt({ isDisabled, fromUs, detectedUs }: Vacancy): number {
  return isDisabled || detectedUs === NEVER ? fromUs : detectedUs;
}
