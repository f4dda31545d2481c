import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ProtocolSourceError } from '../../src/core/protocol/check-source.ts';
import { defineProtocol } from '../../src/core/protocol/define.ts';
import { names, page, section } from './excerpts.ts';
import { follow } from './page.ts';
import { Folder, root } from './shell.ts';

// The second page continues the project of the first.
const pages = ['protocols/your-own-protocol.md', 'reference/node-api.md'];

describe('the examples for protocol authors', () => {
  let folder: Folder;
  const followed = new Map<string, string>();

  beforeAll(() => {
    if (!existsSync(join(root, 'dist', 'cli.js'))) throw new Error('This test packs the build: npm run build first.');
    folder = new Folder();
    folder.run('npm install splitbrain');
    for (const name of pages) followed.set(name, follow(page(name), folder));
  }, 300_000);

  afterAll(() => folder.remove());

  /** To refresh the output: npx vitest run test/docs -u */
  it.each(pages)('docs/%s shows what its commands print', async (name) => {
    await expect(followed.get(name)).toMatchFileSnapshot(join(root, 'docs', name));
  });

  it('pass, except with a planted bug', () => {
    const text = [...followed.values()].join('\n');
    const outputs = [...text.matchAll(/^\$ npx splitbrain run (.*)\n((?:(?!\$ |```).*\n)*)/gm)];
    expect(outputs.length).toBeGreaterThan(5);
    for (const [, command, output] of outputs) {
      const expected = command!.includes('--bug') ? 'mutual-exclusion' : '✔ PASS';
      expect([command, output]).toEqual([command, expect.stringContaining(expected)]);
    }
    expect(text).not.toMatch(/internal error|^exception/m);
  });

  it('include types that catch a misspelled message', () => {
    const typed = readFileSync(join(folder.path, 'typed.ts'), 'utf8');
    folder.write('misspelled.ts', typed.replace("broadcast({ type: 'Beat'", "broadcast({ type: 'Baet'"));
    const output = folder.run(
      'npx tsc --ignoreConfig --noEmit --strict --module nodenext --target es2026 misspelled.ts',
    );
    expect(output).toContain(`Type '"Baet"' is not assignable to type '"Beat"'`);
  });

  it('include a TypeScript protocol that runs', () => {
    folder.write(
      'typed.yaml',
      'scenario: typed\nprotocol: ./typed.ts\nrun: { for: 1s, settle: 1s, seeds: 1..2 }\nexpect: { always: [] }\n',
    );
    expect(folder.run('npx splitbrain run typed.yaml --quiet')).toContain('✔ PASS  typed');
  });
});

it('docs/reference/node-api.md lists every definition field', () => {
  const fields = names(section(page('reference/node-api.md'), 'Definition fields')).flatMap((cell) => cell.split(', '));
  expect(fields.sort()).toEqual([...definitionFields()].sort());
});

/** The error for an unknown field lists all known fields. */
function definitionFields(): readonly string[] {
  try {
    defineProtocol({ zzzzzzzzzzzz: 1 } as never);
  } catch (error) {
    const known = /the fields are (.*)$/.exec((error as ProtocolSourceError).problems[0]!)![1]!;
    return known.split(', ');
  }
  throw new Error('an unknown field was accepted');
}
