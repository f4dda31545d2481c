// The kinds of lasting harm. Each function describes its instances in a sighting.

import { distinct } from '../model/collections.ts';
import type { Untyped } from '../verdicts/defects.ts';
import type { Story } from './stories.ts';

/** The status of a running server, with its `id`, `name`, `role` and `reportedSuspects`. */
type Server = Untyped;

/** What the look has seen. An event is late if it happened while the samples were taken. */
export interface Sighting {
  readonly samples: (readonly Server[])[];
  readonly crashed: Set<number>;
  readonly suspicions: { readonly node: number; readonly suspect: number; readonly isLate: boolean }[];
  /** The operations of each client. */
  readonly operations: Map<string, { readonly f: string; readonly isLate: boolean; isOk: boolean }[]>;
}

interface Subject {
  readonly story: Story;
  readonly isDetector: boolean;
  /** The role that leads a replicated log. */
  readonly leaderRole: string | null;
}

type Harm = (sighting: Sighting, subject: Subject) => readonly string[];

/** Returns what `find` describes in every sample. */
function throughout({ samples }: Sighting, find: (servers: readonly Server[]) => readonly string[]): string[] {
  const [first = [], ...later] = samples.map(find);
  return first.filter((finding) => later.every((findings) => findings.includes(finding)));
}

/** A `cas` can fail in a healthy system every time. */
const unservedClients: Harm = ({ operations }) =>
  [...operations].flatMap(([client, all]) => {
    const late = all.filter(({ isLate }) => isLate);
    if (!late.some(({ isOk }) => isOk)) return [`${client} is not served`];
    // The last operation may still be in flight.
    const kinds = distinct(late.slice(0, -1).map(({ f }) => f)).filter((kind) => kind !== 'cas');
    const unserved = kinds.filter((kind) => !late.some(({ f, isOk }) => f === kind && isOk));
    return unserved.map((kind) => `no ${kind} of ${client} succeeds`);
  });

const replicasBehind: Harm = ({ samples }, { leaderRole }) => {
  if (leaderRole === null) return [];
  const lengthOf = (server: Server) => server.chosen ?? server.executed;
  const committed = Math.max(...samples[0]!.map((each) => each.commitIndex ?? each.committed ?? lengthOf(each) ?? 0));
  const behind = samples.at(-1)!.filter((server) => (server.durable ?? lengthOf(server)) < committed);
  return behind.map(({ name }) => `${name} lacks committed entries`);
};

const replicasOutsideView: Harm = (sighting) =>
  throughout(sighting, (servers) => {
    const views = servers.filter((server) => 'suspected' in server && ('backups' in server || 'chain' in server));
    if (views.length === 0) return [];
    const numberOf = (view: Server) => view.number ?? view.configuration;
    const { primary, backups, chain } = views.toSorted((one, other) => numberOf(other) - numberOf(one))[0];
    const inView = chain ?? [primary, ...backups];
    const outside = servers.filter((server) => 'durable' in server && !inView.includes(server.id));
    return outside.map(({ name }) => `${name} is outside the view`);
  });

const missingMembers: Harm = (sighting, { story }) =>
  throughout(sighting, (servers) => {
    const added = story.faults.flatMap(({ reconfigure }: Untyped) => reconfigure?.add ?? []);
    const isMember = (name: string) => {
      const id = servers.find((server) => server.name === name)?.id;
      return servers.some(({ members }) => members?.includes(id));
    };
    return added.filter((name) => !isMember(name)).map((name) => `${name} is no member`);
  });

const noLeader: Harm = (sighting, { leaderRole }) =>
  throughout(sighting, (servers) =>
    leaderRole === null || servers.some(({ role }) => role === leaderRole) ? [] : [`no node is ${leaderRole}`],
  );

const undecidedNodes: Harm = (sighting) =>
  throughout(sighting, (servers) =>
    servers.filter(({ learned }) => learned === null).map(({ name }) => `${name} has not decided`),
  );

/** A participant holds its locks until it has finished the transaction. */
const openTransactions: Harm = (sighting) =>
  throughout(sighting, (servers) =>
    servers.flatMap(({ name, open, unacknowledged, active = [], inDoubt = [] }) => [
      ...(unacknowledged === undefined ? [] : open).map((each: string) => `${name} has not decided ${each}`),
      ...[...active, ...inDoubt].map((each) => `${name} has not finished ${each}`),
    ]),
  );

/** Returns undefined for a server that does not monitor others. The status of a load balancer lacks its suspects. */
function suspectsOf(server: Server): readonly number[] | undefined {
  return 'rotation' in server ? server.reportedSuspects : (server.suspected ?? server.named);
}

const wrongSuspicions: Harm = ({ samples, suspicions }) => {
  const servers = samples.at(-1)!;
  return servers.flatMap((server) => {
    const lasting = suspectsOf(server);
    if (lasting === undefined) return [];
    const recurring = suspicions.filter(({ node, isLate }) => node === server.id && isLate);
    const suspects = [...lasting, ...recurring.map(({ suspect }) => suspect)];
    return servers.filter(({ id }) => suspects.includes(id)).map(({ name }) => `${server.name} suspects ${name}`);
  });
};

/** Every crash in a detector's story outlasts its timeouts. */
const missingSuspicions: Harm = ({ samples, crashed, suspicions }, { isDetector }) => {
  if (!isDetector) return [];
  const servers = samples.at(-1)!;
  const hasNoticed = (server: Server, dead: number) =>
    servers.some(({ id }) => id === dead)
      ? suspicions.some(({ node, suspect }) => node === server.id && suspect === dead)
      : suspectsOf(server)!.includes(dead);
  return servers
    .filter((server) => !crashed.has(server.id) && ![...crashed].every((dead) => hasNoticed(server, dead)))
    .map(({ name }) => `${name} has not noticed a crash`);
};

const staleVectors: Harm = ({ samples }) => {
  const earlier = samples[0]!.flatMap(({ vector = {} }) => Object.entries<number>(vector));
  const stale = samples
    .at(-1)!
    .filter(({ vector }) => earlier.some(([origin, count]) => (vector[origin] ?? 0) < count));
  return stale.map(({ name }) => `${name} lacks updates`);
};

export const HARMS: readonly Harm[] = [
  unservedClients,
  replicasBehind,
  replicasOutsideView,
  missingMembers,
  noLeader,
  undecidedNodes,
  openTransactions,
  wrongSuspicions,
  missingSuspicions,
  staleVectors,
];
