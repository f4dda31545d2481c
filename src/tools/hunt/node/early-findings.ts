import { rmSync } from 'node:fs';
import { findingName } from '../../../core/verdicts/verdicts.ts';
import type { Failure } from '../generate/tally.ts';
import { type GeneratingPlan, unshrunkText, warn } from './findings.ts';

/** Saves the first failure of each kind during the search, so that a hunt that is killed loses none. */
export class EarlyFindings {
  private readonly kinds = new Set<string>();
  private readonly files: string[] = [];

  /** Writes the file synchronously, so that it exists when the failure is announced. */
  save(failure: Failure, plan: GeneratingPlan): void {
    const { corpus, subject } = plan;
    if (corpus === null || this.kinds.has(findingName(failure))) return;
    this.kinds.add(findingName(failure));
    const name = `${subject.scenario.name}-${failure.property}-seed-${failure.seed}`;
    const text = unshrunkText(failure, corpus.pathOf(`${name}.yaml`), plan);
    try {
      if (corpus.fileWith(name, text) === undefined) this.files.push(corpus.addOnce(name, text));
    } catch (error) {
      warn(error, plan);
    }
  }

  /** Call this method once the shrunk findings have been saved. A file of an earlier hunt stays. */
  discard(): void {
    for (const file of this.files) rmSync(file, { force: true });
  }
}
