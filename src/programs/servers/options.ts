import type { Model } from '../../core/models/model.ts';
import type { Host } from '../../core/sim/node.ts';
import { READY } from '../../core/sim/process/service-manager.ts';
import type { Durability } from '../os/fs/durability.ts';
import { addressOf } from '../os/net/names.ts';
import { withNodeName } from '../shared/node-name.ts';
import type { LogPattern } from './log-patterns.ts';
import type { SystemEditor } from './overrides.ts';

export { addressOf, READY };

export type Command = readonly string[];

/** The platform for which a Go package is built. */
export type GoTarget = 'wasm' | 'native';

/**
 * Text, or a file next to the scenario. The input of a system, such as an SQL file, was not written for splitbrain, so
 * `{name}` in it is no placeholder.
 */
export type FileContent = string | { readonly from: string; readonly isInput?: true };

/** The fields of `protocol` in a scenario with `speaks: sockets`, after those of a node's role have been applied. */
export interface ServerOptions {
  readonly run: Command | Readonly<Record<string, Command>>;
  /** The command that creates a node's initial files, for all servers or by role. */
  readonly prepare?: ServerOptions['run'];
  readonly driver: string | null;
  readonly env: Readonly<Record<string, string>>;
  /** The contents of each file by its absolute path. */
  readonly files: Readonly<Record<string, FileContent>>;
  readonly logs: readonly LogPattern[];
  readonly exitCodes: readonly number[];
  readonly fileSystem: Durability;
  /** Whether the node's programs report operations and observations in the events file. */
  readonly events: boolean;
  /** The model of the scenario's workload. */
  readonly model?: Model | null;
  /** Set if an SDK's `setup_complete` makes the node ready. */
  readonly isReadyAtSetup?: true;
  /** Set if the program starts in the settle phase, and must finish. */
  readonly isFinalCheck?: true;
  readonly restart: 'no' | 'on-failure' | 'always';
  readonly restartDelayUs: number;
  /** Set if the node belongs to a system. */
  readonly system?: SystemEditor;
  /** The directory of that system's programs, if this node has its own. */
  readonly bin?: string;
  /** By default, a package is built for Linux only if it does not compile to WebAssembly. */
  readonly target?: GoTarget;
  /** The number of processors that a native program sees. */
  readonly cpus?: number;
  /** Whether the threads of a native program may stall at system calls. */
  readonly stalls?: boolean;
  /** The options that async programs receive in `node.options`. */
  readonly options: Readonly<Record<string, unknown>>;
}

export function commandFor(commands: ServerOptions['run'] | undefined, role: string): Command | undefined {
  return Array.isArray(commands) ? commands : (commands as Readonly<Record<string, Command>> | undefined)?.[role];
}

/** Replaces `{name}` and `{ip}` in an argument, a variable or a file. After a `$`, they are the user's own variables. */
export function expand(text: string, host: Pick<Host, 'id' | 'nodeName'>, env?: ServerOptions['env']): string {
  return withNodeName(text, host.nodeName!(host.id), env).replace(/(?<!\$)\{ip\}/g, addressOf(host.id));
}

/** Whether the first word of a command names an async program instead of a server. */
export function isAsyncProgram(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path);
}
