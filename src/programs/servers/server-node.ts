import type { Message, NodeId } from '../../core/sim/message.ts';
import type { OperatorCommand } from '../../core/sim/process/programs.ts';
import { randomStream } from '../../core/sim/random/random.ts';
import type { Status } from '../../core/sim/world.ts';
import { type DirectoryImage, WORKING_DIRECTORY } from '../os/fs/image.ts';
import { EPOCH_US, GuestMachine } from '../os/machine.ts';
import { ProgramError } from '../shared/errors.ts';
import { MachineNode } from '../shared/machine-node.ts';
import { createDriver, type Driver } from './driver.ts';
import { eventsVariables } from './events/events-file.ts';
import type { ServerProgram } from './guest.ts';
import { installedBytes, rootImage } from './installed-files.ts';
import { type Command, commandFor, expand, type ServerOptions } from './options.ts';
import { type SettingsWriter, withOverrides } from './overrides.ts';
import { type Preparation, prepare } from './preparation.ts';
import type { Resources } from './resources.ts';
import { ServerProcess } from './server-process.ts';

const HOME = `/${WORKING_DIRECTORY}`;

/**
 * A node that runs a server. If it has a driver, that async program runs beside the server, starts and ends with it,
 * and handles the requests of the scenario's clients.
 */
export abstract class ServerNode extends MachineNode<ServerOptions> {
  // Reports serialize a node's fields, and these are not plain data.
  #process: ServerProcess | null = null;
  #driver: Driver | null = null;
  readonly #machine = GuestMachine.of(this.host, EPOCH_US.compiled);

  protected abstract get resources(): Resources;
  protected abstract get settingsWriter(): SettingsWriter;
  /** The key of this node's command, if `run` has one per role. */
  protected abstract get fixedRole(): string;

  protected get machine(): GuestMachine {
    return this.#machine;
  }

  private get ownOptions(): ServerOptions {
    return withOverrides(this.options, this.fixedRole);
  }

  override onStart(): void {
    const { host, resources, ownOptions: options, machine } = this;
    const { run, driver } = options;
    const name = host.nodeName!(this.id);
    const { program, ...command } = this.resolve(commandFor(run, this.fixedRole)!, name, eventsVariables(options));
    const random = randomStream(`${this.random()} ${this.random()}`, 'process');
    const storage = machine.mount({ durability: options.fileSystem, image: () => this.initialFiles(program) }, random);
    this.settingsWriter.write(storage, options, host);
    this.#process = new ServerProcess(program, { ...command, name, host, machine, options, random });
    this.#process.run();
    if (driver === null || this.#process.hasEnded) return;
    this.#driver = createDriver(resources.asyncProgram(driver), host, machine);
    this.#driver.onStart();
  }

  private resolve(
    [path, ...args]: Command,
    name: string,
    further: ServerOptions['env'] = {},
  ): Pick<Preparation, 'program' | 'args' | 'variables'> {
    const { host, resources, ownOptions: options } = this;
    const program = resources.program(path!, options.target);
    if (program === null) throw new ProgramError(`${name} cannot run ${path}, because its role runs only servers.`);
    const variables = Object.entries({
      PWD: HOME,
      HOME,
      ...program.variables,
      HOSTNAME: name,
      ...options.env,
      ...further,
    });
    return {
      program,
      args: [path!, ...args.map((word) => expand(word, host, options.env))],
      variables: variables.map(([key, value]) => `${key}=${expand(value, host, options.env)}`),
    };
  }

  /** Nodes share one preparation, unless `{name}` or `{ip}` makes their commands or files differ. */
  private initialFiles(server: ServerProgram): DirectoryImage {
    const { host, resources, ownOptions: options } = this;
    const command = commandFor(options.prepare, this.fixedRole);
    if (command === undefined) return rootImage(host, options, resources, server);
    const resolved = this.resolve(command, 'prepare');
    const contents = Object.values(options.files);
    const settings = JSON.stringify([
      resolved.variables,
      options.cpus,
      options.fileSystem,
      options.files,
      contents.map((content) => installedBytes(content, host, resources, options.env)),
      host.nodes.map((node) => host.nodeName!(node)),
    ]);
    const sources = contents.flatMap((each) => (typeof each === 'string' ? [] : each.from));
    const image = () => rootImage(host, options, resources, resolved.program);
    const prepared = resources.prepared(
      { command: resolved.args, target: options.target, sources, settings },
      (onStep) => prepare({ ...resolved, options, image }, onStep),
    );
    for (const path of prepared.loaded) host.loadsCode?.(path);
    return prepared.image;
  }

  private get driver(): Driver | null {
    return this.#process!.hasEnded ? null : this.#driver;
  }

  protected onOtherMessage(from: NodeId, message: Message): void {
    this.driver?.onAnyMessage(from, message);
  }

  onWakeTimeout(): void {
    this.#process!.onWakeTimeout();
  }

  onSocketTimeout(id?: unknown): void {
    this.onRetransmitTimeout(id);
  }

  onTimerTimeout(id?: unknown): void {
    this.driver?.onTimerTimeout(id);
  }

  onCallTimeout(id?: unknown): void {
    this.onTimerTimeout(id);
  }

  override onDurable(): void {
    this.#process?.run();
  }

  override onShutdownSignal(): void {
    this.#process!.terminate();
  }

  queueKill(name: string): boolean {
    return this.#process?.queueKill(name) ?? false;
  }

  queueCommand(command: OperatorCommand): boolean {
    const words = [command].flat().map((word) => expand(word, this.host, this.ownOptions.env));
    return this.#process?.queueCommand(typeof command === 'string' ? words[0]! : words) ?? false;
  }

  watchesWallClock(): boolean {
    return this.#process?.watchesWallClock() ?? false;
  }

  onSignalTimeout(): void {
    this.#process!.run();
  }

  override onPause(): void {
    super.onPause();
    this.#process?.onPause();
  }

  override onResume(): void {
    this.#process?.onResume();
    super.onResume();
  }

  override onStop(): void {
    this.#process?.release();
    this.#driver?.onStop();
  }

  override status(): Status {
    return { ...this.#process?.heldRole, ...this.#driver?.status() };
  }
}
