// An ended run whose future a test scripts, so that each rule of an experiment can be tested at its exact boundary.
import { PropertyChecker, type SeedFact } from '../../../src/runner/checks/violations.js';
import { Continuation, type ContinuationWatch, type EndedRun } from '../../../src/runner/experiments/continuation.js';
import { runExperiments } from '../../../src/runner/experiments/experiments.js';
import type { Tolerance } from '../../../src/runner/liveness/lasting-faults.js';
import { Excuses } from '../../../src/runner/liveness/may-stop.js';
import type { ProgramEnd } from '../../../src/runner/run-result.js';
import { type Interruptible, withoutPause } from '../../../src/runner/turns.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import type { NodeId } from '../../../src/sim/message.js';
import type { World } from '../../../src/sim/world.js';
import { HistoryRecorder } from '../../../src/workloads/history-recorder.js';
import { scenarioOf } from '../scenario-of.js';

export const SECOND = 1_000_000;
const NAMES = ['n1', 'n2', 'n3', 'c1', 'c2'];
export const idOf = (name: string) => NAMES.indexOf(name) as NodeId;

/** The settle phase lasts from 6 s to 10 s. The deadline is 2 s, so retries take 20 s, and a long wait 150 s. */
const base = scenarioOf('nodes: 3\nclients: { count: 2 }\nrun: { for: 6s, settle: 4s }');

export const eventually = (property: string, fields = {}) => ({
  property,
  withinUs: 2 * SECOND,
  position: null,
  ...fields,
});
export const LISTED = { position: { line: 1 } };
export const FOREVER = { withinUs: Infinity };
export const mayStop = (lists: object) => ({
  mayStop: { classes: [], operations: [], keys: [], clients: [], servers: [], ...lists },
});

export interface Request {
  readonly client: string;
  readonly f: string;
  readonly key: string;
  readonly server?: NodeId | undefined;
  readonly method: string;
  readonly seconds: number;
}

/** All times are in seconds. */
export interface Script extends Partial<Record<'expect' | 'clients' | 'protocol' | 'run' | 'network', object>> {
  /** The operations of the run, such as `9 c1 write x ok, 9.5 c2 read y pending`. */
  readonly history?: string;
  /** The result of a retry, or null if the client never gets to it. The default is `ok`. */
  readonly answer?: (request: Request) => string | null;
  readonly choosesOwnOperations?: boolean;
  readonly tolerance?: Tolerance;
  /** The runs without faults, or null if this run has no faults either. */
  readonly controls?: readonly Script[] | null;
  readonly down?: readonly string[];
  /** The servers that have ignored a request, and the time from which each server responds. */
  readonly silent?: readonly string[];
  readonly respondsAt?: Readonly<Record<string, number>>;
  readonly finishesAt?: Readonly<Record<string, number>>;
  readonly hasTimersUntil?: number;
  readonly conditionHoldsAt?: number;
  readonly neverHolds?: string;
  readonly finalChecksHoldAt?: number;
  readonly throwsAt?: number;
  readonly violated?: readonly string[];
  /** Called at the start, and whenever time has passed. */
  readonly onTime?: (run: ScriptedRun) => unknown;
}

export class ScriptedRun {
  nowUs = 0;
  readonly facts: SeedFact[] = [];
  readonly requests: Request[] = [];
  /** For each repetition of the final checks, the properties that it left out. */
  readonly rechecks: (readonly string[])[] = [];
  readonly metAfterUs: number[] = [];
  readonly controlSeeds: number[] = [];
  readonly simulation = {
    servers: ['n1', 'n2', 'n3'].map(idOf),
    members: ['n1', 'n2', 'n3'].map(idOf),
    clients: ['c1', 'c2'].map(idOf),
    originUs: 0,
    deployments: { waiting: [] as string[] },
    serviceManager: { lastFailures: new Map<string, object>(), describeStuck: (): string[] => [] },
    programs: { clientProcesses: new Map<number, string>() },
    now: () => this.nowUs,
    nameOf: (node: NodeId) => NAMES[node]!,
    statusOf: () => null,
    isUp: (node: NodeId) => !this.script.down?.includes(NAMES[node]!),
    advanceTo: (timeUs: number) => this.advanceTo(timeUs),
    call: (client: NodeId, method: string, command?: Partial<Request>) => this.call(client, method, command),
    programsOf: (node: NodeId) => [{ waits: () => [], progress: () => this.progressOf(node) }],
  };
  private readonly world = this.simulation as unknown as World;
  readonly history = new HistoryRecorder(this.world);
  readonly judge = new PropertyChecker([], { world: this.world } as never);
  readonly contacts;
  readonly scenario: Scenario;
  private readonly script: Script;

