import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Editor } from './editor.ts';

const gallery = fileURLToPath(new URL('../../../scenarios/', import.meta.url));
const start = '# yaml-language-server: $schema=../schema/scenario.json\nscenario: made-up\n';

describe('a scenario file in an editor', () => {
  const editor = new Editor();
  let files = 0;
  const newFile = () => {
    files += 1;
    return join(gallery, `made-up-${files}.yaml`);
  };
  beforeAll(() => editor.start());
  afterAll(() => editor.close());

  it.each(['raft/leader-crash.yaml', 'swim/churn.yaml'])('%s has no diagnostics', async (name) => {
    const path = join(gallery, name);
    expect(await editor.open(path, readFileSync(path, 'utf8'))).toEqual([]);
  });

  it('finds the schema by a URL as well', async () => {
    const url = new URL('../../../schema/scenario.json', import.meta.url).href;
    const text = `# yaml-language-server: $schema=${url}\nscenario: made-up\nprotocol: raft\nnodse: 5\n`;
    expect((await editor.open(newFile(), text)).map(({ range }) => range.start.line)).toEqual([3]);
  });

  it.each([
    ['protocol: raft\nnodse: 5\n', 3, /nodse/],
    ['protocol: raft\nrun:\n  for: 5\n', 4, /string/],
    ['protocol: { use: raft, heartbeet: 20ms }\n', 2, /heartbeet/],
    ['protocol: raft\nexpect: { always: [election-safty] }\n', 3, /election-safety/],
    ['protocol: heartbeat\nclients: { workload: kv }\n', 3, /workload/],
  ])('%j has one error, on the right line', async (text, line, message) => {
    const diagnostics = await editor.open(newFile(), start + text);
    expect(diagnostics.map(({ range }) => range.start.line)).toEqual([line]);
    expect(diagnostics[0]!.message).toMatch(message);
  });

  it.each([
    ['protocol: raft\n\n', ['nodes', 'clients', 'network']],
    ['protocol: raft\nrun:\n  for: 5s\n  ', ['settle', 'seeds']],
    ['protocol: raft\nfaults:\n  - at: 2s\n    ', ['crash', 'partition', 'for']],
    ['protocol: raft\nexpect:\n  metrics:\n    ', ['recovery-time.p99', 'availability']],
  ])('offers the valid completions at the end of %j', async (text, offered) => {
    const file = newFile();
    await editor.open(file, start + text);
    const lines = (start + text).split('\n');
    const labels = await editor.complete(file, lines.length - 1, lines.at(-1)!.length);
    expect(labels).toEqual(expect.arrayContaining(offered));
  });
});
