import { execFileSync, spawn } from 'node:child_process';
import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface Answer {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const MAIN = join(import.meta.dirname, 'warm-main.js');

/** A synchronous caller cannot wait for an `exit` event, so a shell reports the exit code. */
const REPORT_EXIT = '"$@"; echo "$? exited" >&4';

/**
 * A process that runs the built command line many times, so that V8 compiles the simulator only once. Requests and exit
 * codes pass through named pipes, which can be read synchronously. The process ends when its parent does.
 */
export class WarmProcess {
  readonly environment: NodeJS.ProcessEnv;
  private readonly requests: number;
  private readonly responses: number;
  private readonly stdout: number;
  private readonly stderr: number;
  private isClosed = false;

  /** @throws if the system has no named pipes */
  constructor(environment: NodeJS.ProcessEnv) {
    this.environment = environment;
    const directory = mkdtempSync(join(tmpdir(), 'splitbrain-warm-'));
    try {
      const requests = openPipe(join(directory, 'requests'));
      const responses = openPipe(join(directory, 'responses'));
      this.requests = requests.write;
      this.responses = responses.read;
      this.stdout = openSync(join(directory, 'stdout'), 'a+');
      this.stderr = openSync(join(directory, 'stderr'), 'a+');
      spawn('/bin/sh', ['-c', REPORT_EXIT, 'sh', process.execPath, MAIN], {
        cwd: import.meta.dirname,
        env: environment,
        stdio: ['ignore', this.stdout, this.stderr, requests.read, responses.write],
      }).unref();
      closeSync(requests.read);
      closeSync(responses.write);
    } finally {
      rmSync(directory, { recursive: true });
    }
  }

  /** False after a command that may have left state behind, such as a loaded protocol file. */
  get isOpen(): boolean {
    return !this.isClosed;
  }

  run(args: readonly string[], directory: string): Answer {
    writeFileSync(this.requests, `${JSON.stringify({ args, directory })}\n`);
    const response = Buffer.alloc(64);
    const length = readSync(this.responses, response);
    const [code, state] = response.toString('utf8', 0, length).trim().split(' ');
    const answer = { code: length === 0 ? null : Number(code), stdout: take(this.stdout), stderr: take(this.stderr) };
    if (state !== 'ready') this.close();
    return answer;
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    for (const descriptor of [this.requests, this.responses, this.stdout, this.stderr]) closeSync(descriptor);
  }
}

/** Creates a named pipe, and opens both of its ends for blocking calls. */
function openPipe(path: string): { readonly read: number; readonly write: number } {
  execFileSync('mkfifo', [path]);
  // Opening one end blocks until the other end is open.
  const placeholder = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const write = openSync(path, 'w');
  const read = openSync(path, 'r');
  closeSync(placeholder);
  return { read, write };
}

/** Returns the contents of a file, and empties it. */
function take(descriptor: number): string {
  const contents = Buffer.alloc(fstatSync(descriptor).size);
  readSync(descriptor, contents, 0, contents.length, 0);
  ftruncateSync(descriptor);
  return String(contents);
}
