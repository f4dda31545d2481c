// The default clients keep to the server that last answered them, so they may never read from a follower.

import { linearizable } from '../../../checkers/linearizable.ts';
import type { NodeId } from '../../../sim/message.ts';
import type { ClientCommand } from '../../../workloads/client.ts';
import { finalReadOf } from '../../../workloads/workload.ts';
import type { Answer } from '../../liveness/ledger.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import type { Goal } from '../goal.ts';

/** A follower may by chance have heard of a write before the read arrives. */
const ROUNDS = 3;
/** How often the wait for a read checks whether that has ended, in one timeout of the clients. */
const CHECKS_PER_TIMEOUT = 50;

export const readsAreFresh: Goal = { property: linearizable.name, pursue: readFromEveryServer };

/** Writes through the usual server, and at once reads from each server. The longer history is checked afterwards. */
function* readFromEveryServer(run: ExtraTime): Interruptible<readonly Answer[]> {
  const { remaining } = run.observers;
  const [client] = remaining.clients;
  const pair = client !== undefined && run.canRetry ? writeAndReadOf(run) : null;
  let servers = [...run.contacts.servers].filter((each) => remaining.isUp(each) && remaining.members.includes(each));
  if (pair === null || servers.length < 2) return [];
  // An operation at the last instant of the run would appear in its history.
  yield* run.continueFor(1);
  for (let round = 0; round < ROUNDS && servers.length > 1; round += 1) {
    const reading: NodeId[] = [];
    for (const server of servers) {
      const answerer = yield* perform(run, client!, pair.write, { ...pair.read, server });
      if (answerer === undefined) return [];
      // A server that redirects a read needs no further round.
      if (answerer === null || answerer === server) reading.push(server);
    }
    servers = reading;
  }
  return [];
}

/** Returns null if the scenario does not ask for fresh reads, or says itself which servers the clients ask. */
function writeAndReadOf({ scenario, observers, outageRule }: ExtraTime) {
  const { workload, mix, hasDefaultAsk } = scenario.clients;
  // A weaker guarantee may rightly hold only for a client that keeps its server.
  const isLinearizable = scenario.expect.always.some(({ property }) => property === linearizable.name);
  const read = workload === null ? undefined : finalReadOf(workload);
  if (!hasDefaultAsk || !isLinearizable || read === undefined || !mix[read]) return null;
  const latest = observers.history.findLast((each) => each.outcome === 'ok' && outageRule.isWrite(each));
  if (latest === undefined) return null;
  const { key } = latest;
  // Unlike a `cas`, a write always changes the value.
  return { write: { f: mix.write ? 'write' : latest.f, key, server: undefined }, read: { f: read, key } };
}

/** Returns who answered the read: null if its outcome is unknown, and undefined if it has not ended in a recovery period. */
function* perform(
  run: ExtraTime,
  client: NodeId,
  write: ClientCommand,
  read: ClientCommand,
): Interruptible<NodeId | null | undefined> {
  let answerer: NodeId | null | undefined;
  const onEnd = (server: NodeId | null) => {
    answerer = server;
  };
  run.tell(client, 'onRetry', { ...write, next: { ...read, onEnd } });
  const untilUs = run.simulation.now() + run.limits.recoveryPeriodUs;
  const stepUs = Math.ceil(run.scenario.clients.timeoutUs / CHECKS_PER_TIMEOUT);
  while (answerer === undefined && run.canContinue && run.simulation.now() < untilUs) yield* run.continueFor(stepUs);
  return answerer;
}
