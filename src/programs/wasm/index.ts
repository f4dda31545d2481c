import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { FILES } from '../../core/sim/disk/file-record.ts';
import { randomStream } from '../../core/sim/random/random.ts';
import type { Launch } from '../external/child.ts';
import { ExternalNode } from '../external/external-node.ts';
import { programs } from '../external/index.ts';
import type { Durability } from '../os/fs/durability.ts';
import { baseImage, WORKING_DIRECTORY } from '../os/fs/image.ts';
import { EPOCH_US, GuestMachine, processIdOf } from '../os/machine.ts';
import { LogCapture } from '../shared/log-capture.ts';
import type { InstancePool } from './instance.ts';
import { WasmProcess } from './wasm-process.ts';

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
  class WasmNode extends ExternalNode {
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
        machine: GuestMachine.of(this.host, EPOCH_US.compiled),
        log: new LogCapture(),
      };
      const { fileSystem = 'ext4' } = this.options as { readonly fileSystem?: Durability };
      environment.machine.mount({ durability: fileSystem, image: baseImage }, environment.random);
      this.#process = new WasmProcess(name, pool, environment, this.now());
      return this.#process;
    };

    private get processRandom(): () => number {
      this.#random ??= randomStream(`${this.random()} ${this.random()}`, 'process');
      return this.#random;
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
  }

  const base = programs(launchNative);
  return { ...base, node: WasmNode, blocksInSyncs: true, disk: [...(base.disk ?? []), FILES] };
}
