import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { loadSource } from '../../../src/operations/load/load.ts';
import { withReferencedFiles } from '../../../src/operations/load/referenced-files.ts';
import { temporaryDirectory } from '../../cli/binary.ts';

export type Files = Readonly<Record<string, string>>;

export function project(files: Files): string {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

/** Loads a scenario of one node that runs ./main.ts, unless `fields` says otherwise. */
export function load(directory: string, fields: object = {}) {
  const usual = { scenario: 'test', protocol: { main: './main.ts' }, nodes: 1, run: { for: '2s', settle: '3s' } };
  const source = { file: join(directory, 'test.yaml'), text: JSON.stringify({ ...usual, ...fields }) };
  return loadSource(withReferencedFiles(source), { overrides: [], bug: null, variant: null });
}

export async function scenarioOf(directory: string, fields: object = {}): Promise<Scenario> {
  const { scenarios, problems } = await load(directory, fields);
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return scenarios[0]!;
}

export function simulate(scenario: Scenario, seed = 1) {
  const { result, record } = runSeed(scenario, seed, { record: true, hashPayloads: true });
  const { trace } = record!;
  const output = trace.filter(({ kind }) => kind === 'console:output').map(({ text }) => text as string);
  return { result, trace, output };
}

/** A program whose main function has this body, starting on line 3. */
export const program = (body: string) =>
  `const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));\nexport default async function (node) {\n${body}\n}`;

export async function simulateBody(body: string, fields: object = {}, files: Files = {}) {
  return simulate(await scenarioOf(project({ 'main.ts': program(body), ...files }), fields));
}
