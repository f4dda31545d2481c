import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';
import type { Document } from '../../../core/scenario/text/document.ts';
import { commandVerdict } from '../../../core/verdicts/verdicts.ts';
import { forwardSlashes } from '../../../io/files.ts';
import { makeDirectory, writeNewFile } from '../../../io/sink.ts';
import { readText } from '../../../io/text-file.ts';
import { OutputError } from '../../../io/write-all.ts';
import type { Subject } from '../../jobs/subject.ts';
import { originalPathOf } from '../formats/regression-file.ts';
import { withMigratedRegression } from '../formats/stored-scenario.ts';
import { storedNamesOf } from '../migrations/names.ts';
import { type Original, originalText } from './original.ts';
import { type Rerun, rerun } from './rerun.ts';
import type { RerunPlan } from './rerun-plan.ts';
import { checksAll, hasSameSettings, isSameSystem, signatureOf } from './signature.ts';

/** A failing scenario that may be added to a corpus. */
export interface Candidate {
  /** The name of the scenario in which the failure was found. */
  readonly name: string;
  /** Another name under which the corpus may already hold the failure. */
  readonly alias?: string | undefined;
  /** The fields of that scenario, without any that a hunt generated. */
  readonly document: Document;
  readonly property: string;
  readonly cause?: string | undefined;
  /** Further properties for which the saved scenario must stand. */
  readonly alsoViolates?: readonly string[] | undefined;
  /** The scenario as YAML, with paths that are relative to the corpus directory. */
  readonly text: string;
}

/**
 * A directory of shrunk scenarios that have failed in the past. `run` and `merge` use such a directory for `--keep`,
 * and `hunt` uses one for `--corpus`.
 */
export class Corpus {
  readonly directory: string;
  /** False for the output directory, which holds the findings of a hunt without `--corpus`. */
  readonly isRequested: boolean;
  /** The results of the files that have run, by path. */
  private readonly results = new Map<string, readonly ScenarioResult[]>();

  /** @throws UsageError if the path is a file */
  constructor(directory: string, flag: '--keep' | '--corpus' | null) {
    this.directory = directory;
    this.isRequested = flag !== null;
    if (flag !== null && existsSync(directory) && !statSync(directory).isDirectory()) {
      throw new UsageError(
        `${flag} takes a directory, and ${directory} is a file.`,
        `For example: ${flag} regressions`,
      );
    }
  }

  holds(file: string): boolean {
    return resolve(dirname(file)) === resolve(this.directory);
  }

  /** The output directory gets only the artifacts of executables, because an artifact also identifies their versions. */
  accepts({ scenario, source }: Subject): boolean {
    return this.isRequested || !capabilitiesOf(scenario.protocol).runsExecutables || this.holds(source.file);
  }

  pathOf(name: string): string {
    return forwardSlashes(join(this.directory, name));
  }

  /** Runs every scenario as it was saved, without the caller's `--set`, `--bug` or `--seeds`. */
  run(plan: RerunPlan): Promise<Rerun> {
    return this.rerun(
      this.files().map((name) => this.pathOf(name)),
      plan,
    );
  }

  /**
   * Saves a scenario under the next unused name, unless its failure is already known. A failure is known if an existing
   * file for the same scenario and property has the same protocol, bug and settings, and still fails.
   *
   * @throws OutputError if the file cannot be written
   */
  async add(candidate: Candidate, plan: RerunPlan): Promise<{ readonly file: string; readonly isKnown: boolean }> {
    const stem = safeStem(`${candidate.name}-${candidate.property}`);
    const stems = [candidate.name, candidate.alias ?? candidate.name].flatMap((name) =>
      storedNamesOf(candidate.property).map((property) => safeStem(`${name}-${property}`)),
    );
    const related = this.files().filter((name) => stems.includes(name.replace(/(\.\d+)?\.yaml$/, '')));
    for (const file of related.map((name) => this.pathOf(name))) {
      if (await this.reproduces(file, candidate, plan)) return { file, isKnown: true };
    }
    return { file: this.addNumbered(stem, candidate.text), isKnown: false };
  }

  /**
   * Saves a scenario without running it, unless a file of that name has the same text.
   *
   * @throws OutputError if the file cannot be written
   */
  addOnce(name: string, text: string): string {
    return this.fileWith(name, text) ?? this.addNumbered(safeStem(name), text);
  }

  fileWith(name: string, text: string): string | undefined {
    const related = this.files().filter((each) => each.startsWith(`${safeStem(name)}.`));
    return related.map((each) => this.pathOf(each)).find((file) => readText(file) === text);
  }

  private addNumbered(stem: string, text: string): string {
    makeDirectory(this.directory);
    for (let number = 1; ; number += 1) {
      const file = this.pathOf(`${stem}${number === 1 ? '' : `.${number}`}.yaml`);
      // An original whose shrunk scenario was deleted belongs to another failure.
      if (existsSync(originalPathOf(file))) continue;
      try {
        writeNewFile(file, text);
        return file;
      } catch (error) {
        // Creating the file without first checking whether it exists avoids a race between hunts that share the corpus.
        if (!(error instanceof OutputError) || !existsSync(file)) throw error;
      }
    }
  }

  /**
   * Saves the scenario in which the failure of a file was found, unless the file has one. The output directory gets
   * none, because it is not rerun.
   *
   * @throws OutputError if the file cannot be written
   */
  async addOriginal(file: string, original: Original, plan: RerunPlan): Promise<void> {
    const path = originalPathOf(file);
    if (this.isRequested && !existsSync(path)) writeNewFile(path, await originalText(original, file, plan));
  }

  private async reproduces(
    file: string,
    { document, property, cause, alsoViolates = [], text }: Candidate,
    plan: RerunPlan,
  ): Promise<boolean> {
    try {
      const { text: saved } = await withMigratedRegression({ file, text: readText(file) });
      if (!isSameSystem(signatureOf(saved), signatureOf(text)) || !hasSameSettings(saved, text, document)) return false;
      if (!checksAll(saved, alsoViolates)) return false;
      if (!this.results.has(file)) await this.rerun([file], plan);
    } catch (error) {
      if (error instanceof UsageError) return false;
      throw error;
    }
    return (this.results.get(file) ?? []).some((result) => {
      const violated = result.evidence.firstFailure?.violation;
      const { verdict, isUnreliable } = commandVerdict([result]);
      return violated === undefined
        ? verdict === 'fail' || isUnreliable
        : violated.property === property && violated.cause === (cause ?? violated.cause);
    });
  }

  private async rerun(files: readonly string[], plan: RerunPlan): Promise<Rerun> {
    const outcome = await rerun(files, plan);
    for (const file of files) {
      this.results.set(
        file,
        outcome.results.filter(({ scenario }) => [file, originalPathOf(file)].includes(scenario.file)),
      );
    }
    return outcome;
  }

  private files(): readonly string[] {
    if (!existsSync(this.directory) || !statSync(this.directory).isDirectory()) return [];
    return readdirSync(this.directory)
      .filter((name) => /\.ya?ml$/i.test(name))
      .sort();
  }
}

function safeStem(name: string): string {
  return name.replace(/[^\w.-]+/g, '-');
}
