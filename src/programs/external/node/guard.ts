import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Writable } from 'node:stream';

/**
 * A shell script that tracks the process groups of running programs in its positional parameters, and kills those
 * groups when its input closes. The script runs in a separate session so that Ctrl-C does not kill it first. If
 * removing the directory fails, the script retries once, because pipes may still be being created there.
 */
const script = `
trap '' INT TERM HUP
while read -r word pid; do
  case $word in
    +) set -- "$@" "$pid" ;;
    -) left=; for each in "$@"; do [ "$each" = "$pid" ] || left="$left $each"; done; set -- $left ;;
  esac
done
for each in "$@"; do kill -s KILL -- "-$each" 2>/dev/null; done
rm -rf -- "$DIRECTORY" || { sleep 1; rm -rf -- "$DIRECTORY"; }`;

/**
 * A helper process that outlives this process, regardless of how this process exits. The helper then kills the programs
 * that were started and removes their directory.
 */
export class Guard {
  private readonly shell: ChildProcessByStdio<Writable, null, null>;

  /** @param directory the directory to remove, which need not exist yet */
  constructor(directory: string) {
    const env = { PATH: process.env.PATH ?? '/usr/bin:/bin', DIRECTORY: directory };
    this.shell = spawn('/bin/sh', ['-c', script], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
      cwd: '/',
      env,
    });
    this.shell.unref();
  }

  watch(pid: number): void {
    this.say(`+ ${pid}`);
  }

  forget(pid: number): void {
    this.say(`- ${pid}`);
  }

  /**
   * These writes are short enough to complete immediately, even if this thread then blocks while waiting for a program.
   */
  private say(line: string): void {
    this.shell.stdin.write(`${line}\n`);
  }
}
