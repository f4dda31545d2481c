/**
 * What the field `options` and the fault `deploy` change for one server. Each variable and each setting of a system is
 * an option of its own, such as `env.PORT`, so that several deployments add up and can be rolled back separately.
 */

import type { Host } from '../../core/sim/node.ts';
import { FileSystem } from '../os/fs/file-system.ts';
import { fileImage } from '../os/fs/image.ts';
import type { Directory } from '../os/fs/inodes.ts';
import type { Storage } from '../os/fs/storage.ts';
import { ProgramError } from '../shared/errors.ts';
import { type Command, commandFor, expand, type ServerOptions } from './options.ts';

export const VARIABLE_PREFIX = 'env.';
export const SETTING_PREFIX = 'settings.';

/** Lets one node of a system differ from the others. */
export interface SystemEditor {
  /** Returns the path of the configuration file that holds a setting. */
  fileOf(setting: string): string;
  /** Returns that file's text with the setting changed. Without a value, the scenario's own value is restored. */
  edit(text: string, setting: string, value: unknown): string;
  /** Returns the command and the PATH with which a node runs the version in a directory. */
  fromDirectory(bin: string, command: Command): { readonly run: Command; readonly searchPath: string };
}

function withPrefix(options: ServerOptions, prefix: string): Readonly<Record<string, unknown>> {
  const entries = Object.entries(options).filter(([key]) => key.startsWith(prefix));
  return Object.fromEntries(entries.map(([key, value]) => [key.slice(prefix.length), value]));
}

/** Applies a node's own variables and version to the options of its role. */
export function withOverrides(options: ServerOptions, role: string): ServerOptions {
  const { bin, system } = options;
  const version = bin === undefined ? undefined : system?.fromDirectory(bin, commandFor(options.run, role)!);
  const variables = withPrefix(options, VARIABLE_PREFIX) as ServerOptions['env'];
  const env = { ...options.env, ...(version && { PATH: version.searchPath }), ...variables };
  return { ...options, env, run: version?.run ?? options.run };
}

/**
 * Writes a node's own settings to its configuration files before it starts. The files are edited instead of replaced,
 * because products such as Redis Sentinel keep their state in them.
 */
export class SettingsWriter {
  /** The settings that differ from the scenario's on each disk. */
  private readonly written = new WeakMap<Directory, readonly string[]>();

  write(storage: Storage, options: ServerOptions, host: Host): void {
    const { root } = storage;
    const { system } = options;
    const settings = withPrefix(options, SETTING_PREFIX);
    const names = Object.keys(settings);
    const node = host.nodeName!(host.id);
    if (system === undefined) {
      const [unused] = options.bin === undefined ? names : ['bin'];
      if (unused !== undefined) host.warn?.(`'${unused}' has no effect on ${node}, which is not part of a system`);
      return;
    }
    for (const setting of new Set([...(this.written.get(root) ?? []), ...names])) {
      const path = system.fileOf(setting);
      const { directory, name, inode } = new FileSystem(storage).resolve(root, path);
      if (inode?.type !== 'file')
        throw new ProgramError(`Cannot set '${setting}' on ${node}, because ${path} is missing.`);
      const text = system.edit(new TextDecoder().decode(inode.slice(0, inode.size)), setting, settings[setting]);
      storage.install(directory, name, fileImage(new TextEncoder().encode(expand(text, host)), { mode: inode.mode }));
    }
    this.written.set(root, names);
  }
}
