import { textOf } from '../../os/data.js';
import { baseImage, type DirectoryImage, fileImage, withImage } from '../../os/fs/image.js';
import { hostsFile } from '../../os/net/names.js';
import type { Host } from '../../sim/node.js';
import { expand, type ServerOptions } from './options.js';
import type { Resources } from './resources.js';

const encoder = new TextEncoder();

/** Returns the files that a node has before the run. */
export function rootImage(host: Host, options: ServerOptions, resources: Resources): DirectoryImage {
  const bytesOf = (text: string) => textOf(encoder.encode(text));
  const given = Object.entries(options.files).map(([path, content]) => [
    bytesOf(path),
    expand(typeof content === 'string' ? bytesOf(content) : resources.file(content.from), host),
  ]);
  const files: Record<string, string> = {
    '/etc/hosts': hostsFile(host.nodes.map((node) => host.nodeName!(node))),
    '/etc/nsswitch.conf': 'hosts: files\n',
    ...Object.fromEntries(given),
  };
  return Object.entries(files).reduce((root, [path, data]) => withImage(root, path, fileImage(data)), baseImage());
}
