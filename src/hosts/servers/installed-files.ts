import { textOf } from '../../os/data.js';
import { baseImage, type DirectoryImage, fileImage, type Image, withImage } from '../../os/fs/image.js';
import { addressOf, hostsFile } from '../../os/net/names.js';
import type { Host } from '../../sim/node.js';
import type { ServerProgram } from './guest.js';
import { expand, type ServerOptions } from './options.js';
import type { Resources } from './resources.js';

const encoder = new TextEncoder();

/** Returns the lines of /etc/hosts that let the name of a role stand for its first node. */
function roleLines(names: readonly string[]): string {
  return names.map((name, node) => (/\D1$/.test(name) ? `${addressOf(node)} ${name.slice(0, -1)}\n` : '')).join('');
}

/** Returns the files that a node has before the run. */
export function rootImage(
  host: Host,
  options: ServerOptions,
  resources: Resources,
  program: ServerProgram,
): DirectoryImage {
  const bytesOf = (text: string) => textOf(encoder.encode(text));
  const names = host.nodes.map((node) => host.nodeName!(node));
  const imageOf = (content: ServerOptions['files'][string]) =>
    typeof content === 'string'
      ? fileImage(expand(bytesOf(content), host))
      : (resources.directory(content.from) ?? fileImage(expand(resources.file(content.from), host)));
  const files: Record<string, Image> = {
    ...(program.image && { '/': program.image }),
    '/etc/hosts': fileImage(hostsFile(names) + (program.resolvesRoles ? roleLines(names) : '')),
    '/etc/nsswitch.conf': fileImage('hosts: files\n'),
    ...Object.fromEntries(Object.entries(options.files).map(([path, content]) => [bytesOf(path), imageOf(content)])),
  };
  return Object.entries(files).reduce((root, [path, image]) => withImage(root, path, image), baseImage());
}
