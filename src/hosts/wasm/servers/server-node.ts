import type { Durability } from '../../../os/fs/durability.js';
import { textOf } from '../../../os/fs/file-system.js';
import { PageCache } from '../../../os/fs/page-cache.js';
import { FILES, type FileRecord, Storage } from '../../../os/fs/storage.js';
import { WORKING_DIRECTORY } from '../../../os/fs/tree.js';
import { addressOf, hostsFile } from '../../../os/net/names.js';
import { orphansIn, orphansMessage } from '../../../os/net/segment.js';
import { isSegment } from '../../../os/net/stack.js';
import type { DiskDamage } from '../../../sim/disk/disk-health.js';
import { NodeDisk } from '../../../sim/disk/node-disk.js';
import type { Message, NodeId } from '../../../sim/message.js';
import { type Host, Node } from '../../../sim/node.js';
import { type RandomStream, randomStream } from '../../../sim/random/random.js';
import type { Status } from '../../../sim/world.js';
import type { ProgramHost } from '../../async/program-host.js';
import { ProgramError } from '../../programs/child.js';
import type { InstancePool } from '../instance.js';
import { processIdOf } from '../wasi.js';
import { type LogPattern, LogReader } from './log-patterns.js';
import { ServerProcess } from './server-process.js';

type Command = readonly string[];

/** The fields of `protocol` in a scenario with `speaks: sockets`. */
export interface ServerOptions {
  readonly run: Command | Readonly<Record<string, Command>>;
  readonly driver: string | null;
  readonly env: Readonly<Record<string, string>>;
  /** The contents of each file by its absolute path, as text or as a file next to the scenario. */
  readonly files: Readonly<Record<string, string | { readonly from: string }>>;
  readonly logs: readonly LogPattern[];
  readonly exitCodes: readonly number[];
  readonly fileSystem: Durability;
  /** The options that async programs receive in `node.options`. */
  readonly options: Readonly<Record<string, unknown>>;
}

export type AsyncClass = new (host: Host) => ProgramHost;

/** The programs and files that a scenario names. */
export interface Resources {
  /** Returns null if the path is not a Go package. */
  module(path: string): InstancePool | null;
  asyncProgram(path: string): AsyncClass;
  /** Returns the contents of a file, with one character per byte. */
  file(path: string): string;
}

const HOME = `/${WORKING_DIRECTORY}`;
/** Collecting garbage less often saves time, and the limit keeps the heap within the memory of a node. */
const VARIABLES = { PWD: HOME, HOME, GOGC: '400', GOMEMLIMIT: '400MiB' };

const encoder = new TextEncoder();

/**
 * A node that runs a Go server. If it has a driver, that async program runs beside the server, starts and ends with it,
 * and handles the requests of the scenario's clients.
 */
export abstract class ServerNode extends Node<Message, ServerOptions> {
  // Reports serialize a node's fields, and these are not plain data.
  #process: ServerProcess | null = null;
  #driver: ProgramHost | null = null;
  #random: RandomStream | null = null;
  readonly #log = new LogReader(this.options.logs);

  protected abstract get resources(): Resources;
  /** The key of this node's command, if `run` has one per role. */
  protected abstract get fixedRole(): string;
  protected abstract get hasDriver(): boolean;

