import { givenCommand } from '../../../core/models/given-commands.ts';
import type { GivenDefinition, StateFields, UnstartedServer } from '../../../core/protocol/examples.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Entry, firstView, type ViewState } from './messages.ts';

interface Written {
  readonly view?: number;
  /** The views of a replica's entries. */
  readonly log?: readonly number[];
  readonly primary?: NodeId | null;
  readonly backups?: readonly NodeId[];
  readonly acknowledged?: boolean;
}

interface Replica {
  readonly id: NodeId;
  readonly name: string;
  readonly view: number;
  readonly log: readonly number[];
}

/** The replicas' logs and view numbers, and the current view of the view service. */
export const primaryBackupGiven: GivenDefinition = {
  fields: (role): StateFields =>
    role === 'replica'
      ? { view: 'number', log: 'terms' }
      : { view: 'number', primary: 'node', backups: 'nodes', acknowledged: 'flag' },
  complete(states: readonly Written[], { servers, options }) {
    if (states.every((state) => Object.keys(state).every((field) => field === 'down')))
      return { impossible: null, write: () => {} };
    const isReplica = (id: number) => servers[id]!.role === 'replica';
    // The members of a replicated view service start with the same view.
    const service: Written = Object.assign({}, ...states.filter((_, id) => !isReplica(id)));
    const number = service.view ?? Math.max(1, ...states.map(({ view = 0, log = [] }) => Math.max(view, ...log)));
    const replicas = servers.flatMap(({ name }, id) => {
      const { view = number, log = [] } = states[id]!;
      return isReplica(id) ? { id: id as NodeId, name, view, log } : [];
    });
    const eligible = replicas.filter(({ id }) => !service.backups?.includes(id));
    const { primary = mostUpToDate(eligible)?.id ?? null, acknowledged = primary !== null } = service;
    const others = replicas.filter(({ id }) => id !== primary).map(({ id }) => id);
    const { backups = others.slice(0, options.backups as number) } = service;
    const view: ViewState = { number, primary, backups, acknowledged, deposed: null };
    const names = servers.map(({ name }) => name);
    const [impossible = null] = [...brokenByLogs(replicas, number), ...brokenByMembers(service, replicas, names)];
    const lacking = lackOfPrimary(view, replicas);
    const isWritten = [service.view, service.primary, states[primary ?? 0]!.log].every((each) => each !== undefined);
    const members = `${primary === null ? 'no primary' : `the primary ${names[primary]}`} and the backups [${backups.map((id) => names[id]).join(', ')}]`;
    return {
      impossible: impossible ?? (isWritten ? lacking : null),
      wrongDefault: impossible === null && !isWritten ? lacking : null,
      rules: 'the primary-backup protocol',
      defaults: [`the current view is ${number}, with ${members}, and is ${acknowledged ? '' : 'not '}acknowledged`],
      write(server) {
        const replica = replicas.find(({ id }) => id === server.id);
        if (replica === undefined) server.disk.cell('view', firstView(replicas[0]!.id)).value = view;
        else writeReplica(server, replica, replicas);
      },
    };
  },
};

function mostUpToDate(replicas: readonly Replica[]): Replica | undefined {
  const lastView = ({ log }: Replica) => log.at(-1) ?? 0;
  return replicas.toSorted((a, b) => lastView(b) - lastView(a) || b.log.length - a.log.length)[0];
}

/** Entries with the same index and view are the same command. */
function writeReplica({ disk }: UnstartedServer, { view, log }: Replica, replicas: readonly Replica[]): void {
  const nameOf = (view: number, at: number) => `update-${view}.${at + 1}`;
  const names = [...new Set(replicas.flatMap(({ log }) => log.map(nameOf)))];
  disk.cell('view', 0).value = view;
  for (const [at, view] of log.entries()) {
    const name = nameOf(view, at);
    disk.log<Entry>('log').append({ view, command: givenCommand(name, names.indexOf(name)) });
  }
}

function* brokenByLogs(replicas: readonly Replica[], current: number): Iterable<string> {
  const before = (view: number, { log }: Replica) => log.filter((each) => each < view).join(', ');
  for (const replica of replicas) {
    const { name, view, log } = replica;
    const drop = log.findIndex((each, at) => at > 0 && each < log[at - 1]!);
    if (drop > 0)
      yield `entry ${drop + 1} of ${name} is from view ${log[drop]} and follows an entry of view ${log[drop - 1]}, but the views in a log never decrease`;
    const latest = Math.max(view, ...log);
    if (latest > current)
      yield `${name} knows of view ${latest}, but the view service has only reached view ${current}`;
    if (latest > view)
      yield `${name} is in view ${view} and has an entry of view ${latest}, but a replica enters a view before it stores an entry of that view`;
    for (const each of new Set(log)) {
      const other = replicas.find((peer) => peer.log.includes(each) && before(each, peer) !== before(each, replica));
      if (other !== undefined)
        yield `the entries of view ${each} follow [${before(each, replica)}] on ${name} and [${before(each, other)}] on ${other.name}, but they all come from the log of one primary`;
    }
  }
}

function* brokenByMembers(
  { primary = null, backups = [] }: Written,
  replicas: readonly Replica[],
  names: readonly string[],
): Iterable<string> {
  const members = primary === null ? backups : [primary, ...backups];
  for (const [at, member] of members.entries()) {
    if (!replicas.some(({ id }) => id === member)) yield `${names[member]} is a member of the view, but not a replica`;
    if (members.indexOf(member) < at) yield `${names[member]} has two places in the view`;
  }
}

/** A primary stores an entry before it sends it, and keeps it for the rest of the view. */
function lackOfPrimary({ number, primary }: ViewState, replicas: readonly Replica[]): string | null {
  const own = replicas.find(({ id }) => id === primary);
  const ahead = replicas.find(({ log }) => log.lastIndexOf(number) > (own?.log.lastIndexOf(number) ?? -1));
  if (ahead === undefined) return null;
  const lack = own === undefined ? 'that view has no primary' : `its primary, ${own.name}, lacks that entry`;
  return `entry ${ahead.log.length} of ${ahead.name} is from view ${number}, but ${lack}`;
}
