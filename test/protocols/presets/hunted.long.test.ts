import { expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../../cli/binary.ts';

it.each([
  ['disk: follower, stall: true', true],
  ['kill: leader', false],
])('a hunt with `%s` says that the preset may differ from its product: %s', (fault, isNoted) => {
  const scenario = `scenario: a\nprotocol: { preset: zookeeper }\nfaults: [{ at: 3s, ${fault}, for: 2s }]`;
  const { stdout } = splitbrain(['hunt', 'a.yaml', '--seeds', '1'], {
    directory: directoryWith({ 'a.yaml': scenario }),
  });
  expect(stdout).toContain('1 seed');
  expect(stdout.includes('preset zookeeper may differ')).toBe(isNoted);
});
