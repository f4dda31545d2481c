import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadSource } from '../../../src/operations/load/load.ts';
import { type Cell, scenarioOf, seedsOf } from './cells.ts';

const LOSS = /order \d was confirmed and is lost/;

/** Copies the programs to a new directory, and installs their packages there. */
export function installPrograms(): string {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  cpSync(join(import.meta.dirname, 'programs'), directory, { recursive: true });
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: directory, stdio: 'pipe' });
  return directory;
}

/**
 * Runs the seeds of a cell, and returns true as soon as one loses a confirmed order.
 *
 * @throws Error if a seed has no crash, or does not pass for another reason
 */
export async function findsLoss(cell: Cell, directory: string): Promise<boolean> {
  const source = { file: join(directory, 'cell.yaml'), text: JSON.stringify(scenarioOf(cell)) };
  const { scenarios, problems } = await loadSource(source, { overrides: [], bug: null, variant: null });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  for (let seed = 1; seed <= seedsOf(cell); seed += 1) {
    const { verdict, faults, violations, inconclusive } = runSeed(scenarios[0]!, seed).result;
    if (faults.length === 0) throw new Error(`seed ${seed} has no crash`);
    if (violations.some(({ message }) => LOSS.test(message))) return true;
    if (verdict !== 'pass') throw new Error(`seed ${seed}: ${JSON.stringify([...violations, ...inconclusive])}`);
  }
  return false;
}
