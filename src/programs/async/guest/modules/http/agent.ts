import { EventEmitter } from 'node:events';
import { connect, type Options, type Socket } from '../net/socket.ts';
import { listenTo, system } from '../support.ts';
import { invalidValue, ofType, outOfRange } from '../validate.ts';
import type { ClientRequest } from './client.ts';

export interface AgentOptions extends Options {
  readonly keepAliveMsecs?: number;
  readonly agentKeepAliveTimeoutBuffer?: number;
  readonly defaultPort?: number;
  readonly protocol?: string;
  readonly maxSockets?: number;
  readonly maxFreeSockets?: number;
  readonly maxTotalSockets?: number;
  readonly scheduling?: 'fifo' | 'lifo';
}

export type OnCreate = (error: Error | null, socket?: Socket) => void;
type Pool<Item> = Record<string, Item[] | undefined>;

function add<Item>(pool: Pool<Item>, name: string, item: Item): void {
  pool[name] = [...(pool[name] ?? []), item];
}

function remove<Item>(pool: Pool<Item>, name: string, item: Item | undefined): Item | undefined {
  pool[name] = pool[name]?.filter((each) => each !== item);
  if (!pool[name]?.length) delete pool[name];
  return item;
}

/** Calls a function that may either return a socket or pass it to its callback. */
export function obtainSocket(create: (done: OnCreate) => Socket | undefined, done: OnCreate): void {
  let isDone = false;
  const once: OnCreate = (error, socket) => {
    if (!isDone) done(error, socket);
    isDone = true;
  };
  const socket = create(once);
  if (socket) once(null, socket);
}

/** A connection pool. Its methods have the names and roles that subclasses in packages rely on. */
export class Agent extends EventEmitter {
  options: AgentOptions;
  keepAlive: boolean;
  keepAliveMsecs: number;
  maxSockets: number;
  maxFreeSockets: number;
  maxTotalSockets: number;
  scheduling: string;
  totalSocketCount = 0;
  defaultPort: number;
  protocol: string;
  agentKeepAliveTimeoutBuffer: number;
  readonly sockets: Pool<Socket> = Object.create(null);
  readonly freeSockets: Pool<Socket> = Object.create(null);
  readonly requests: Pool<ClientRequest> = Object.create(null);
  readonly #waiting = new Map<ClientRequest, Options>();
  /** For each free socket, the function that removes the pool's listeners. */
  readonly #idle = new Map<Socket, () => void>();

