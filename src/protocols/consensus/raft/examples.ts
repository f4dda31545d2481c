import type { Cluster, ExamplesDefinition, Ruling, ServerView } from '../../../core/protocol/examples.ts';
import { nextLeader } from '../../../core/protocol/examples.ts';
import { NO_PRIORITY } from '../../../core/protocol/process-options.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import { raftGiven } from './given/index.ts';
import { isMoreUpToDate, type Terms } from './given/logs.ts';
import type { Entry } from './messages.ts';
import type { RaftOptions } from './options.ts';
import { priorityOf, skippedElections } from './priority.ts';

function optionsIn({ ownOptions = [] }: Cluster): readonly RaftOptions[] {
  return ownOptions as readonly object[] as readonly RaftOptions[];
}

/** Only a leader changes logs, so without one the election restriction decides who can win (§5.4.1). */
function ruleOut(name: string, start: readonly ServerView[], cluster: Cluster): Ruling | null {
  const { servers } = cluster;
  const options = optionsIn(cluster)[servers.findIndex((server) => server.name === name)];
  if (options !== undefined && priorityOf(options) === NO_PRIORITY) {
    const reason = 'a witness or a server with priority 0 never stands for election';
    return { reason, allowsOldMessages: true, allowsRecovery: true };
  }
  // A server that joins later changes the majority.
  if (servers.some(({ joins }) => joins)) return null;
  const needed = majorityOf(servers.length);
  const running = servers.map(({ name }, id) => ({ ...start[id]!, name })).filter(({ down }) => !down);
  if (running.length < needed) {
    const lack = `needs ${needed} votes, and only ${running.length} can be cast`;
    return { reason: `it ${lack}`, pluralReason: `each ${lack}` };
  }
  if (running.some(({ role }) => role === 'leader')) return null;
  const logOf = (server: ServerView) => server.log as Terms;
  const own = logOf(running.find((server) => server.name === name)!);
  const refusing = running.filter((voter) => isMoreUpToDate(logOf(voter), own)).map((voter) => voter.name);
  const votes = running.length - refusing.length;
  if (votes >= needed) return null;
  const why = `the log is more up to date on ${refusing.join(', ')}`;
  const lack = `gets at most ${votes} of the ${needed} votes that it needs, because ${why}`;
  return { reason: `it ${lack}`, pluralReason: `each ${lack}` };
}

export const raftExamples: ExamplesDefinition = {
  given: raftGiven,
  goalFields: { ...raftGiven.fields(null), commitIndex: 'number' },
  read(disk, process) {
    const log = disk.log<Entry>('log');
    return {
      term: disk.cell('currentTerm', 0).value,
      votedFor: disk.cell('votedFor', null).value,
      log: Array.from({ length: log.length }, (_, at) => log.at(at + 1)?.term),
      commitIndex: process?.status().commitIndex ?? 0,
    };
  },
  // A server whose term is behind learns the current term in its first election, and can win the second.
  outcomes: {
    ...nextLeader('leader'),
    timers: { Election: 2 },
    idleFirings(cluster) {
      const priorities = optionsIn(cluster).map(priorityOf);
      return Math.max(0, ...priorities.map((own) => skippedElections(own, priorities)));
    },
    rankOf: ({ term }) => term as number,
    ruleOut,
  },
};
