/** The changes to Go's runtime and standard library. The added files are in `overlay/`, which the package includes. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GoBuild } from '../../../core/protocol/definition.ts';
import { packageRoot } from '../../../io/package-root.ts';
import { BuildError, type GoTool } from './go-tool.ts';

/** Maps each path to the file or text that the compiler reads instead. Null hides a file. */
export type Overlay = Record<string, { readonly file: string } | { readonly text: string } | null>;

/** The range of Go 1 minor versions to which these changes can be applied. */
const OLDEST = { maelstrom: 22, sockets: 25 };
const NEWEST = 27;

type Edit = readonly [path: string, from: RegExp, to: string | ((found: string, library: Library) => string)];
/** Returns the text of a file in Go's standard library. */
type Library = (path: string) => string;

interface Changes {
  readonly added: readonly string[];
  readonly hidden: readonly string[];
  readonly edits: readonly Edit[];
}

/** Matches the build constraint of a file. */
export const CONSTRAINT = /^\/\/(go:build| \+build) .*$/gm;

/** Gives each error the text that Go has for it on Linux, because programs match these texts. */
function withLinuxTexts(table: string, library: Library): string {
  const linux = library('syscall/zerrors_linux_amd64.go');
  return table.replace(/(E\w+):\s+".*"/g, (entry, name: string) => {
    const number = Number(new RegExp(`\\s${name}\\s+= Errno\\((\\w+)\\)`).exec(linux)?.[1]);
    const text = new RegExp(`var errors = [^}]*?\\s${number}:\\s+(".*")`).exec(linux)?.[1];
    return text === undefined ? entry : `${name}: ${text}`;
  });
}

/** Makes the functions whose names match report that they lack a feature, before they continue as they would have. */
function lacking(path: string, names: string, feature: string): Edit {
  const report = path.startsWith('syscall/') ? 'NotSimulated' : 'syscall.NotSimulated';
  return [path, new RegExp(`^func (${names})\\(.*\\{$`, 'gm'), `$& ${report}("${feature}");`];
}

