import { describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { project, scenarioOf, simulate } from '../async/simulate.ts';
import { isSupported, scenario } from '../native/scenarios.ts';

const ROLE = { match: '^is (?<role>\\S+) in (?<epoch>\\S+)$' };
const APPLY = { match: '^applied (?<index>\\d+) (?<command>.*)', observe: 'apply' };

/** Runs a program that passes `format` to printf. */
async function logging(format: string, ending = 'exec sleep 1000') {
  const directory = project({ 'log.sh': `printf '${format}'; ${ending}` });
  const protocol = { speaks: 'sockets', run: ['sh', 'log.sh'], logs: [ROLE, APPLY] };
  const { result, trace } = simulate(
    await scenarioOf(directory, { protocol, nodes: 1, run: { for: '1s', tests: [] } }),
  );
  const commands = trace.filter(({ kind }) => kind === 'apply').map(({ command }) => JSON.parse(String(command)));
  return { ...result, warnings: result.warnings ?? [], commands };
}

describe.runIf(isSupported)('a log pattern', () => {
  it.each([
    ['applied 1 café\r\n', 'café'],
    ['\uFEFFapplied 1 a \n', 'a '],
    ['applied 1 a\rb\u2028c\n', 'a\rb\u2028c'],
    ['is Leader in 3,\n\\377\napplied 1 a', 'a'],
  ])('reads %j exactly', async (log, command) => {
    expect(await logging(log, 'exit')).toMatchObject({ verdict: 'pass', warnings: [], commands: [command] });
  });

  it.each([
    ['\x1b[32mapplied\x1b[0m 1 a', 'misses a line'],
    ['applied\u00A01 a', 'misses a line'],
    ['is leader in 3 ', 'misses a line'],
    ['is leader in 1,200', 'not a decimal number'],
    ['is leader in 0x1f', 'not a decimal number'],
    ['is StateLeader in 3', 'does not count as a leader'],
    ['is \x1b[1mleader\x1b[0m in 3', 'does not count as a leader'],
  ])('gets a warning for %j', async (line, warning) => {
    expect((await logging(`${line}\n`)).warnings).toEqual([expect.stringContaining(warning)]);
  });

  it('rejects a binary value', async () => {
    expect((await logging('applied 1 \\377\n')).violations[0]!.message).toContain('not UTF-8');
  });

  it.each([
    ['applied 1 a', 'inconclusive'],
    ['waiting', 'pass'],
  ])('gives a run that ends in the middle of the line %j the verdict %s', async (log, verdict) => {
    expect((await logging(log)).verdict).toBe(verdict);
  });

  it.each([
    [{ match: 'is (?<role>.+) in (?<term>.+)' }, true],
    [{ match: '(?<name>.+) is (?<role>.+)' }, false],
    [{ match: 'votes in (?<term>.+)', mark: 'voted' }, false],
  ])('such as %j gets a warning about its unused group: %s', async (pattern, isWarned) => {
    const logs = [pattern];
    const file = scenario(['true'], { protocol: { logs }, run: { for: '1s', seeds: 1 } });
    const warnings: string[] = [];
    const { text } = await library.run(file, { jobs: 1, onWarning: (warning) => warnings.push(warning) });
    expect([text, ...warnings].join().includes('has no effect')).toBe(isWarned);
  });
});
