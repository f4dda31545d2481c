/** The directories /proc/PID and /proc/PID/task/TID. */

import { PAGE_BYTES } from '../../os/fs/image.ts';
import * as C from '../abi/constants.ts';
import { Socket } from '../descriptions/socket.ts';
import type { Caller, Process, Thread } from '../kernel/tasks.ts';
import { INIT_ID, USER_ID } from '../limits.ts';
import { directoryNode, linkNode, textNode } from './generated.ts';
import { DISK_MOUNT, MOUNTS } from './mounts.ts';
import type { VirtualNode } from './nodes.ts';
import { FileDescription } from './open-files.ts';

/** The real use of memory is not repeatable, so every process reports the same. */
export const RESIDENT_PAGES = 8192;
/** vsize, rss, and the 28 fields from rsslim to exit_code. */
const END_OF_STAT = `${RESIDENT_PAGES * PAGE_BYTES} ${RESIDENT_PAGES}${' 0'.repeat(28)}\n`;

function stateOf({ process, wait }: Thread): string {
  if (process.status !== null) return 'Z (zombie)';
  return process.isStopped ? 'T (stopped)' : wait === null ? 'R (running)' : 'S (sleeping)';
}

function limitLine({ limits }: Process, title: string, resource: number, unit: string): string {
  const [soft, hard] = (limits.get(resource) ?? [-1, -1]).map((limit) => (limit < 0 ? 'unlimited' : `${limit}`));
  return `${title.padEnd(26)}${soft!.padEnd(21)}${hard!.padEnd(21)}${unit}\n`;
}

const terminated = (texts: readonly string[]) => texts.map((text) => `${text}\0`).join('');

const TEXTS: Readonly<Record<string, (thread: Thread) => string>> = {
  cmdline: ({ process }) => (process.status === null ? terminated(process.args) : ''),
  comm: ({ name }) => `${name}\n`,
  environ: ({ process }) => terminated(process.variables),
  io: () =>
    ['rchar', 'wchar', 'syscr', 'syscw', 'read_bytes', 'write_bytes', 'cancelled_write_bytes']
      .map((name) => `${name}: 0\n`)
      .join(''),
  limits: ({ process }) =>
    `${'Limit'.padEnd(26)}${'Soft Limit'.padEnd(21)}${'Hard Limit'.padEnd(21)}Units\n` +
    limitLine(process, 'Max stack size', C.RLIMIT_STACK, 'bytes') +
    limitLine(process, 'Max open files', C.RLIMIT_NOFILE, 'files'),
  maps: ({ real, process, kernel }) =>
    process.status !== null
      ? ''
      : real
          .memoryMap()
          .replace(/ \w+:\w+ \d+ +(.*)/g, (_, path: string) => ` 00:00 0 ${kernel.parts.software.visiblePath(path)}`),
  mountinfo: () =>
    MOUNTS.map(
      ({ source, path, type, device }) =>
        `${device} ${DISK_MOUNT.device} 0:${device} / ${path} rw - ${type} ${source} rw\n`,
    ).join(''),
  mounts: () => MOUNTS.map(({ source, path, type }) => `${source} ${path} ${type} rw 0 0\n`).join(''),
  oom_score_adj: () => '0\n',
  smaps: () => '',
  stat: (thread) => {
    const { parent, group, session, threads, startedNs, cpuNs } = thread.process;
    const ticks = (ns: number) => Math.floor(ns / 1e7);
    const { nice } = thread.scheduling;
    // The comments have the names from proc(5).
    return (
      `${thread.id} (${thread.name}) ${stateOf(thread)[0]} ` + // pid, comm, state
      `${parent?.id ?? INIT_ID} ${group} ${session} 0 -1 ` + // ppid, pgrp, session, tty_nr, tpgid
      '0 0 0 0 0 ' + // flags, minflt, cminflt, majflt, cmajflt
      `${ticks(cpuNs)} 0 0 0 ` + // utime, stime, cutime, cstime
      `${C.NZERO + nice} ${nice} ${threads.length} 0 ` + // priority, nice, num_threads, itrealvalue
      `${ticks(startedNs)} ${END_OF_STAT}` // starttime
    );
  },
  statm: () => `${RESIDENT_PAGES} ${RESIDENT_PAGES} 0 0 0 0 0\n`,
  status: (thread) => {
    const { id, parent, threads, umask } = thread.process;
    const [owner, size] = [Array(4).fill(USER_ID).join('\t'), `${4 * RESIDENT_PAGES} kB`];
    const fields = {
      ...{
        Name: thread.name,
        Umask: umask.toString(8).padStart(4, '0'),
        State: stateOf(thread),
        Tgid: id,
        Pid: thread.id,
      },
      ...{
        PPid: parent?.id ?? 1,
        TracerPid: 0,
        Uid: owner,
        Gid: owner,
        VmPeak: size,
        VmSize: size,
        VmHWM: size,
        VmRSS: size,
      },
      ...{ Threads: threads.length, CapEff: '0'.repeat(16), voluntary_ctxt_switches: 0, nonvoluntary_ctxt_switches: 0 },
    };
    return Object.entries(fields)
      .map(([name, value]) => `${name}:\t${value}\n`)
      .join('');
  },
};

export function processFile({ kernel }: Caller, path: string): VirtualNode | undefined {
  const [, id, threadId, name = '', fd] = /^\/proc\/(\d+)(?:\/task\/(\d+))?(?:\/(\w+)(?:\/(\d+))?)?$/.exec(path) ?? [];
  const process = kernel.processes.get(Number(id));
  const thread =
    threadId === undefined ? process?.threads[0] : process?.threads.find((each) => `${each.id}` === threadId);
  if (process === undefined || thread === undefined) return undefined;
  if (fd !== undefined) {
    const description = name === 'fd' ? process.descriptors.find(Number(fd)) : undefined;
    if (description === undefined) return undefined;
    const itself: VirtualNode = { type: 'virtual', path, mode: description.mode, open: () => description };
    // Tools find the owner of a socket by this number, which /proc/net also shows.
    const label = description instanceof Socket ? `socket:[${kernel.files.numberOf(description)}]` : description.label;
    return linkNode(path, label, description instanceof FileDescription ? description.node : itself);
  }
  if (name === '') return directoryNode(path, () => [...Object.keys(TEXTS), 'cwd', 'exe', 'fd', 'root', 'task']);
  if (name === 'fd') return directoryNode(path, () => process.descriptors.entries().map(([each]) => `${each}`));
  if (name === 'task') return directoryNode(path, () => process.threads.map((each) => `${each.id}`));
  const target =
    name === 'exe'
      ? process.executable
      : name === 'cwd'
        ? process.directory
        : name === 'root'
          ? kernel.parts.storage.root
          : null;
  if (target !== null) return linkNode(path, target.path, target);
  return Object.hasOwn(TEXTS, name) ? textNode(path, () => TEXTS[name]!(thread)) : undefined;
}
