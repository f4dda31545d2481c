/** Adds one file to each well-known package that would otherwise not compile for wasip1. No existing file changes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { CONSTRAINT, type Overlay, overlayFile } from './go-overlay.ts';
import type { GoTool } from './go-tool.ts';

/** Returns the file to add to the package in a directory, or null if this version needs none. */
type Addition = (directory: string) => Overlay[string];

/** Uses one of the package's own files for another platform. */
function copyOf(name: string): Addition {
  return (directory) => {
    const path = join(directory, name);
    return existsSync(path) ? { text: readFileSync(path, 'utf8').replace(CONSTRAINT, '') } : null;
  };
}

const ADDITIONS: Readonly<Record<string, Addition>> = {
  'github.com/bgentry/speakeasy': () => overlayFile('modules/speakeasy.go'),
  'github.com/boltdb/bolt': copyOf('bolt_amd64.go'),
  'github.com/hashicorp/go-sockaddr': copyOf('route_info_default.go'),
  'github.com/hashicorp/go-syslog': copyOf('unsupported.go'),
  'github.com/sirupsen/logrus': () => overlayFile('modules/logrus.go'),
  'go.etcd.io/bbolt': copyOf('bolt_amd64.go'),
  'go.etcd.io/bbolt/internal/common': copyOf('bolt_amd64.go'),
  'golang.org/x/sys/unix': () => overlayFile('modules/x-sys-unix.go'),
};

const ADDED_FILE = 'splitbrain_wasip1.go';
/** The directory in the main module where the compiler sees the extended modules. It exists only in the overlay. */
const MIRRORS = '_splitbrain';

export function overlayForDependencies(go: GoTool): Overlay {
  const template = '{{.ImportPath}}\t{{.Dir}}\t{{with .Module}}{{.Path}}\t{{.Dir}}{{end}}';
  const packages = go.run('list', '-e', '-deps', '-f', template, go.target.name).split('\n');
  const { GOMOD } = go.settings;
  const overlay: Overlay = {};
  const replacements = new Set<string>();
  for (const [path = '', directory = '', module = '', root = ''] of packages.map((line) => line.split('\t'))) {
    if (!Object.hasOwn(ADDITIONS, path) || directory === '' || supportsWebAssembly(directory)) continue;
    const added = ADDITIONS[path]!(directory);
    if (added === null) continue;
    if (!go.isInModuleCache(directory)) {
      overlay[join(directory, ADDED_FILE)] = added;
      continue;
    }
    // Go refuses overlays in the module cache, so the module is replaced by a mirror inside the main module. The
    // mirror's path is relative, because the binary records that path.
    const mirror = join(dirname(GOMOD), MIRRORS, module);
    overlay[join(mirror, 'go.mod')] = { text: `module ${module}\n` };
    for (const file of filesUnder(root)) overlay[join(mirror, relative(root, file))] = { file };
    overlay[join(mirror, relative(root, directory), ADDED_FILE)] = added;
    replacements.add(`-replace=${module}=./${MIRRORS}/${module}`);
  }
  if (replacements.size > 0) overlay[GOMOD] = { text: go.run('mod', 'edit', '-print', ...replacements, GOMOD) };
  return overlay;
}

function supportsWebAssembly(directory: string): boolean {
  return readdirSync(directory).some((name) => /_was(m|i|ip1)\.go$/.test(name));
}

function filesUnder(directory: string): readonly string[] {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? filesUnder(join(directory, entry.name)) : [join(directory, entry.name)],
  );
}