  override onStart(): void {
    const { host, resources } = this;
    const { run, driver, env, exitCodes } = this.options;
    const name = host.nodeName!(this.id);
    const [program, ...args] = Array.isArray(run)
      ? (run as Command)
      : (run as Record<string, Command>)[this.fixedRole]!;
    const pool = resources.module(program!);
    if (pool === null)
      throw new ProgramError(`${name} cannot run ${program}, because nodes with its role can run only Go packages.`);
    const variables = Object.entries({ ...VARIABLES, HOSTNAME: name, ...env });
    const environment = {
      args: [program!, ...args.map((word) => this.expand(word))],
      variables: variables.map(([key, value]) => `${key}=${this.expand(value)}`),
      processId: processIdOf(host),
      random: this.processRandom,
      storage: this.storage,
      wallClockOffset: () => this.wallClock() - this.now(),
    };
    this.#process = new ServerProcess(host, pool, { environment, log: this.#log, exitCodes });
    this.#process.run();
    if (driver === null || !this.hasDriver || this.#process.hasEnded) return;
    this.#driver = new (resources.asyncProgram(driver))(driverHost(host));
    this.#driver.onStart();
  }

  private expand(text: string): string {
    return text.replaceAll('{name}', this.host.nodeName!(this.id)).replaceAll('{ip}', addressOf(this.id));
  }

  private get processRandom(): RandomStream {
    this.#random ??= randomStream(`${this.random()} ${this.random()}`, 'process');
    return this.#random;
  }

  private get storage(): Storage {
    const cache = this.host.operatingSystem!(() => new PageCache());
    cache.storage ??= new Storage(this.disk.log<FileRecord>(FILES), this.processRandom, {
      durability: this.options.fileSystem,
      installed: this.installedFiles(),
    });
    return cache.storage;
  }

  private installedFiles(): Readonly<Record<string, string>> {
    const bytesOf = (text: string) => textOf(encoder.encode(text));
    const files = Object.entries(this.options.files).map(([path, content]) => [
      bytesOf(path),
      this.expand(typeof content === 'string' ? bytesOf(content) : this.resources.file(content.from)),
    ]);
    return {
      '/etc/hosts': hostsFile(this.nodes.map((node) => this.host.nodeName!(node))),
      '/etc/nsswitch.conf': 'hosts: files\n',
      ...Object.fromEntries(files),
    };
  }

  /** Gives the server an input and lets it run, unless it has exited. */
  private toServer(input: (process: ServerProcess) => void): void {
    const process = this.#process!;
    if (process.hasEnded) return;
    input(process);
    process.run();
  }

  private get driver(): ProgramHost | null {
    return this.#process!.hasEnded ? null : this.#driver;
  }

  override onAnyMessage(from: NodeId, message: Message): void {
    if (isSegment(message) && (this.#driver === null || this.#process!.owns(message)))
      this.toServer(({ net }) => net.receive(from, message));
    else this.driver?.onAnyMessage(from, message);
  }

  onWakeTimeout(): void {
    this.toServer((process) => process.onWakeTimeout());
  }

  onSocketTimeout(id?: unknown): void {
    this.toServer((process) => process.onSocketTimeout(id as number));
  }

  onTimerTimeout(id?: unknown): void {
    this.driver?.onTimerTimeout(id);
  }

  onCallTimeout(id?: unknown): void {
    this.onTimerTimeout(id);
  }

  onRetransmitTimeout(id?: unknown): void {
    this.onTimerTimeout(id);
  }

  override onDurable(): void {
    this.#process?.run();
  }

  override onShutdownSignal(): void {
    this.toServer((process) => process.terminate());
  }

  override onConnectionReset(peer: NodeId, notice?: Message): void {
    this.toServer(({ net }) => net.peerEnded(peer, notice));
    this.driver?.onConnectionReset(peer, notice);
  }

  orphanedSockets(): Message {
    return orphansMessage([
      ...(this.#process?.net.orphans() ?? []),
      ...(orphansIn(this.#driver?.orphanedSockets()) ?? []),
    ]);
  }

  /** Files have no checksums of their own, so the server starts and must detect the corruption itself. */
  override onCorruption({ index }: DiskDamage): void {
    if (!this.storage.corrupt(index ?? Number.MAX_SAFE_INTEGER))
      this.host.warn?.('a disk fault corrupted nothing, because the server had no data in files');
  }

  override onStop(): void {
    this.#process?.release();
    this.#driver?.onStop();
  }

  override status(): Status {
    return { ...this.#log.held, ...this.#driver?.status() };
  }
}

/**
 * Returns a host that gives a driver its own disk instead of the server's. That disk is discarded when the process
 * ends.
 */
function driverHost(host: Host): Host {
  let system: unknown = null;
  const own: Record<PropertyKey, unknown> = {
    disk: new NodeDisk(true),
    operatingSystem: (create: () => unknown) => (system ??= create()),
  };
  return new Proxy(host, {
    get(target, key) {
      if (!(key in own)) {
        const value: unknown = Reflect.get(target, key);
        own[key] = typeof value === 'function' ? value.bind(target) : value;
      }
      return own[key];
    },
  });
}
