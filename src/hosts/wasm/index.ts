import { FILES, type FileRecord, Storage } from '../../os/fs/storage.js';
import { WORKING_DIRECTORY } from '../../os/fs/tree.js';
import { EPOCH_US, Machine, processIdOf } from '../../os/machine.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { DiskDamage } from '../../sim/disk/disk-health.js';
import { randomStream } from '../../sim/random/random.js';
import type { Launch } from '../programs/child.js';
import { programs } from '../programs/index.js';
import { ProgramNode } from '../programs/program-node.js';
import { LogCapture } from '../shared/log-capture.js';
import type { InstancePool } from './instance.js';
import { WasmProcess } from './wasm-process.js';

/** Returns the instances of the module that a command names, or null if it names a native program. */
export type FindModule = (file: string) => InstancePool | null;

/** Ordinary programs ignore `SPLITBRAIN`, and the client library reads it. */
const VARIABLES = [`PWD=/${WORKING_DIRECTORY}`, `HOME=/${WORKING_DIRECTORY}`, 'SPLITBRAIN=virtual'];

/**
 * Defines the protocol whose nodes are Go programs compiled to WebAssembly.
 *
 * @param launchNative starts the nodes to which the scenario gives a native program instead
 */
export function wasmPrograms(find: FindModule, launchNative: Launch): ProtocolDefinition {
  class WasmNode extends ProgramNode {
    // Reports serialize a node's fields, and these are not plain data.
    #process: WasmProcess | null = null;
    #random: (() => number) | null = null;

    protected readonly launch: Launch = (name, command, time) => {
      const pool = find(command[0]!);
      if (pool === null) return launchNative(name, command, time);
      const environment = {
        args: command,
        variables: VARIABLES,
        processId: processIdOf(this.host),
        random: this.processRandom,
        host: this.host,
        machine: Machine.of(this.host, EPOCH_US.compiled),
        log: new LogCapture(),
      };
      void this.storage;
      this.#process = new WasmProcess(name, pool, environment, this.now());
      return this.#process;
    };

    private get processRandom(): () => number {
      this.#random ??= randomStream(`${this.random()} ${this.random()}`, 'process');
      return this.#random;
    }

    private get storage(): Storage {
      const cache = Machine.of(this.host, EPOCH_US.compiled);
      // Do not change the durability model, because stored seeds would then produce different runs.
      cache.storage ??= new Storage(this.disk.log<FileRecord>(FILES), this.processRandom, { durability: 'ext4' });
      return cache.storage;
    }

    /**
     * A sync starts only after the earlier output has been handled. Otherwise the disk would hold back a message that
     * the program sent before its sync, and hide that bug.
     */
    protected override writeLine(line: object): void {
      super.writeLine(line);
      const process = this.#process;
      for (process?.startSync(); process?.isSynced; process.startSync()) super.writeLine({});
    }

    override onDurable(): void {
      super.onDurable?.();
      if (this.#process?.isSynced) this.writeLine({});
    }

    /** Files have no checksums of their own, so the program starts and must detect the corruption itself. */
    override onCorruption({ index }: DiskDamage): void {
      if (!this.storage.corrupt(index ?? Number.MAX_SAFE_INTEGER))
        this.host.warn?.('a disk fault corrupted nothing, because the WebAssembly node had no data in files');
    }
  }

  const base = programs(launchNative);
  return { ...base, node: WasmNode, blocksInSyncs: true, disk: [...(base.disk ?? []), FILES] };
}
