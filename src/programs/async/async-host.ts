import { causeOfException } from '../../core/base/text/causes.ts';
import type { Fields } from '../../core/options/fields.ts';
import type { KeyWrite } from '../../core/sim/disk/key-write.ts';
import type { Observation } from '../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../core/sim/message.ts';
import type { Host } from '../../core/sim/node.ts';
import type { Distribution } from '../../core/sim/random/distribution.ts';
import type { Status } from '../../core/sim/world.ts';
import { copyToKernel } from '../os/data.ts';
import type { Sync } from '../os/fs/storage.ts';
import { EPOCH_US, GuestMachine } from '../os/machine.ts';
import { EarlyStart } from '../shared/early-start.ts';
import { NotSimulatedError } from '../shared/errors.ts';
import { MachineNode } from '../shared/machine-node.ts';
import { withNodeName } from '../shared/node-name.ts';
import { ObservationReporter } from '../shared/observations/reporter.ts';
import { PROCESS_OPTION, type ProcessOptions } from '../shared/process-options.ts';
import { NodeFiles, projectImage } from './node-files.ts';
import type { Envelope, GuestProcess, Port, ProcessEvent, Project } from './port.ts';

const ETHERNET_SEGMENT_BYTES = 1460;

export interface HostSettings {
  readonly optionFields: Fields;
  readonly env: Readonly<Record<string, string>>;
  readonly project: Project | null;
}

/** The engine node that hosts an async program. Each handler runs the program until the program has to wait. */
export abstract class AsyncHost extends MachineNode<Readonly<Record<string, unknown>>> {
  /** Writes are stored in a log, because the log's `durableLength` shows which writes have been synced. */
  private readonly store = this.disk.log<KeyWrite>('store');
  #hasFailed = false;
  #guest: GuestProcess | null = null;
  #files: NodeFiles | null = null;
  /** The messages and observations of the process are delayed until this sync is complete. */
  #blockingSync: Sync | null = null;
  /** A program cannot really block, so its clocks jump to the end of a blocking sync, and wait there. */
  #blockedUntilUs = 0;
  readonly #earlyStart = new EarlyStart(this.host.programPhase?.() ?? null);

  #machine: GuestMachine | null = null;
  readonly #beside: GuestMachine | undefined;

  /** @param beside the machine of a server, if the program is its driver and shares its network stack */
  constructor(host: Host, beside?: GuestMachine) {
    super(host);
    this.#beside = beside;
  }

  protected get machine(): GuestMachine {
    this.#machine ??= GuestMachine.of(this.host, this.processOptions.epochUs ?? EPOCH_US.scripts);
    return this.#machine;
  }

  private get processOptions(): ProcessOptions {
    return this.options[PROCESS_OPTION] ?? {};
  }

  protected abstract launch(port: Port): GuestProcess;
  protected abstract settings(): HostSettings;

