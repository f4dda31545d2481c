import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { carriedModules } from '../../src/operations/load/page-modules.ts';
import { temporaryDirectory } from '../cli/binary.ts';

function carried(files: Readonly<Record<string, string>>) {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return carriedModules(join(directory, 'main.js'));
}

describe('the modules that a page embeds', () => {
  it('appear once each, after their imports, with indexes instead of URLs', async () => {
    const modules = await carried({
      'main.js': `import { Node } from 'splitbrain';\nimport a from './a.js';\nexport * from "./b.js";\nimport('./a.js');`,
      'a.js': `import './b.js';\nexport default 'import "./no.js"';`,
      'b.js': 'export const b = import.meta.url;',
    });
    expect(modules).toEqual([
      ['export const b = import.meta.url;'],
      ["import '", 0, `';\nexport default 'import "./no.js"';`],
      [`import { Node } from '`, -1, `';\nimport a from '`, 1, `';\nexport * from "`, 0, `";\nimport('`, 1, `');`],
    ]);
  });

  it('are rejected if they import a Node module or form a cycle', async () => {
    await expect(carried({ 'main.js': `import fs from 'node:fs';` })).rejects.toThrow("it imports 'node:fs'");
    const circle = { 'main.js': `import './a.js';`, 'a.js': `import './main.js';` };
    await expect(carried(circle)).rejects.toThrow('it is part of an import cycle');
  });
});
