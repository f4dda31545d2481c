import { spawnSync } from 'node:child_process';
import type { Row } from './table.ts';

/**
 * Measures each row in a process of its own, as commands run it: what the engine has learned from one workload makes it
 * slower at the next, and what one leaves behind is cleared away at the cost of another.
 */
export function apart(rows: readonly (() => Row)[]): readonly Row[] {
  const asked = process.argv.indexOf('--row');
  if (asked !== -1) {
    console.log(JSON.stringify(rows[Number(process.argv[asked + 1])]!()));
    process.exit();
  }
  return rows.map((_, index) => {
    if (process.stderr.isTTY) process.stderr.write(`\rrow ${index + 1} of ${rows.length} …\r`);
    const args = [...process.execArgv, process.argv[1]!, '--row', String(index)];
    const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
    return JSON.parse(stdout) as Row;
  });
}
