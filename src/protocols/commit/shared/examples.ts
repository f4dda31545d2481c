import { bank } from '../../../core/models/bank.ts';
import type {
  Cluster,
  ExamplesDefinition,
  NamedTransaction,
  Ruling,
  ServerState,
  ServerView,
} from '../../../core/protocol/examples.ts';
import type { Disk } from '../../../core/sim/disk/disk-types.ts';
import type { Process } from '../../../core/sim/node.ts';
import { Coordinator } from './coordinator.ts';
import { Participant } from './participant.ts';
import type { CoordinatorRecord, ParticipantRecord } from './records.ts';

const USUAL_AMOUNT = 10;

/** Builds an update from the keys that `bankPartition` and `listPartition` assign to the named participants. */
function transaction({ f, named, participants, amount, unique }: NamedTransaction) {
  if (f === 'txn') return { value: named.map((at) => ['append', `x${at || participants}`, amount ?? unique]) };
  const [from, to] = named.map((at) => Object.keys(bank.initial)[at]);
  if (f === 'transfer' && named.length === 2 && from !== undefined && to !== undefined)
    return { value: { from, to, amount: amount ?? USUAL_AMOUNT } };
  return { problem: "A transfer names two participants that hold accounts. For any others, use the operation 'txn'." };
}

function ruleOut(
  _: string,
  start: readonly ServerView[],
  { servers }: Cluster,
  found: readonly string[],
): Ruling | null {
  const running = servers.map((server, id) => ({ ...server, view: start[id]! })).filter(({ view }) => !view.down);
  const decided = running.find(({ role, view }) => role === 'participant' && view.decision !== null);
  if (decided !== undefined) return { reason: `${decided.name} has already decided to ${decided.view.decision}` };
  if (found.length > 0 || running.length === 0 || !running.every(({ view }) => view.inDoubt)) return null;
  return { reason: 'every running node has voted yes and is in doubt, and a node that is down may have decided' };
}

/** One participant's decision does not end the doubt of another. */
function remainingDoubt(start: readonly ServerView[], { servers }: Cluster): string | null {
  const running = servers
    .map((server, id) => ({ ...server, view: start[id]! }))
    .filter(({ role, view }) => role === 'participant' && !view.down);
  const names = running.filter(({ view }) => view.inDoubt).map(({ name }) => name);
  if (running.length < 2 || names.length === 0) return null;
  const doubt = `${names.join(', ')} ${names.length === 1 ? 'is' : 'are'} in doubt at the start`;
  return `${doubt}. The answer covers only the first decision, so it does not rule out blocking.`;
}

function read(disk: Disk, process: Process | null): ServerState {
  if (process instanceof Coordinator) return { decision: Coordinator.decisionOf(process), inDoubt: false };
  if (!(process instanceof Participant)) return readLog(disk);
  return { decision: Participant.decisionOf(process), inDoubt: (process.status().inDoubt as unknown[]).length > 0 };
}

/** A site that is down knows only what its log holds. */
function readLog(disk: Disk): ServerState {
  const log = disk.log<ParticipantRecord | CoordinatorRecord>('log');
  const inDoubt = new Set<unknown>();
  let decision: string | null = null;
  for (const { record, transaction } of log.slice(log.firstIndex, log.length)) {
    if (record === 'prepared') inDoubt.add(transaction);
    if (record !== 'commit' && record !== 'abort' && record !== 'committed-alone') continue;
    decision = record === 'abort' ? 'abort' : 'commit';
    inDoubt.delete(transaction);
  }
  return { decision, inDoubt: inDoubt.size > 0 };
}

export const commitExamples: ExamplesDefinition = {
  transaction,
  goalFields: { decision: ['commit', 'abort'], inDoubt: 'flag' },
  read,
  outcomes: {
    predicate: 'be decided by a running participant',
    predicateOfFirst: 'be the first decision of a running participant',
    withoutOutcome: 'The transaction is blocked: no running participant can decide',
    timers: { Vote: 1, Prepare: 1, Decision: 2 },
    ruleOut,
    caveatIn: remainingDoubt,
    isOfRequest: true,
    candidates: () => ['commit', 'abort'],
    outcomesIn: (now, _, { servers }) =>
      now
        .filter(({ down }, id) => !down && servers[id]!.role === 'participant')
        .flatMap(({ decision }) => (decision as string | null) ?? []),
  },
};
