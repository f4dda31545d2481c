// The cases of the first law: from a story's fault on, one node ignores one kind of message or timer.

import { replacing, type Untyped } from '../verdicts/defects.ts';
import { harmsOf } from './look.ts';
import { type Change, load, protocolOf } from './run.ts';
import type { Story } from './stories.ts';

export interface Deafness {
  readonly story: Story;
  readonly node: number;
  readonly handler: string;
}

/**
 * Passes each call of a handler after the fault to `isIgnored`. The simulator may repeat a seed without its faults, to
 * see whether they are to blame, so the defect must follow from the fault and not from the time.
 */
function intercepting(story: Story, isIgnored: (node: number, handler: string) => boolean): Change {
  const { receives, timers } = protocolOf(story);
  const names = [...Object.keys(receives), ...Object.keys(timers).map((timer) => `${timer}Timeout`)];
  /** A disk identifies a node in one run, across its restarts. */
  const disksAfterFault = new Set<unknown>();

  const intercept = (Base: Untyped, name: string) =>
    replacing(Base, [`on${name}`], (node, handle) => {
      if (!disksAfterFault.has(node.host.machine.disk) || !isIgnored(node.id, `on${name}`)) handle();
    });

  function observer(world: Untyped) {
    const noteFault = () => {
      for (const server of world.servers) disksAfterFault.add(world.diskOf(server));
    };
    return {
      onCrash: noteFault,
      onSend(from: number, to: number) {
        if (world.isStopping(from) || world.isBlocked(from, to)) noteFault();
      },
    };
  }

  return { derive: (Base) => names.reduce(intercept, Base), observer };
}

/** Returns a case for each handler that the correct protocol calls after the fault. To ignore any other changes nothing. */
export function deafnessesOf(story: Story): readonly Deafness[] {
  const cases = new Map<string, Deafness>();
  const noting = intercepting(story, (node, handler) => {
    cases.getOrInsert(`${node} ${handler}`, { story, node, handler });
    return false;
  });
  const harms = harmsOf(story, noting);
  if (harms.length > 0) throw new Error(`${harms.join(', ')}, without a defect, in ${JSON.stringify(story)}`);
  return [...cases.values()];
}

/** The look cannot read what these protocols keep for their own properties, such as hints, copies and payments. */
const PARTLY_SEEN = ['quorum-replication', 'hash-ring', 'checkpointing'];

function isDebatable(protocol: string, handler: string, harm: string): boolean {
  // A leader without heartbeats stays in office only under steady load. Once the clients pause, its successor repairs the replica.
  if (handler === 'onHeartbeatTimeout') return harm.endsWith('lacks committed entries');
  if (protocol !== 'three-phase-commit' || handler !== 'onDecision') return false;
  // A restarted coordinator never learns an outcome, but nobody waits for it. A participant decides only after a timeout,
  // so its locks abort every read under load, although a read alone would succeed.
  return harm.endsWith('recovering') || harm.startsWith('no read');
}

/** The law makes no claim about a case whose effect is unclear. */
function effectOf({ story: { protocol }, handler }: Deafness, harms: readonly string[]) {
  if (harms.length === 0) return PARTLY_SEEN.includes(protocol) ? 'unclear' : 'harmless';
  return harms.every((harm) => isDebatable(protocol, handler, harm)) ? 'unclear' : 'harmful';
}

export function tryDeafness(deafness: Deafness) {
  const { story } = deafness;
  const change = intercepting(story, (node, handler) => node === deafness.node && handler === deafness.handler);
  const harms = harmsOf(story, change);
  const loaded = load(story, {}, change);
  const { verdict, description } = loaded.judge();
  const defect = `${loaded.servers()[deafness.node]} of ${story.protocol} ignores ${deafness.handler}`;
  const sighting = harms.slice(0, 3).join(', ') || 'no harm';
  return { effect: effectOf(deafness, harms), verdict, description: `${defect} (${sighting}): ${description}` };
}
