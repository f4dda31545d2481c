/** Runs `protocol.prepare` on a machine of its own, and keeps the files that it leaves for every seed. */

import { virtualSeconds } from '../../core/base/text/quantities.ts';
import { NodeDisk } from '../../core/sim/disk/node-disk.ts';
import type { Microseconds, NodeId } from '../../core/sim/message.ts';
import type { Host } from '../../core/sim/node.ts';
import { randomStream } from '../../core/sim/random/random.ts';
import type { DirectoryImage } from '../os/fs/image.ts';
import { imageOf } from '../os/fs/inodes.ts';
import { EPOCH_US, GuestMachine } from '../os/machine.ts';
import { NotSimulatedError, ProgramError } from '../shared/errors.ts';
import { DISCARDED, SDK_VARIABLE } from './events/events-file.ts';
import type { ServerProgram } from './guest.ts';
import type { ServerOptions } from './options.ts';
import { ServerProcess } from './server-process.ts';

/** Preparation starts this long before the run and must end in time, so that no file has a date in the future. */
const PREPARATION_US = 600_000_000;

export interface Preparation {
  readonly program: ServerProgram;
  readonly args: readonly string[];
  readonly variables: readonly string[];
  readonly options: ServerOptions;
  /** The files before the command runs. */
  readonly image: () => DirectoryImage;
}

export interface Prepared {
  readonly image: DirectoryImage;
  /** The real executables and libraries that the command has run. */
  readonly loaded: readonly string[];
}

/**
 * The result depends on no seed, and the command can reach no node.
 *
 * @throws ProgramError if the command fails, or NotSimulatedError if the simulator may be the cause
 */
export function prepare({ program, image, options, ...command }: Preparation, onStep: () => void): Prepared {
  const name = 'prepare';
  const disk = new NodeDisk(true);
  const clock = { nowUs: 0, wakesAtUs: null as Microseconds | null };
  /** When each timer of the network stack expires, by its ID. */
  const socketTimers = new Map<number, Microseconds>();
  const loaded = new Set<string>();
  const ignore = () => {};
  const host = {
    ...{
      id: 0 as NodeId,
      nodes: [0 as NodeId],
      incarnation: 0,
      nodeName: () => name,
      now: () => clock.nowUs,
      wallClock: () => clock.nowUs,
    },
    ...{ sendUnforced: ignore, becomes: ignore, mark: ignore, observe: ignore, quit: ignore },
    setTimer(timer, delayUs, id) {
      if (timer === 'Wake') clock.wakesAtUs = clock.nowUs + delayUs;
      else socketTimers.set(id as number, clock.nowUs + delayUs);
    },
    cancelTimer(timer, id) {
      if (timer === 'Wake') clock.wakesAtUs = null;
      else socketTimers.delete(id as number);
    },
    fileStore: (create) => disk.mount(create, { now: () => clock.nowUs, isEnding: () => false }),
    loadsCode: (path) => void loaded.add(path),
    operatingSystem: (create) => create(),
  } satisfies Partial<Host> as unknown as Host;
  const machine = GuestMachine.of(host, EPOCH_US.compiled - PREPARATION_US);
  const random = randomStream(name, 'process');
  machine.mount({ durability: options.fileSystem, image }, random);
  const process = new ServerProcess(program, {
    ...command,
    name,
    host,
    machine,
    random,
    options: {
      ...options,
      env: { ...options.env, [SDK_VARIABLE]: DISCARDED },
      stalls: false,
      exitCodes: [],
      events: false,
      restart: 'no',
    },
  });
  try {
    for (process.run(); !process.hasEnded;) {
      let [socketTimer, nextUs] = [null as number | null, clock.wakesAtUs ?? Number.POSITIVE_INFINITY];
      for (const [id, atUs] of socketTimers) if (atUs < nextUs) [socketTimer, nextUs] = [id, atUs];
      if (nextUs > PREPARATION_US)
        throw new ProgramError(
          `'prepare' did not end within ${virtualSeconds(PREPARATION_US)}. It must stop any server that it starts.`,
        );
      clock.nowUs = nextUs;
      onStep();
      if (socketTimer === null) {
        clock.wakesAtUs = null;
        process.onWakeTimeout();
      } else {
        socketTimers.delete(socketTimer);
        machine.net.onTimeout(socketTimer);
      }
    }
    return { image: imageOf(machine.storage.root) as DirectoryImage, loaded: [...loaded] };
  } catch (error) {
    const gap = error instanceof ProgramError ? process.describeGaps() : null;
    throw gap === null ? error : new NotSimulatedError(gap);
  } finally {
    process.release();
  }
}