const FOR_ALL: Changes = {
  added: ['syscall/process_wasip1.go'],
  hidden: [],
  edits: [
    // The scheduler takes a random runnable goroutine instead of the oldest. There is only one thread, so this is safe.
    // Go's own switch, randomizeScheduler, has almost no effect on WebAssembly.
    [
      'runtime/proc.go',
      /(func runqget\([\s\S]*?)(gp := (pp\.runq\[h%uint32\(len\(pp\.runq\)\)\])\.ptr\(\))/,
      '$1chosen := &pp.runq[(h+cheaprandn(t-h))%uint32(len(pp.runq))]; $3, *chosen = *chosen, $3; $2',
    ],
    ['syscall/syscall_wasip1.go', /(func Getpid\(\) int \{\s+return) 3/, '$1 processID()'],
    ['syscall/tables_wasip1.go', /var errorstr = [^}]*/, withLinuxTexts],
    lacking('syscall/syscall_wasip1.go', '(Raw)?Syscall6?', 'raw system calls'),
    lacking('syscall/syscall_wasip1.go', 'StartProcess', 'child processes'),
    lacking('syscall/fs_wasip1.go', 'Chmod|Fchmod', 'file permissions'),
    lacking('syscall/fs_wasip1.go', 'Chown|Fchown|Lchown', 'file owners'),
    lacking('syscall/fs_wasip1.go', 'Dup2?', 'duplicating a descriptor'),
    lacking('syscall/fs_wasip1.go', 'Pipe', 'pipes'),
    lacking('os/pipe_wasm.go', 'Pipe', 'pipes'),
    ['os/exec/lp_wasm.go', /"errors"/, '"errors"; "syscall"'],
    lacking('os/exec/lp_wasm.go', '[lL]ookPath', 'child processes'),
    // Many packages have a file for wasip1 that only returns ENOSYS. A program that gives up then prints that error.
    [
      'syscall/syscall_wasip1.go',
      /^func \(e Errno\) Error\(\) string \{$/m,
      '$& if e == ENOSYS { NotSimulated("a function that returns ENOSYS on WebAssembly") };',
    ],
  ],
};

const FOR_SOCKETS: Changes = {
  added: [
    ...FOR_ALL.added,
    ...['runtime', 'syscall', 'internal/poll', 'os/signal'].map((name) => `${name}/server_wasip1.go`),
    'syscall/net_wasip1.go',
    'internal/syscall/unix/net_wasip1.go',
    'net/sockets_wasip1.go',
  ],
  // Hide Go's in-memory network, so that Go's networking code for Unix is used instead.
  hidden: ['net_fake', 'fd_fake', 'fd_wasip1', 'file_wasip1', 'sockopt_fake', 'tcpsockopt_stub', 'interface_stub'].map(
    (name) => `net/${name}.go`,
  ),
  edits: [
    ...FOR_ALL.edits,
    ...['fd_posix', 'fd_unix', 'sock_posix'].map((name): Edit => [`net/${name}.go`, CONSTRAINT, '']),
    // Report a page size of 4 KB. Storage engines would otherwise adopt WebAssembly's page size of 64 KB.
    ['runtime/runtime.go', /(func syscall_Getpagesize\(\) int \{ return) int\(physPageSize\)/, '$1 4096'],
    ['syscall/syscall_wasip1.go', /return "wasip1", nil/, 'name, _ := Getenv("HOSTNAME"); return name, nil'],
    ['syscall/syscall_wasip1.go', /(func Getrlimit.*\s+)return ENOSYS/, '$1*lim = Rlimit{1024, 1024}; return nil'],
    ['syscall/fs_wasip1.go', /func Fsync\(/, 'func blockingFsync('],
    ['syscall/fs_wasip1.go', /(errno := fd_p?write\([^}]*) errnoErr\(errno\)/g, '$1 afterWrite(fd, errno)'],
    ['net/hosts.go', /func lookupStaticHost\(/, 'func lookupHostsFile('],
    // A scenario can then supply time zones in `files`, and the simulator notices if it has not.
    ['time/zoneinfo_wasip1.go', /(platformZoneSources = \[\]string\{)/, '$1"/usr/share/zoneinfo/"'],
    ['os/executable_wasm.go', /return "", (errors.New.*)/, '_ = $1; return "/bin/server", nil'],
    ['os/signal/signal_unix.go', /watchSignalLoop = loop/, 'watchSignalLoop = watch'],
    ...Object.entries({ enable: 'Notify', disable: 'Default', ignore: 'Ignore' }).map(
      ([call, action]): Edit => [
        'os/signal/signal_unix.go',
        new RegExp(`signal_${call}\\(uint32\\(sig\\)\\)`),
        `syscall.SetSignalAction(sig, syscall.Signal${action})`,
      ],
    ),
  ],
};

export function overlayFile(path: string): { readonly file: string } {
  return { file: join(packageRoot(), 'src/programs/wasm/node/overlay', path) };
}

/** @throws BuildError if the changes do not fit this version of Go */
export function overlayForLibrary({ settings: { GOROOT, GOVERSION } }: GoTool, kind: GoBuild): Overlay {
  if (kind === 'unmodified') return {};
  const oldest = OLDEST[kind];
  const unsupported = (why: string) =>
    new BuildError(
      `cannot be built with ${GOVERSION}: ${why}. splitbrain supports Go 1.${oldest} to 1.${NEWEST}. ` +
        `Install one of these versions, or let Go download one by setting GOTOOLCHAIN=go1.${NEWEST}.0` +
        (kind === 'maelstrom' ? ". To build with this version, set 'goRuntime: unmodified' in 'protocol'" : ''),
    );
  // Only older versions are rejected here. A newer version is tried, because the edited files rarely change.
  if (Number(/go1\.(\d+)/.exec(GOVERSION)?.[1]) < oldest) throw unsupported('it is too old');
  const { added, hidden, edits } = kind === 'sockets' ? FOR_SOCKETS : FOR_ALL;
  const inLibrary = (path: string) => join(GOROOT, 'src', path);
  const edited = new Map<string, string>();
  const library: Library = (path) => (existsSync(inLibrary(path)) ? readFileSync(inLibrary(path), 'utf8') : '');
  for (const [path, from, to] of edits) {
    const text = edited.get(path) ?? library(path);
    if (text.search(from) < 0) throw unsupported(`splitbrain cannot patch Go's source file ${path}`);
    edited.set(
      path,
      typeof to === 'string' ? text.replace(from, to) : text.replace(from, (found) => to(found, library)),
    );
  }
  return Object.fromEntries([
    ...added.map((path) => [inLibrary(path), overlayFile(`std/${path}`)]),
    ...hidden.map((path) => [inLibrary(path), null]),
    ...[...edited].map(([path, text]) => [inLibrary(path), { text }]),
  ]);
}
