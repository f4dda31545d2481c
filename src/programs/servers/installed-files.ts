import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import type { Host } from '../../core/sim/node.ts';
import { textOf } from '../os/data.ts';
import { baseImage, type DirectoryImage, fileImage, type Image, withImage } from '../os/fs/image.ts';
import { addressOf, hostsFile } from '../os/net/names.ts';
import type { ServerProgram } from './guest.ts';
import { expand, type FileContent, type ServerOptions } from './options.ts';
import type { Resources } from './resources.ts';

const encoder = new TextEncoder();
const bytesOf = (text: string): string => textOf(encoder.encode(text));

/** Returns the contents of a file on a node, with one character per byte. They are empty for a directory. */
export function installedBytes(
  content: FileContent,
  host: Host,
  resources: Resources,
  env: ServerOptions['env'],
): string {
  if (typeof content === 'string') return expand(bytesOf(content), host, env);
  const bytes = resources.file(content.from) ?? '';
  return content.isInput ? withoutByteOrderMark(bytes) : expand(bytes, host, env);
}

/** Converts text with a byte order mark to plain UTF-8. Other files are unchanged, because they may be binary. */
function withoutByteOrderMark(bytes: string): string {
  const data = Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));
  return getBOMEncoding(data) === null ? bytes : bytesOf(legacyHookDecode(data));
}

/** Returns the lines of /etc/hosts that let the name of a role stand for its first node. */
function roleLines(host: Host, { run }: ServerOptions, { resolvesRoles }: ServerProgram): string {
  const roles = Array.isArray(run) ? [] : Object.keys(run);
  const lines = host.nodes.flatMap((node) => {
    const stem = /^(.*[^\d-])1$/.exec(host.nodeName!(node))?.[1];
    // The first node of some roles is not called ROLE1, such as those of `s3` and `order-service`.
    const irregular = roles.filter((role) => role !== stem && host.nodesOf(role)[0] === node);
    const aliases = resolvesRoles && stem !== undefined ? [stem, ...irregular] : irregular;
    return aliases.map((alias) => `${addressOf(node)} ${alias}\n`);
  });
  return lines.join('');
}

/** Returns the files that a node has before the run. */
export function rootImage(
  host: Host,
  options: ServerOptions,
  resources: Resources,
  program: ServerProgram,
): DirectoryImage {
  const names = host.nodes.map((node) => host.nodeName!(node));
  const imageOf = (content: FileContent) =>
    (typeof content === 'string' ? null : resources.directory(content.from)) ??
    fileImage(installedBytes(content, host, resources, options.env));
  const files: Record<string, Image> = {
    ...(program.image && { '/': program.image }),
    '/etc/hosts': fileImage(hostsFile(names) + roleLines(host, options, program)),
    '/etc/nsswitch.conf': fileImage('hosts: files\n'),
    ...Object.fromEntries(Object.entries(options.files).map(([path, content]) => [bytesOf(path), imageOf(content)])),
  };
  return Object.entries(files).reduce((root, [path, image]) => withImage(root, path, image), baseImage());
}
