// Reduces a trace to what the oracle needs: the state of the servers at any instant, and the clients' operations.
import type { TraceEvent } from '../model/trace.ts';

export interface Event extends Omit<TraceEvent, 'message'> {
  readonly message: { readonly type: string; readonly vote?: string; readonly transaction?: string };
  readonly suspect: string;
  readonly trusted: string;
  readonly refused?: boolean;
}

export interface Operation {
  readonly fromUs: number;
  untilUs: number;
  isAnswered: boolean;
}

export interface RecordedRun {
  /** The time of the last event. */
  readonly endUs: number;
  readonly servers: ReadonlySet<string>;
  readonly events: readonly Event[];
  /** For each client, its reads and its updates, each in order. */
  readonly streams: readonly (readonly Operation[])[];
}

export interface Server {
  readonly name: string;
  isUp: boolean;
  isPaused: boolean;
  /** The number of its crashes and pauses. */
  stops: number;
  role: string | null;
  hasDecided: boolean;
  suspects: Set<string>;
  /** The transactions for which it has voted yes. A vote waits for the disk, so it can even follow the outcome. */
  readonly votes: Set<unknown>;
  /** The transactions whose outcome it has learned. */
  readonly outcomes: Set<unknown>;
}

export interface Cluster {
  readonly servers: readonly Server[];
  areLinked(a: Server, b: Server): boolean;
}

const CLIENT_NAME = /^c\d/;
const COMPLETIONS = ['ok', 'fail', 'info'];

const volatileState = () => ({ isPaused: false, role: null, hasDecided: false, suspects: new Set<string>() });

const EFFECTS: Readonly<Record<string, (server: Server, event: Event) => unknown>> = {
  crash: (server) => Object.assign(server, volatileState(), { isUp: false, stops: server.stops + 1 }),
  restart: (server) => Object.assign(server, { isUp: true }),
  pause: (server) => Object.assign(server, { isPaused: true, stops: server.stops + 1 }),
  resume: (server) => Object.assign(server, { isPaused: false }),
  role: (server, { role }) => Object.assign(server, { role }),
  commit: (server) => Object.assign(server, { hasDecided: true }),
  suspect: (server, { suspect }) => server.suspects.add(suspect),
  trust: (server, { trusted }) => server.suspects.delete(trusted),
  send: (server, { message }) => server.votes.add(message.transaction),
  'transaction:decided': (server, { transaction }) => server.outcomes.add(transaction),
};

function isRelevant({ kind, message, index }: Event): boolean {
  if (kind === 'send') return message.type === 'Vote' && message.vote === 'yes';
  if (kind === 'commit') return index === 1;
  return kind === 'fault' || kind === 'settle' || kind in EFFECTS;
}

export function recordedRunOf(trace: readonly Event[]): RecordedRun {
  const servers = new Set<string>();
  const streams = new Map<string, Operation[]>();
  const latest = new Map<string, Operation>();
  for (const { kind, node, timeUs, refused, f } of trace) {
    if (node !== null && !CLIENT_NAME.test(node)) servers.add(node);
    if (kind === 'invoke') {
      const operation = { fromUs: timeUs, untilUs: Infinity, isAnswered: false };
      latest.set(node, operation);
      streams.getOrInsert(`${node} ${f === 'read' ? 'reads' : 'updates'}`, []).push(operation);
    } else if (COMPLETIONS.includes(kind)) {
      const operation = latest.get(node)!;
      operation.untilUs = timeUs;
      operation.isAnswered = kind === 'ok' || refused === true;
    }
  }
  return { endUs: trace.at(-1)!.timeUs, servers, events: trace.filter(isRelevant), streams: [...streams.values()] };
}

/** The state just before the first event that matches. */
export function clusterBefore(run: RecordedRun, matches: (event: Event) => boolean): Cluster {
  const servers = [...run.servers].map(
    (name): Server => ({ name, isUp: true, stops: 0, votes: new Set(), outcomes: new Set(), ...volatileState() }),
  );
  const cuts = new Map<number, Event['cut']>();
  for (const event of run.events) {
    if (matches(event)) break;
    if (event.kind === 'fault') cuts.set(event.fault, event.phase === 'start' ? event.cut : []);
    EFFECTS[event.kind]?.(servers.find(({ name }) => name === event.node)!, event);
  }
  const cut = [...cuts.values()].flat();
  return { servers, areLinked: (a, b) => !cut.some((link) => link.includes(a.name) && link.includes(b.name)) };
}
