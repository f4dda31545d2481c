import { expect, it } from 'vitest';
import { splitbrain } from '../../cli/binary.ts';
import { program, project } from './simulate.ts';

function run(value: string) {
  const directory = project({
    'main.ts':
      program(`const command = node.name === 'n1' ? { key: 'x', value: ${value} } : { value: ${value}, key: 'x' };
      await node.disk.set('log/1', { term: 1, command });
      if (node.name !== 'n1') await node.disk.delete('log/1');
      node.applied(1, command);`),
    'test.yaml': `scenario: test
protocol: { main: ./main.ts }
disk: { sync: 1ms }
run: { for: 1s, settle: 0s, seed: 1 }
expect: { always: [state-machine-safety] }`,
  });
  return splitbrain(['run', 'test.yaml', '--jobs', '1'], { directory });
}

it('passes if all nodes apply equal commands', () => {
  expect(run('7').code).toBe(0);
});

it('fails if they differ, and shows the disk writes by key', () => {
  const { code, stdout } = run('node.name');
  expect(code).toBe(1);
  expect(stdout).toContain('state-machine-safety  at index 1');
  expect(stdout).toContain('sets log/1 = {term 1 command {key x value n1}}');
  expect(stdout).not.toContain('store entry');
});

it('follows a no-op that was replaced, and shows an entry that is deleted and written again', () => {
  const directory = project({
    'main.ts': program(`const entry = node.name === 'n1' ? { term: 2, command: null } : { term: 1, command: 'other' };
      await node.disk.set('log/1', entry);
      if (node.name !== 'n1') await sleep(50);
      node.applied(1, entry.command);
      node.disk.delete('log/1');
      await node.disk.set('log/1', entry);`),
    'test.yaml': `scenario: test
protocol: { main: ./main.ts }
run: { for: 1s, settle: 0s, seed: 1 }
expect: { always: [state-machine-safety] }`,
  });
  const { stdout } = splitbrain(['run', 'test.yaml', '--jobs', '1'], { directory });
  expect(stdout).toContain('sets log/1 = {term 2 command none}');
  expect(stdout).toContain('deletes log/1 and writes it again');
});
