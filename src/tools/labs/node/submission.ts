import { dirname, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { customProtocolPath } from '../../../core/scenario/load.ts';
import type { Host } from '../../../core/sim/node.ts';
import { entryModule } from '../../../io/package-root.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { parseChanges } from '../../../operations/load/changes.ts';
import { type CompiledSubmission, compileSubmission, isolated } from '../../../operations/load/isolation/isolation.ts';
import { watchModuleState } from '../../../operations/load/isolation/module-state.ts';
import { readSources } from '../../../operations/load/load.ts';
import { selectScenarios } from '../../../operations/load/select.ts';
import { SharedObjects, SubmissionGlobals } from './shared-objects.ts';

/** One variant of a lab's scenario, loaded with a submission. */
export interface Trial {
  /** The scenario that determines the grade. Its nodes share no memory. */
  readonly graded: Subject;
  /** The scenario as `run` and `replay` load it. Use it only inside `Submission.asOrdinary`. */
  readonly ordinary: Subject;
  /** Names the top-level variables and static fields that ordinary runs have changed. */
  readonly changedVariables: () => readonly string[];
}

/** The code of a submission, in the grader process. */
export class Submission {
  readonly sharedObjects: SharedObjects;
  private readonly library: Readonly<Record<string, unknown>>;
  private readonly watchTimers: (host: Host) => void;
  private readonly globals = new SubmissionGlobals();
  private readonly compiled = new Map<string, CompiledSubmission>();
  private readonly watchers = new Map<string, () => readonly string[]>();

  static async open(watchTimers: (host: Host) => void): Promise<Submission> {
    return new Submission(await import(entryModule('index.js').href), watchTimers);
  }

  private constructor(library: Readonly<Record<string, unknown>>, watchTimers: (host: Host) => void) {
    this.watchTimers = watchTimers;
    this.library = library;
    this.sharedObjects = new SharedObjects(library);
  }

  /**
   * @param labFiles the files that belong to the lab and not to the submission
   * @throws UsageError if the scenario or the code cannot be loaded
   */
  async load(file: string, labFiles: readonly string[]): Promise<readonly Trial[]> {
    const { source } = readSources([file])[0]!;
    if (source instanceof UsageError) throw source;
    const path = customProtocolPath(source);
    const protocol = path === null ? null : resolve(dirname(file), path);
    // Bundle the submission before Node imports it, because Node does not report the position of a syntax error in an
    // imported file.
    if (protocol !== null && !this.compiled.has(protocol)) {
      const trusted = new Set(labFiles.map((each) => resolve(each)));
      this.compiled.set(protocol, await compileSubmission(protocol, trusted, this.library));
    }
    const { subjects } = await this.asOrdinary(() => selectScenarios(file, parseChanges({})));
    return await Promise.all(subjects.map((subject) => this.trialOf(subject, protocol)));
  }

  private async trialOf(loaded: Subject, file: string | null): Promise<Trial> {
    const scenario = { ...loaded.scenario, expect: { ...loaded.scenario.expect, areFixed: true } };
    const ordinary = { ...loaded, scenario };
    // External and async programs already have their own memory.
    if (file === null || scenario.protocol.asyncPrograms !== undefined)
      return { graded: ordinary, ordinary, changedVariables: () => [] };
    if (!this.watchers.has(file)) this.watchers.set(file, watchModuleState(scenario));
    const protocol = await isolated(scenario.protocol, this.compiled.get(file)!, (host) => {
      this.sharedObjects.watchHost(host);
      this.watchTimers(host);
    });
    const graded: Subject = Object.create(ordinary, { scenario: { value: { ...scenario, protocol } } });
    return { graded, ordinary, changedVariables: () => [...this.watchers.get(file)!(), ...this.globals.names] };
  }

  /** Describes a use of a forbidden module since the previous call, or returns null if there was none. */
  takeRefusal(): string | null {
    return [...this.compiled.values()].map((each) => each.takeRefusal()).find((text) => text !== null) ?? null;
  }

  /** Runs `work` while the submission uses the process's real globals instead of isolated ones. */
  asOrdinary<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.globals.visibleIn(work);
  }
}
