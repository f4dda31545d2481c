import { expect, it } from 'vitest';
import { systemCallReference } from '../../../src/programs/native/calls/reference.ts';
import { CALLS } from '../../../src/programs/native/calls/table.ts';
import { OPTION_GROUPS } from '../../../src/programs/native/descriptions/socket-options.ts';

const lines = systemCallReference().details.flatMap((section) => section.lines);

it('lists every system call and socket option', () => {
  const listed = lines.flatMap((line) => line.split(':')[0]!.split(', '));
  const declared = [...Object.keys(CALLS), ...OPTION_GROUPS.flatMap(({ names }) => names)];
  expect(listed).toEqual(expect.arrayContaining(declared));
});

it('gives the differences from Linux', () => {
  expect(lines).toContain('pipe2: O_DIRECT is a gap.');
});
