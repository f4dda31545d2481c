import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { page } from './excerpts.ts';
import { follow } from './page.ts';
import { Folder, root } from './shell.ts';

const name = 'protocols/your-own-replicated-protocol.md';
const text = page(name);

describe(`docs/${name}`, () => {
  let folder: Folder;
  let followed: string;

  beforeAll(() => {
    if (!existsSync(join(root, 'dist', 'cli.js'))) throw new Error('This test packs the build: npm run build first.');
    folder = new Folder();
    folder.run('npm install splitbrain');
    folder.write('package.json', '{ "type": "module" }');
    followed = follow(text, folder);
  }, 300_000);

  afterAll(() => folder.remove());

  /** To refresh the output: npx vitest run test/docs -u */
  it('shows what its commands print', async () => {
    await expect(followed).toMatchFileSnapshot(join(root, 'docs', name));
  });

  it('shows that the protocols pass and the planted bug is caught', () => {
    expect(followed).toContain('✔ PASS  10 of 10 seeds');
    expect(folder.run('npx splitbrain run vr.yaml --bug any-log-wins --quiet --bail')).toContain(
      'state-machine-safety',
    );
    expect(followed).toContain('✔ PASS  tickets');
    expect(followed).toContain('✔ PASS  gossip');
  });

  it('serves local reads that are linearizable only because of the lease', () => {
    expect(followed).toContain('✔ PASS  leased');
    const [code] = /^\/\/ leased\.js\n.*?(?=^```)/ms.exec(text)!;
    folder.write('leased.js', code.replace(' && this.hasLease', ''));
    expect(folder.run('npx splitbrain run leased.yaml --quiet --bail')).toMatch(/FAIL.*linearizable/s);
  });
});
