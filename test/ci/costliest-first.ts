import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** CPU seconds by test file. test/README.md says how to regenerate the list. */
const costs: Readonly<Record<string, number>> = JSON.parse(
  readFileSync(new URL('costs.json', import.meta.url), 'utf8'),
);

/**
 * Vitest replaces a worker, and loses its optimised code, whenever the next file is in another project. The projects
 * therefore take turns. `programs` is last, because `.ci/run` installs those programs meanwhile.
 */
const PROJECT_ORDER = [
  'unit',
  'unit-isolated',
  'quick',
  'quick-isolated',
  'quick-mocked',
  'long-mocked',
  'long-isolated',
  'long',
  'programs-isolated',
  'programs',
  'root',
  'root-isolated',
];

/** Starts the costliest files of each project first, so that no core is idle at the end. */
export class CostliestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const turnOf = ({ project }: TestSpecification) => PROJECT_ORDER.indexOf(project.name);
    const costOf = ({ moduleId }: TestSpecification) => costs[posix.relative(this.ctx.config.root, moduleId)] ?? 0;
    const sorted = await super.sort(files);
    return sorted.toSorted((a, b) => turnOf(a) - turnOf(b) || costOf(b) - costOf(a));
  }
}
