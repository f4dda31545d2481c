import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { format } from 'node:util';
import { describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.ts';
import { scenarioOf, simulate, simulateBody } from './simulate.ts';

const directory = join(root, 'test/programs/async/parity');
const resultsIn = (lines: readonly string[]) => new Map<string, object>(lines.map((line) => JSON.parse(line)));

const inNode = execFileSync(process.execPath, ['--no-warnings', 'run.mjs'], { cwd: directory, encoding: 'utf8' });
const expected = resultsIn(inNode.trim().split('\n'));
const scenario = await scenarioOf(directory, { protocol: { main: './run.mjs' }, run: { for: '20m', settle: 0 } });
const { result, output } = simulate(scenario, 1);
// Node prints warnings to standard error, which the simulator does not keep apart.
const actual = resultsIn(output.filter((line) => !line.startsWith('Warning: ')));

describe('Node and the simulator give the same result', () => {
  it('for at least 600 cases', () => {
    expect([result.violations, result.inconclusive]).toEqual([[], []]);
    expect(expected.size).toBeGreaterThanOrEqual(600);
    // A case that breaks in the same way on both sides would compare nothing.
    expect([...expected].filter(([, each]) => 'threw' in each || 'unfinished' in each)).toEqual([]);
  });

  it('for a printed Buffer', async () => {
    const sizes = [0, 1, 50, 51, 60];
    const { output } = await simulateBody(`for (const size of [${sizes}]) console.log(Buffer.alloc(size, 'x\\n'));`);
    expect(output).toEqual(sizes.map((size) => format(Buffer.alloc(size, 'x\n'))));
  });

  it.each(["'é'", "new Blob(['é']).stream()"])('or refuses a wrong Content-Length for the body %s', async (body) => {
    for (const length of [1, 2, 3]) {
      const { result } = await simulateBody(`
        const { createServer } = await import('node:http');
        const server = createServer((req, res) => req.resume().on('end', () => res.end())).listen(80);
        const headers = { 'Content-Length': '${length}' };
        await fetch('http://localhost', { method: 'POST', body: ${body}, duplex: 'half', headers });
        server.close();`);
      expect(result.violations).toEqual([]);
      expect(JSON.stringify(result.inconclusive)).toMatch(length === 2 ? /^\[\]$/ : /Content-Length that differs/);
    }
  });

  it.each([...expected.keys()])('%s', (name) => {
    expect(actual.get(name)).toEqual(expected.get(name));
  });
});