  override onStart(): void {
    this.#guest = this.launch(this.createPort());
    this.host.runsProgram?.(this.#guest.program);
    this.dispatch(['start']);
  }

  protected onOtherMessage(from: NodeId, message: Message): void {
    this.dispatch(['message', from, message as Envelope]);
  }

  onTimerTimeout(id?: unknown): void {
    this.dispatch(['timer', id as number]);
  }

  onCallTimeout(id?: unknown): void {
    this.onTimerTimeout(id);
  }

  override onDurable(): void {
    this.dispatch(['durable']);
  }

  override onShutdownSignal(): void {
    this.dispatch(['shutdown']);
  }

  override onStop(): void {
    const exitCode = this.#hasFailed ? 0 : this.#guest?.program.progress().exitCode;
    if (exitCode) this.host.losesExitCode?.(exitCode);
    this.#guest?.stop();
    // Neither a write to `node.disk` nor the work of a driver's server can be undone with the program's own changes.
    if (this.#beside == null && this.store.durableLength === this.store.length) this.#files?.storage.undoRunAhead();
  }

  override status(): Status {
    return copyToKernel(this.#guest?.status() ?? {}) as Status;
  }

  private dispatch(event: ProcessEvent): void {
    this.#files?.storage.beginEvent();
    this.#earlyStart.before(event[0], event[1]);
    const failure = this.#guest!.run(event);
    if (failure === null) return;
    this.#hasFailed = true;
    if (failure.kind === 'unsupported') throw new NotSimulatedError(failure.text);
    if (this.host.restartsAfterDiskError?.({ message: failure.text, cause: causeOfException(failure.text) })) return;
    throw Object.assign(new Error(failure.text), { stack: failure.text });
  }

  private openFiles(): NodeFiles {
    const image = () => projectImage(this.settings().project);
    const durability = this.processOptions.fileSystem ?? 'posix';
    const storage = this.machine.mount({ durability, image }, () => this.host.random());
    return new NodeFiles(storage, this.machine.epochUs);
  }

  private createPort(): Port {
    const { host, store } = this;
    const { env, project } = this.settings();
    const { env: scenarioEnv, transactions } = this.processOptions;
    const variables = Object.entries({ ...env, ...scenarioEnv });
    const isBlocked = () => this.#blockingSync?.isDone === false;
    const leadUs = () => (this.#blockedUntilUs === 0 ? 0 : Math.max(0, this.#blockedUntilUs - host.now()));
    const observe = (observation: Observation) =>
      isBlocked() ? host.observeWhenDurable!(observation) : host.observe(observation);
    const reporter = new ObservationReporter(host, observe);
    // Messages do not wait for the disk. A real process can also send before its write is durable, and a missing
    // `await` must be detectable.
    const send = (to: number, message: Envelope) =>
      isBlocked() ? host.send(to as NodeId, message) : host.sendUnforced(to as NodeId, message);
    const port: Port = {
      id: this.id,
      incarnation: host.incarnation ?? 1,
      names: this.nodes.map((node) => host.nodeName!(node)),
      ...this.programOptions(),
      stored: store.slice(1, store.length),
      hasLostDisk: this.#beside != null && (host.incarnation ?? 1) > 1,
      env: Object.fromEntries(variables.map(([name, value]) => [name, withNodeName(value, host.nodeName!(this.id))])),
      acceptsSerialTransactions: transactions === 'serial',
      project,
      net: (this.#beside ?? this.machine).net.attach({
        timerName: 'Retransmit',
        segmentBytes: ETHERNET_SEGMENT_BYTES,
        sendBufferBytes: 0,
        hasDirectLoopback: false,
        random: () => host.random(),
        send: (to, segment) => send(to, segment as Message as Envelope),
        blockingSync: () => (isBlocked() ? this.#blockingSync : null),
        enter: (input) => this.dispatch(['network', input]),
      }),
      epochMs: this.machine.epochUs / 1000,
      files: () => {
        this.#files ??= this.openFiles();
        return this.#files;
      },
      blockUntil: (sync) => {
        this.#blockingSync = sync;
        this.#blockedUntilUs = Math.max(this.#blockedUntilUs, sync.endsAtUs ?? 0);
      },
      nodesOf: (role) => host.nodesOf(role),
      now: () => host.now() + leadUs() - this.#earlyStart.behindUs,
      wallClock: () => host.wallClock() + leadUs() - this.#earlyStart.behindUs,
      random: () => host.random(),
      send: (to, message) => send(to, copyToKernel(message) as Envelope),
      call: (to, type, $call, body) =>
        send(to, body === undefined ? { type, $call } : { type, $call, body: copyToKernel(body) }),
      respond: (to, type, $replyTo, body) =>
        send(to, body === undefined ? { type, $replyTo } : { type, $replyTo, body: copyToKernel(body) }),
      setTimer: (name, id, delayUs) => host.setTimer(name, this.#earlyStart.delayOf(id, delayUs) + leadUs(), id),
      cancelTimer: (name, id) => host.cancelTimer(name, id),
      write(write) {
        store.append(copyToKernel(write) as KeyWrite);
        return store.length;
      },
      durableWrites: () => store.durableLength,
      becomes: (role, epoch) => host.becomes(role, epoch ?? 0, epoch === undefined),
      report: (line) => reporter.report(JSON.parse(line)),
      observe: (observation) => observe(copyToKernel(observation) as Observation),
      computed: (jobs, iterations) => host.computed?.(jobs, iterations),
      warn: (message) => host.warn?.(message),
      serves: () => host.serves?.(),
      finishesMain: () => host.finishesMain?.(),
      exit: () => host.exit?.(),
      quit() {
        host.finishesProgram?.();
        host.quit?.();
        // Disable the port. `process.exit` unwinds the stack with an exception, so the program's `catch` and `finally`
        // blocks still run, and they must have no effects.
        const ignore = () => {};
        Object.assign(port, {
          send: ignore,
          call: ignore,
          respond: ignore,
          write: () => 0,
          becomes: ignore,
          report: () => null,
          observe: ignore,
          files: () => {
            throw new Error('the process has exited');
          },
        });
      },
    };
    return port;
  }

  /** Converts durations to milliseconds, the unit of JavaScript's timers. */
  private programOptions(): Pick<Port, 'options' | 'draws'> {
    const fields = this.settings().optionFields;
    const options: Record<string, unknown> = {};
    const draws: Record<string, () => number> = {};
    for (const [name, value] of Object.entries(this.options)) {
      // Hide the workload's model, which the engine adds to the options.
      if (name === 'model' && (typeof value === 'object' || value === undefined)) continue;
      if (name === PROCESS_OPTION) continue;
      const kind = value === null ? undefined : fields[name]?.kind;
      if (kind === 'durations') draws[name] = () => this.draw(value as Distribution) / 1000;
      else options[name] = kind === 'duration' ? (value as number) / 1000 : value;
    }
    return { options: copyToKernel(options), draws };
  }
}