  constructor(given?: AgentOptions | null) {
    super();
    const options = given ?? {};
    system.refuseOptions('http.Agent', options);
    this.options = { ...options, path: null };
    this.defaultPort = options.defaultPort || 80;
    this.protocol = options.protocol || 'http:';
    this.agentKeepAliveTimeoutBuffer = options.agentKeepAliveTimeoutBuffer ?? 1000;
    this.keepAlive = Boolean(options.keepAlive);
    this.keepAliveMsecs = options.keepAliveMsecs || 1000;
    this.maxSockets = options.maxSockets || Number.POSITIVE_INFINITY;
    this.maxFreeSockets = options.maxFreeSockets || 256;
    this.maxTotalSockets =
      options.maxTotalSockets === undefined
        ? Number.POSITIVE_INFINITY
        : ofType('number', options.maxTotalSockets, 'maxTotalSockets');
    if (!(this.maxTotalSockets >= 1)) throw outOfRange('maxTotalSockets', '>= 1', this.maxTotalSockets);
    this.scheduling = options.scheduling || 'lifo';
    if (!['fifo', 'lifo'].includes(this.scheduling)) throw invalidValue('scheduling', "must be one of: 'fifo', 'lifo'");
    this.on('free', (socket, target) => this.#onFree(socket, target));
  }

  getName({ host = 'localhost', port = '' }: Options = {}): string {
    return `${host}:${port}:`;
  }

  createConnection(options: Options, _done?: OnCreate): Socket | undefined {
    return connect(options);
  }

  addRequest(req: ClientRequest, given: Options): void {
    const options = { ...given, ...this.options };
    const name = this.getName(options);
    const free = this.freeSockets[name]?.filter(({ destroyed }) => !destroyed).at(this.scheduling === 'fifo' ? 0 : -1);
    if (free !== undefined) {
      remove(this.freeSockets, name, free);
      this.#idle.get(free)?.();
      add(this.sockets, name, free);
      this.reuseSocket(free, req);
      req.onSocket(free);
    } else if ((this.sockets[name]?.length ?? 0) < this.maxSockets && this.totalSocketCount < this.maxTotalSockets) {
      this.createSocket(req, options, (error, socket) => req.onSocket(socket, error));
    } else {
      add(this.requests, name, req);
      this.#waiting.set(req, options);
    }
  }

  createSocket(_req: ClientRequest, options: Options, done: OnCreate): void {
    const name = this.getName(options);
    const target = { ...options, keepAliveInitialDelay: this.keepAliveMsecs };
    obtainSocket(
      (onCreate) => this.createConnection(target, onCreate),
      (error, socket) => {
        if (socket !== undefined) this.#track(socket, name, options);
        done(error, socket);
      },
    );
  }

  #track(socket: Socket, name: string, options: Options): void {
    add(this.sockets, name, socket);
    this.totalSocketCount += 1;
    const leave = () => {
      detach();
      this.totalSocketCount -= 1;
      this.#idle.delete(socket);
      for (const pool of [this.sockets, this.freeSockets]) remove(pool, name, socket);
      this.#serveWaiting(name in this.requests ? name : Object.keys(this.requests)[0]);
    };
    const detach = listenTo(socket, {
      free: () => this.emit('free', socket, options),
      close: leave,
      agentRemove: leave,
    });
  }

  #serveWaiting(name: string | undefined): void {
    const req = name === undefined ? undefined : remove(this.requests, name, this.requests[name]?.[0]);
    if (req === undefined) return;
    const options = this.#waiting.get(req)!;
    this.#waiting.delete(req);
    this.addRequest(req, options);
  }

  #onFree(socket: Socket, options: Options): void {
    const name = this.getName(options);
    const hasRoom = this.keepAlive && (this.freeSockets[name]?.length ?? 0) < this.maxFreeSockets;
    if (!socket.writable || !(name in this.requests || (hasRoom && this.keepSocketAlive(socket)))) {
      socket.destroy();
      return;
    }
    remove(this.sockets, name, socket);
    add(this.freeSockets, name, socket);
    const drop = () => socket.destroy();
    this.#idle.set(socket, listenTo(socket, { error: drop, end: drop, timeout: drop }));
    this.#serveWaiting(name);
  }

  /**
   * Keeps an idle socket for reuse, but at most until shortly before the keep-alive timeout that the server
   * announced. Returns false if that leaves no time.
   */
  keepSocketAlive(socket: Socket): boolean {
    const { res } = Reflect.get(socket, '_httpMessage') as ClientRequest;
    const [, seconds] = /^timeout=(\d+)/.exec(String(res?.headers['keep-alive'])) ?? [];
    const serverMs =
      seconds === undefined ? Number.POSITIVE_INFINITY : Number(seconds) * 1000 - this.agentKeepAliveTimeoutBuffer;
    socket
      .setKeepAlive(true, this.keepAliveMsecs)
      .setTimeout(Math.min(this.options.timeout || 0, Math.max(0, serverMs)));
    socket.unref();
    return serverMs > 0;
  }

  reuseSocket(socket: Socket, req: ClientRequest): void {
    socket.ref();
    req.reusedSocket = true;
  }

  destroy(): void {
    for (const pool of [this.sockets, this.freeSockets])
      for (const socket of Object.values(pool).flat()) socket!.destroy();
  }
}
