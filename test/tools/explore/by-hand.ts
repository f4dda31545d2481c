import type { Position } from '../../../src/tools/explore/interactive/position.ts';

/** Every command that a position offers. */
export function commandsAt({ messages, events, nodes, faults, requests }: Position): readonly string[] {
  const servers = nodes.filter(({ isServer }) => isServer);
  return [
    ...messages.flatMap(({ id, canDeliver, canDuplicate }) => [
      `drop ${id}`,
      ...(canDeliver ? [`deliver ${id}`, `deliver ${id}`] : []),
      ...(canDuplicate ? [`duplicate ${id}`] : []),
    ]),
    ...events.map(({ command }) => command),
    ...servers.map(({ name, isDown }) => `${isDown ? 'restart' : 'crash'} ${name}`),
    ...(faults.length === 0 ? servers.map(({ name }) => `cut ${name}`) : faults.map(({ id }) => `end ${id}`)),
    ...requests.clients.flatMap(({ name, servers }) =>
      requests.operations.map((f) => `request ${name} ${servers[0]} ${f}`),
    ),
    ...['flush', 'flush', 'wait 20ms', 'disks manual', 'disks auto'],
  ];
}
