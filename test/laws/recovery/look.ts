// Looks for lasting harm without the simulator's liveness checks: it lets the same seed settle for long, and then reads
// the servers' statuses, their suspicions and the clients' operations.

import type { Untyped } from '../verdicts/defects.ts';
import { HARMS, type Sighting } from './harms.ts';
import { type Change, load, protocolOf, RUN_FOR_MS } from './run.ts';
import type { Story } from './stories.ts';

const SETTLE_MS = 20_000;
/** Only the second half of the settle phase counts. Every story has had time to recover before it. */
const WATCH_FROM_US = 1000 * (RUN_FOR_MS + SETTLE_MS / 2);
const SAMPLE_EVERY_US = 250_000;

function observerOf(world: Untyped, sighting: Sighting): object {
  const isWatching = () => world.now() >= WATCH_FROM_US;
  const reported = new Map<number, Set<number>>();
  const suspectsOf = (node: number) => reported.getOrInsert(node, new Set());
  let nextSampleUs = WATCH_FROM_US;

  function sample(): void {
    const running: number[] = world.servers.filter((id: number) => world.isUp(id));
    const servers = running.map((id) => ({
      id,
      name: world.nameOf(id),
      role: world.roleOf(id),
      reportedSuspects: [...suspectsOf(id)],
      ...world.statusOf(id),
    }));
    sighting.samples.push(servers);
    nextSampleUs = world.now() + SAMPLE_EVERY_US;
  }

  return {
    onTimeout() {
      if (world.now() >= nextSampleUs) sample();
    },
    onEnd: sample,
    onCrash(node: number) {
      sighting.crashed.add(node);
      reported.delete(node);
    },
    onTrust: (node: number, { trusted }: Untyped) => suspectsOf(node).delete(trusted),
    onSuspect(node: number, { suspect }: Untyped) {
      suspectsOf(node).add(suspect);
      sighting.suspicions.push({ node, suspect, isLate: isWatching() });
    },
    onInvoke(client: number, { f }: Untyped) {
      const name = world.nameOf(client);
      sighting.operations.getOrInsert(name, []).push({ f, isLate: isWatching(), isOk: false });
    },
    onOk(client: number) {
      sighting.operations.get(world.nameOf(client))!.at(-1)!.isOk = true;
    },
  };
}

/** Describes each harm that the run ends with. */
export function harmsOf(story: Story, change: Change): readonly string[] {
  const sighting: Sighting = { samples: [], crashed: new Set(), suspicions: [], operations: new Map() };
  const run = { for: `${RUN_FOR_MS}ms`, settle: `${SETTLE_MS}ms` };
  const unchecked = load(story, { run, expect: { always: [], eventually: [] } }, change);
  const { violations } = unchecked.watch((world) => observerOf(world, sighting));
  // An exception or a storm of messages ends the run early.
  if (violations.length > 0) return violations.map(({ message }) => message);
  const { isDetector = false, leaderRole, replicatedLog } = protocolOf(story);
  const subject = { story, isDetector, leaderRole: replicatedLog === null ? null : leaderRole };
  return HARMS.flatMap((harm) => harm(sighting, subject));
}
