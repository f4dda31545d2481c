// Turns the servers on the stage into the draft with which the editor opens.
import { type Actor, type Animation, valueAt } from '../animation.ts';
import { type DraftServer, MOST_ENTRIES, MOST_SERVERS, NO_VOTE, nameInGrid } from './draft-server.ts';

export interface StageCopy {
  readonly servers: readonly DraftServer[];
  /** Sentences on what the stage has and the grid lacks. */
  readonly omissions: readonly string[];
}

type Terms = readonly string[];

const FIRST_TERM = '1';

export function copyOfStage({ actors, givenStates = [] }: Animation, row: number): StageCopy {
  const all = actors.filter(({ isServer }) => isServer);
  const copied = all.slice(0, MOST_SERVERS);
  const whole = logsOf(all, row).slice(0, MOST_SERVERS);
  const isShortened = lengthOf(whole) > MOST_ENTRIES;
  const logs = isShortened ? withoutRepeats(whole) : whole;
  // A server that is down from the start has reported no status.
  const terms = copied.map(({ status }, index) => valueAt(status.term, row) ?? givenStates[index]?.term);
  // Terms that the logs imply are left open, so that they do not constrain the user's own entries.
  const highest = Math.max(0, ...logs.map((log) => Number(log.at(-1) ?? 0)));
  const areImplied = terms.every((term) => term === undefined || term === highest);
  const voteOf = ({ status }: Actor, given: unknown) => {
    const reported = valueAt(status.votedFor, row);
    const server = copied.findIndex(({ name }, index) =>
      reported === undefined ? index === given : name === reported,
    );
    return server < 0 ? NO_VOTE : nameInGrid(server);
  };
  const servers = copied.map((actor, index): DraftServer => {
    const given = givenStates[index] ?? {};
    return {
      cells: logs[index]!.slice(0, MOST_ENTRIES),
      term: areImplied && given.term === undefined ? '' : String(terms[index] ?? ''),
      votedFor: given.votedFor === undefined ? undefined : voteOf(actor, given.votedFor),
      isDown: valueAt(actor.up, row) === 'down',
    };
  });
  const omissions = [
    isShortened &&
      `The run has logs of up to ${lengthOf(whole)} entries, so Edit keeps only the positions at which some log changes its term or ends.`,
    lengthOf(logs) > MOST_ENTRIES && `Only the first ${MOST_ENTRIES} of these ${lengthOf(logs)} positions fit.`,
    all.length > MOST_SERVERS && `Only the first ${MOST_SERVERS} of the run's ${all.length} servers fit.`,
    all.some(({ status }) => valueAt(status.members, row) !== undefined) &&
      'The run has changed its members, but every server in the grid votes.',
  ];
  return { servers, omissions: omissions.filter((each) => each !== false) };
}

/** A server that has installed a snapshot lacks the entries that it covers. They are committed, so other logs have them. */
function logsOf(servers: readonly Actor[], row: number): readonly Terms[] {
  const logs = servers.map((actor) => termsOf(actor, row));
  const prefixes = servers.map(({ log }, index) => logs[index]!.slice(0, valueAt(log?.committedAnywhere, row) ?? 0));
  const committed: string[] = [];
  for (let at = 0; at < lengthOf(logs); at += 1)
    committed.push(prefixes.find((prefix) => prefix[at])?.[at] ?? committed.at(-1) ?? FIRST_TERM);
  return logs.map((log) => log.map((term, at) => term || committed[at]!));
}

function termsOf({ log }: Actor, row: number): Terms {
  const cells = log?.cells.slice(0, valueAt(log.length, row) ?? 0) ?? [];
  return cells.map((cell) => log!.entries[valueAt(cell ?? undefined, row) ?? -1]?.text ?? '');
}

const lengthOf = (logs: readonly Terms[]): number => Math.max(0, ...logs.map(({ length }) => length));

/** Drops each position that repeats the one before it in all logs. That changes no comparison of two logs. */
function withoutRepeats(logs: readonly Terms[]): readonly Terms[] {
  const differs = (_: string, at: number) => logs.some((log) => log[at] !== log[at - 1]);
  return logs.map((log) => log.filter(differs));
}
