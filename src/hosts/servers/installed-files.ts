import { textOf } from '../../os/fs/file-system.js';
import { hostsFile } from '../../os/net/names.js';
import type { Host } from '../../sim/node.js';
import { expand, type ServerOptions } from './options.js';
import type { Resources } from './resources.js';

const encoder = new TextEncoder();

/** Returns the files that a node has before the run. */
export function installedFiles(host: Host, options: ServerOptions, resources: Resources): Record<string, string> {
  const bytesOf = (text: string) => textOf(encoder.encode(text));
  const files = Object.entries(options.files).map(([path, content]) => [
    bytesOf(path),
    expand(typeof content === 'string' ? bytesOf(content) : resources.file(content.from), host),
  ]);
  return {
    '/etc/hosts': hostsFile(host.nodes.map((node) => host.nodeName!(node))),
    '/etc/nsswitch.conf': 'hosts: files\n',
    ...Object.fromEntries(files),
  };
}
