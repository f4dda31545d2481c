import { type ChildProcess, fork } from 'node:child_process';
import { join } from 'node:path';
import type { Request, Response } from './messages.ts';

/** The additional CPU time for the first use of a test file in a process. */
const IMPORT_SECONDS = 6;

/** A Vitest process, which is started again whenever a mutant has ended it. */
export class TestProcess {
  private readonly directory: string;
  private readonly importedFiles = new Set<string>();
  private child: ChildProcess | undefined;

  constructor(directory: string) {
    this.directory = directory;
  }

  /** Returns null if the process exceeded the request's limit or crashed. */
  async run(request: Request): Promise<Response | null> {
    if (!this.child?.connected) await this.start();
    const limit = request.limit + (this.importedFiles.has(request.file) ? 0 : IMPORT_SECONDS);
    this.importedFiles.add(request.file);
    this.child!.send({ ...request, limit });
    return this.nextMessage();
  }

  stop(): void {
    this.child?.kill('SIGKILL');
    this.child = undefined;
  }

  private async start(): Promise<void> {
    this.importedFiles.clear();
    const vitest = join(this.directory, 'node_modules/vitest/vitest.mjs');
    this.child = fork(vitest, ['run', '--config', 'scripts/mutation/vitest.config.ts'], {
      cwd: this.directory,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    if ((await this.nextMessage()) === null) throw new Error(`Vitest did not start in ${this.directory}.`);
  }

  private nextMessage(): Promise<Response | null> {
    const child = this.child!;
    return new Promise((resolve) => {
      const onEnd = () => resolve(null);
      child.once('disconnect', onEnd);
      child.once('message', (response: Response) => {
        child.off('disconnect', onEnd);
        resolve(response);
      });
    });
  }
}
