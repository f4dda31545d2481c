import { writeSync } from 'node:fs';
import type { CoreDump } from '../../../../core/sim/process/programs.ts';
import { LimitExceeded } from '../../../os/errno.ts';
import type { Backing, Launch, MemoryFiles, ProcessIdentity, TracedThread, Tracer } from '../../tracer.ts';
import { LAUNCHER } from '../guest/images.ts';
import { coreDumpOf } from '../inspection/core-file.ts';
import { AT, Linux, SYS } from './linux.ts';
import { memoryFilesOf } from './memory-files.ts';
import { Processor } from './processor.ts';
import { EVENT, FrequentRequests, Ptrace } from './ptrace.ts';
import { SharedPages } from './shared-pages.ts';
import { Tracee } from './tracee.ts';

const SIGCHLD = 17;
/** A start is repeated if its random addresses overlap the fixed ones, which is likely only for a huge executable. */
const MOST_STARTS = 100;

/** What the launcher needs from Linux, by the exit code with which it reports a refusal. */
const FEATURES = {
  101: 'proc',
  102: 'layout',
  103: 'ptrace',
  104: 'tsc',
  105: 'seccomp',
  106: 'close_range',
} as const;
export type Feature = (typeof FEATURES)[keyof typeof FEATURES];

export class FeatureRefused extends Error {
  readonly feature: Feature;

  constructor(feature: Feature) {
    super(`Linux refused ${feature}`);
    this.feature = feature;
  }
}

/** Starts and owns the traced processes of one worker. */
export class Supervisor implements Tracer {
  readonly linux = new Linux();
  readonly requests = new FrequentRequests(this.linux);
  readonly shared = new SharedPages(this.linux);
  readonly processor = new Processor(this.linux);
  readonly memoryFiles: MemoryFiles = memoryFilesOf(this.linux);
  private readonly launcher = this.linux.memoryFile();
  private processes = 0;
  /** Whether Linux insists on random addresses. Unknown until the first launch. */
  choosesAddresses: boolean | undefined;

  /** @param launcher another build of `guest/launcher.c`, in base 64 */
  constructor(launcher = LAUNCHER) {
    writeSync(this.launcher, Buffer.from(launcher, 'base64'));
  }

  pathOf(backing: Backing): string {
    return typeof backing === 'string' ? backing : this.linux.pathOf(backing);
  }

  /** @throws FeatureRefused if this machine does not allow tracing */
  launch(launch: Launch): TracedThread | number {
    for (let starts = 0; starts < MOST_STARTS; starts += 1) {
      const result = this.start(launch);
      if (result !== 'again') return result;
    }
    throw new LimitExceeded('has an executable that is too large to move. Allow personality(ADDR_NO_RANDOMIZE)');
  }

  private start({ executable, args, variables, random }: Launch): TracedThread | number | 'again' {
    const { linux } = this;
    this.addProcess();
    const own = ['launcher', `${process.pid}`, linux.pathOf(this.shared.fd), this.pathOf(executable)];
    const pid = linux.spawn(linux.pathOf(this.launcher), [...own, ...args], variables);
    if (pid < 0) {
      this.removeProcess();
      if (pid === -11 || pid === -12) throw new LimitExceeded('needs a process that this machine has no room for');
      if (pid === -7) return pid;
      throw new FeatureRefused('proc');
    }
    const thread = new Ptrace(this.requests, pid, pid);
    let event = thread.wait();
    if (event !== EVENT.gone) thread.setOptions();
    while (event !== EVENT.gone && event !== EVENT.exec) event = thread.proceed();
    if (event === EVENT.exec) {
      const tracee = Tracee.started(this, thread, random);
      if (tracee === 'refused') throw new FeatureRefused('layout');
      return tracee;
    }
    this.removeProcess();
    const code = (thread.status >> 8) & 0xff;
    // A sandbox may kill a process instead of returning an error.
    if (code === 0) throw new FeatureRefused('ptrace');
    if (code in FEATURES) throw new FeatureRefused(FEATURES[code as keyof typeof FEATURES]);
    return -code;
  }

  coreDump({ threads, ...identity }: ProcessIdentity): CoreDump {
    return coreDumpOf({ ...identity, threads: threads.map(({ id, real }) => ({ id, ...(real as Tracee).state })) });
  }

  addProcess(): void {
    this.processes += 1;
    if (this.processes > 1) return;
    this.processor.pin();
    // Set SA_NOCLDSTOP, because otherwise every stop of a traced thread would run libuv's SIGCHLD handler.
    const { linux } = this;
    linux.call(SYS.sigaction, SIGCHLD, 0, linux.base + AT.small, 8, 0, 0);
    linux.bytes[AT.small + 8]! |= 1;
    linux.call(SYS.sigaction, SIGCHLD, linux.base + AT.small, 0, 8, 0, 0);
  }

  removeProcess(): void {
    this.processes -= 1;
    if (this.processes === 0) this.processor.unpin();
  }
}
