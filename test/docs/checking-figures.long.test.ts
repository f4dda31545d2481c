import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.js';
import { layOut, page, withRealOutput } from './excerpts.js';

const PAGE = 'reference/checking-figures.md';
const FIGURES = ['detection-time', 'failover-time', 'recovery-time', 'unavailability', 'catch-up-time'];

// To refresh the output on the page: `npx vitest run test/docs/checking-figures.long.test.ts -u`.
it('the script in docs/reference/checking-figures.md gets the figures of the report from the trace', async () => {
  const directory = temporaryDirectory();
  layOut(page(PAGE), directory);
  const actual = withRealOutput(page(PAGE), directory, ([program, ...args]) => {
    if (program === 'splitbrain') return splitbrain(args, { directory });
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: directory, encoding: 'utf8' });
    return { code: status, stdout, stderr };
  });
  await expect(actual).toMatchFileSnapshot(join(root, 'docs', PAGE));

  const flags = ['--seed', '17', '--reporter', 'json'];
  const { stdout } = splitbrain(['run', 'scenarios/raft/leader-crash.yaml', ...flags], { directory });
  const [{ metrics }] = JSON.parse(stdout).scenarios[0].runs;
  const reported = FIGURES.map((name) => `${name} ${metrics[name][0].valueMs} ms\n`).join('');
  expect(actual).toContain(`$ node figures.mjs\n${reported}`);
});