  constructor(script: Script) {
    this.script = script;
    this.scenario = {
      ...base,
      recoveryUs: 0,
      expect: { ...base.expect, eventually: [eventually('progress')], ...script.expect },
      clients: { ...base.clients, ...script.clients },
      protocol: { ...base.protocol, ...script.protocol },
      network: { ...base.network, ...script.network },
      run: { ...base.run, ...script.run },
    } as unknown as Scenario;
    const servers = new Set(script.choosesOwnOperations ? [] : this.simulation.servers);
    this.contacts = { servers, silent: new Set(script.silent?.map(idOf)), patienceUs: 0 };
    for (const line of script.history?.split(', ') ?? []) {
      const [seconds, ...words] = line.split(' ');
      this.nowUs = Number(seconds) * SECOND;
      this.perform(words.join(' '));
    }
    for (const property of script.violated ?? []) this.judge.report({ kind: 'late', property, message: 'Late.' });
    const report = this.judge.report.bind(this.judge);
    this.judge.report = (fact) => {
      this.facts.push(fact);
      report(fact);
    };
    this.judge.wouldHold = () => this.hasReached(script.finalChecksHoldAt);
    this.advanceTo(10 * SECOND);
  }

  get seconds(): number {
    return this.nowUs / SECOND;
  }

  /** The kinds of the reported facts, and the whole second in which the experiments ended. */
  get outcome(): string {
    return `${this.facts.map(({ kind }) => kind).join(', ') || 'nothing'} at ${Math.floor(this.seconds)}`;
  }

  /** Records an operation that takes no time. An optional last word names the client's thread. */
  perform(operation: string): void {
    const [name, f, key, outcome, thread] = operation.split(' ');
    const event = { process: this.history.length, sequence: 1, f: f!, key: key!, value: null };
    const client = idOf(name!);
    if (thread !== undefined) this.simulation.programs.clientProcesses.set(event.process, thread);
    this.history.onInvoke(client, event);
    if (outcome === 'ok') this.history.onOk(client, event);
    if (outcome === 'fail') this.history.onFail(client, { ...event, refused: false });
    if (outcome === 'info') this.history.onInfo(client, event);
  }

  continuation(watch?: ContinuationWatch): Continuation {
    const tolerance = { value: this.script.tolerance ?? 'tolerated' };
    return Object.defineProperties(new Continuation(this.asEndedRun(), watch), { tolerance });
  }

  experiment(programs: readonly ProgramEnd[] = [], awaitsRepairs = false): this {
    withoutPause(runExperiments(this.continuation(), programs, awaitsRepairs));
    return this;
  }

  asEndedRun(): EndedRun {
    const { scenario, simulation, history, judge, contacts, script } = this;
    const window = (name: string) => ({
      kind: name !== script.neverHolds && this.hasReached(script.conditionHoldsAt) ? 'met' : 'late',
      nodes: ['n1', 'n2'].map(idOf),
      message: 'Late.',
    });
    const liveness = {
      excuses: new Excuses(scenario, this.world),
      openTrialWindows: (names: string[]) => () => names.map(window),
      noteMetAfterRun: (_: string, tookUs: number) => this.metAfterUs.push(tookUs),
    };
    const episodes =
      script.controls === null ? [] : [{ entry: { path: 'faults[0]' }, startUs: SECOND, endUs: 4 * SECOND }];
    const hasFailed = () => this.hasReached(script.throwsAt);
    return {
      observed: {
        scenario,
        seed: 1,
        simulation,
        episodes,
        observers: { history, judge, liveness, remaining: simulation },
      } as never,
      contacts,
      get hasFailed() {
        return hasFailed();
      },
      advance: () => false,
      intervene: (_, action) => {
        action(simulation as never);
        return true;
      },
      checkAgain: (except) => this.rechecks.push(except),
      rerunAs: (_, seed) => this.control(seed),
    };
  }

  private *control(seed: number): Interruptible<EndedRun> {
    yield 'events';
    this.controlSeeds.push(seed);
    const healthy = { history: '9 c1 write x ok', conditionHoldsAt: 0, finishesAt: { n1: 0, n2: 0 } };
    const { choosesOwnOperations, controls } = this.script;
    return new ScriptedRun({ ...healthy, choosesOwnOperations, ...controls?.[seed - 1] }).asEndedRun();
  }

  private hasReached(seconds = Infinity): boolean {
    return this.seconds >= seconds;
  }

  private progressOf(node: NodeId) {
    const { finishesAt, hasTimersUntil = 0 } = this.script;
    return { isFinished: this.hasReached(finishesAt?.[NAMES[node]!]), hasTimers: !this.hasReached(hasTimersUntil) };
  }

  private advanceTo(timeUs: number): void {
    if (timeUs < this.nowUs || timeUs > 1000 * SECOND) throw new Error(`the experiments went to the time ${timeUs}`);
    this.nowUs = timeUs;
    this.script.onTime?.(this);
  }

  private call(client: NodeId, method: string, { f = 'read', key = 'x', server }: Partial<Request> = {}): void {
    const { answer = () => 'ok', respondsAt } = this.script;
    const request = { client: NAMES[client]!, f, key, server, method, seconds: this.seconds };
    this.requests.push(request);
    if (server !== undefined && this.hasReached(respondsAt?.[NAMES[server]!] ?? 0)) this.contacts.silent.delete(server);
    const outcome = answer(request);
    if (outcome !== null) this.perform(`${request.client} ${f} ${key} ${outcome}`);
  }
}

export const experimented = (script: Script) => new ScriptedRun(script).experiment();
