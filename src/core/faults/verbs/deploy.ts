import type { DeployedVersion } from '../../sim/process/deployed-version.ts';
import type { World } from '../../sim/world.ts';
import { defineFault, type NamedParts } from '../definition.ts';
import { nodeNamed } from '../targets.ts';
import { crash } from './crash.ts';

const USUAL_STEP_US = 1_000_000;

export const deploy = defineFault({
  verb: 'deploy',
  noun: 'deployment',
  about:
    'Nodes restart one by one with different options, a buggy release or a wrong configuration. ' +
    'A native program, a Go server or an async program ends as in `stop`, and any other node as in `crash`, unless `graceful` is set. ' +
    'Without `for`, the deployment stays, even after a `heal`, unless it has `name` or `addresses`. ' +
    'When `for` expires, nodes roll back one by one. A rollback that the settle phase causes or interrupts restarts the remaining nodes at once.',
  example: '{ at: 2s, deploy: { all: follower }, set: { heartbeat: 20ms }, every: 500ms, for: 4s }',
  subject: 'target',
  modifiers: {
    set: {
      kind: 'special',
      special: 'options',
      about: "protocol options to change; for servers, `run`, `env`, and a system's `bin` and settings",
      default: null,
    },
    bug: { kind: 'special', special: 'bug', about: "one of the protocol's planted bugs", default: null },
    name: {
      kind: 'special',
      special: 'node',
      about: 'another node whose identity the target node wrongly uses',
      default: null,
    },
    addresses: {
      kind: 'special',
      special: 'addresses',
      about: 'misconfigured addresses: maps each intended receiver to the node that actually gets its messages',
      default: null,
    },
    every: { kind: 'duration', about: 'interval between the restarts of two consecutive nodes', default: '1s' },
    down: { kind: 'duration', about: 'downtime of each node', default: '0' },
    graceful: { kind: 'flag', about: 'ends every kind of node as in `stop`', default: false },
  },
  momentary: false,
  restartsPrograms: true,
  // A version may stay installed, but it takes nothing away, so the system must work as well as before.
  isLasting: () => false,
  rolloutStep: ({ every = USUAL_STEP_US }) => every,
  // A wrong name or address is a fault like a cut link, from which no system can recover while it lasts.
  stays: ({ name, addresses }) => name === undefined && addresses === undefined,
  onlyRestarts: ({ set, bug, name, addresses }) => [set, bug, name, addresses].every((each) => each === undefined),
  noWorseThan: ({ bug, name, addresses }) =>
    bug === undefined && name === undefined && addresses === undefined ? crash.verb : 'deploy',
  tick(simulation, episode, count) {
    const { every = USUAL_STEP_US, down = 0, graceful = false } = episode.entry.modifiers;
    const node = episode.nodes[count]!;
    simulation.deploy(node, versionOf(episode.id, episode.entry.modifiers, simulation));
    simulation.restartAfter(node, down, graceful);
    return count + 1 < episode.nodes.length ? every : null;
  },
  undo(simulation, episode, count) {
    const { every = USUAL_STEP_US, down = 0, graceful = false } = episode.entry.modifiers;
    const node = episode.nodes[count];
    // Nodes are upgraded in order, so if this node did not get the version, no later node did either.
    if (node === undefined || !simulation.withdraw(node, episode.id)) return null;
    simulation.restartAfter(node, down, graceful);
    return every;
  },
});

interface Changes {
  readonly set?: NamedParts['options'];
  readonly bug?: NamedParts['bug'];
  readonly name?: NamedParts['node'];
  readonly addresses?: NamedParts['addresses'];
}

function versionOf(
  deployment: number,
  { set = {}, bug, name, addresses = {} }: Changes,
  world: World,
): DeployedVersion {
  const wrong = Object.entries(addresses).map(
    ([meant, reached]) => [nodeNamed(world, meant), nodeNamed(world, reached)] as const,
  );
  return {
    deployment,
    options: set,
    program: bug?.node ?? null,
    identity: name === undefined ? null : nodeNamed(world, name),
    addresses: new Map(wrong),
  };
}
