import type { MayStop } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import { asList, checkKeys, unknownName } from '../text/section.ts';
import { described, isNothing, type Tree, valueAt } from '../text/tree.ts';
import type { Topology } from './topology.ts';

const CLASSES = ['all', 'reads', 'updates'];
const LISTS = ['classes', 'operations', 'keys', 'clients', 'servers'] as const;
const ENTRY = 'all, reads, updates, an operation, { keys: [x1] }, { clients: [c2] } or { servers: [n3] }';

/** Reads `expect.mayStop`. Returns null if it lists nothing. */
export function readMayStop(tree: Tree | null, topology: Topology | null, problems: Problems): MayStop | null {
  const items = itemsOf(tree, problems);
  if (items.length === 0) return null;
  const maps = items.filter((item) => item.kind === 'map');
  for (const map of maps) checkKeys(map, LISTS, 'mayStop', problems);
  const under = (field: (typeof LISTS)[number]) => maps.flatMap((map) => itemsOf(valueAt(map, field), problems));
  const words = items.filter((item) => item.kind !== 'map');
  const own = Object.keys(topology?.workload?.model.operations ?? {});
  // Programs that report operations without a workload may give them any name.
  const operations = topology?.workload ? own : null;
  const names = readNames(words, 'operation', operations && [...CLASSES, ...operations], problems);
  const alone = (field: keyof MayStop) => names.filter((name) => fieldOf(name, own) === field);
  const servers = topology && [...new Set(topology.servers.flatMap(({ name, role }) => [name, role ?? name]))];
  // With `clients.from`, the clients are servers.
  const clients = topology?.clients.length ? topology.clients : servers;
  return {
    classes: [...alone('classes'), ...readNames(under('classes'), 'class', CLASSES, problems)],
    operations: [...alone('operations'), ...readNames(under('operations'), 'operation', operations, problems)],
    keys: readNames(under('keys'), 'key', null, problems),
    clients: readNames(under('clients'), 'client', clients, problems),
    servers: readNames(under('servers'), 'server', servers, problems),
  };
}

/** Says what a word means outside a list. A workload's own operation takes precedence over a class. */
function fieldOf(word: string, operations: readonly string[]): keyof MayStop {
  return CLASSES.includes(word) && !operations.includes(word) ? 'classes' : 'operations';
}

/** A single item needs no brackets. */
function itemsOf(tree: Tree | null, problems: Problems): readonly Tree[] {
  return tree === null || tree.kind === 'list' || isNothing(tree) ? asList(tree, 'mayStop', problems) : [tree];
}

function readNames(
  items: readonly Tree[],
  kind: string,
  known: readonly string[] | null,
  problems: Problems,
): readonly string[] {
  return items.flatMap((item) => {
    if (item.kind !== 'scalar' || isNothing(item) || typeof item.value === 'boolean') {
      problems.error(item.span, `${described(item)} is not valid in 'mayStop'`, { expected: ENTRY });
      return [];
    }
    if (known !== null && !known.includes(item.text)) unknownName(kind, item.text, item.span, known, problems);
    return item.text;
  });
}

/** Writes several declarations as one line of a scenario file. */
export function mayStopLine(parts: readonly Partial<MayStop>[], operations: readonly string[] = []): string {
  const entries = LISTS.flatMap((field) => {
    const names = [...new Set(parts.flatMap((part) => part[field] ?? []))];
    const written = names.map(quoted).sort();
    return names.every((name) => fieldOf(name, operations) === field)
      ? written
      : `{ ${field}: [${written.join(', ')}] }`;
  });
  return `mayStop: [${entries.join(', ')}]`;
}

function quoted(name: string): string {
  const isPlain = /^[a-z][\w-]*$/i.test(name) && !/^(true|false|null)$/i.test(name);
  return isPlain ? name : JSON.stringify(name);
}
