import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { recipeEntries } from '../../src/cli/commands/explain/fault-syntax.ts';
import { starterScenario } from '../../src/cli/starter.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { protocols } from '../../src/protocols/registry.ts';

/** Returns the file that `new` writes, and the recipes that `explain` prints for it. */
function templateOf(name: string) {
  const protocol = protocols.find((each) => each.name === name)!;
  const [faults, settings] = recipeEntries(protocol, name).map(({ details }) =>
    details.map(({ title, lines }) => [title, lines[0]!] as const),
  );
  return { text: starterScenario('a', protocol, name, 'schema.json'), faults: faults!, settings: settings! };
}

describe('the recipes for a new scenario', () => {
  it.each(['raft', 'paxos', 'multi-paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'])(
    'work as written for %s',
    (name) => {
      const { text, faults, settings } = templateOf(name);
      const regions = parse(settings.find(([goal]) => goal === 'Define regions')![1]);
      const load = (line: string) => {
        const fields = {
          ...parse(text),
          ...(/between|regionOf/.test(line) && regions),
          run: { for: '5s', settle: '100ms' },
          ...parse(line),
        };
        if (fields.clients !== undefined) fields.clients = { count: 1, rate: '5/s' };
        const { scenarios, problems } = loadScenarios({
          file: 'a.yaml',
          text: stringify(fields),
          registry: defaultRegistry(),
        });
        expect(
          problems.map(({ message }) => message),
          line,
        ).toEqual([]);
        return scenarios[0]!;
      };
      for (const [, line] of settings) load(line);
      for (const [, line] of faults)
        expect(runSeed(load(`faults: [${line}]`), 1).result.faults, line).not.toHaveLength(0);
    },
  );

  it('are in the guide to faults', async () => {
    const { faults, settings } = templateOf('raft');
    const table = (heading: string, rows: typeof faults) =>
      [`|To do this|${heading}|`, '|---|---|', ...rows.map(([goal, line]) => `|${goal}|\`${line}\`|`)].join('\n');
    const tables = `\n\n${table('Add this entry to `faults`', faults)}\n\n${table('Set this field', settings)}\n\n`;
    const page = readFileSync('docs/scenarios/faults.md', 'utf8').replace(
      /(?<=<!-- recipes -->).*(?=<!-- \/recipes -->)/s,
      tables,
    );
    await expect(page).toMatchFileSnapshot('../../docs/scenarios/faults.md');
  });
});
