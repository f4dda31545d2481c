// Counts instructions per event, by function: `node scripts/instructions.js raft/leader-crash.yaml`. Timings vary by
// 10% or more on a busy machine, but this count is stable. Requires valgrind.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './root.js';

const [scenario = 'raft/leader-crash.yaml'] = process.argv.slice(2);
const ROWS = 60;
if (!existsSync(join(root, 'scenarios', scenario))) {
  console.error(`There is no scenarios/${scenario}.`);
  process.exit(2);
}

const directory = mkdtempSync(join(tmpdir(), 'instructions-'));
try {
  const module = join(root, 'bench', 'lib', 'counted.ts');
  const counts = join(directory, 'counts');
  const args = ['--tool=callgrind', '--instr-atstart=no', '--dump-instr=yes', '--smc-check=all-non-file'];
  args.push(`--callgrind-out-file=${counts}`, process.execPath, '--single-threaded', '--perf-basic-prof', module);
  const { stdout, stderr, error } = spawnSync('valgrind', [...args, scenario], { cwd: root, encoding: 'utf8' });
  const events = Number(/^events (\d+)$/m.exec(stdout ?? '')?.[1]);
  if (!(events > 0)) {
    console.error(error?.code === 'ENOENT' ? 'This needs valgrind: install it with your package manager.' : stderr);
    process.exit(2);
  }
  print(countByFunction(readFileSync(counts, 'utf8')), events);
} finally {
  rmSync(directory, { recursive: true, force: true });
}

/** Parses Callgrind's output, which has one line per address. JIT-compiled code has only addresses and no names. */
function countByFunction(text) {
  const nameAt = compiledFunctions(/^pid: (\d+)$/m.exec(text)[1]);
  const names = new Map();
  const total = new Map();
  let current = '';
  let address = 0;
  let isCall = false;
  for (const line of text.split('\n')) {
    const [, callee, number, name] = /^(c?)fn=(\(\d+\))(?: (.*))?$/.exec(line) ?? [];
    const [, step, , count] = /^(0x[0-9a-f]+|[+-]\d+|\*) (\S+) ?(\d+)?$/.exec(line) ?? [];
    if (number !== undefined) {
      // A name is given only at the first use of its number.
      if (name !== undefined) names.set(number, name);
      if (callee === '') current = names.get(number);
    } else if (line.startsWith('calls=')) {
      isCall = true;
    } else if (step !== undefined) {
      if (step.startsWith('0x')) address = Number(step);
      else if (step !== '*') address += Number(step);
      // The line after a call holds the callee's cost, which is already counted for the callee.
      if (!isCall) {
        const where = nameAt(address) ?? current;
        total.set(where, (total.get(where) ?? 0) + Number(count ?? 0));
      }
      isCall = false;
    }
  }
  return total;
}

/** Reads V8's perf map, which lists the start address and size of each compiled function. */
function compiledFunctions(pid) {
  const file = `/tmp/perf-${pid}.map`;
  const functions = readFileSync(file, 'utf8')
    .split('\n')
    .map((line) => /^([0-9a-f]+) ([0-9a-f]+) (.*)$/.exec(line))
    .filter((match) => match !== null)
    .map(([, start, size, name]) => ({ start: Number(`0x${start}`), size: Number(`0x${size}`), name }))
    .sort((a, b) => a.start - b.start);
  rmSync(file);
  return (address) => {
    let low = 0;
    let high = functions.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (functions[middle].start <= address) low = middle + 1;
      else high = middle;
    }
    const found = functions[low - 1];
    return found !== undefined && address < found.start + found.size ? found.name : undefined;
  };
}

function print(total, events) {
  const rows = [...total].sort(([, a], [, b]) => b - a);
  const sum = rows.reduce((all, [, count]) => all + count, 0);
  console.log(`${scenario}: ${(sum / events).toFixed(0)} instructions per event, by function:`);
  for (const [name, count] of rows.slice(0, ROWS)) {
    console.log(`${(count / events).toFixed(1).padStart(8)}  ${name.replace(/ file:\S*\//, ' ').slice(0, 100)}`);
  }
}
