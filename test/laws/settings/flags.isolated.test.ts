// The law: an option that takes a value never swallows another option, and never loses a repetition in silence.

import type { Option } from 'commander';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { reportLostOptions } from '../../../src/cli/lost-options.ts';
import { createProgram } from '../../../src/cli/program.ts';

const commands = createProgram(() => {}).commands.filter(({ options }) => options.some(({ required }) => required));

const spellings = ({ long, short }: Option) => [long, short].filter((each) => each !== undefined);

afterEach(() => vi.restoreAllMocks());

/** Parses the options of a command without running it. */
function parse(name: string, args: string[]) {
  const write = vi.spyOn(process.stderr, 'write').mockReset().mockReturnValue(true);
  const program = createProgram(() => {}, name);
  reportLostOptions(program, args);
  const command = program.commands.find((each) => each.name() === name)!;
  command.parseOptions(args);
  return { values: command.opts(), stderr: write.mock.calls.join('') };
}

describe.each(commands.map((command) => [command.name(), command.options] as const))('in %s,', (name, options) => {
  const valued = options.filter(({ required }) => required).map((option) => [option.long!, option] as const);

  describe.each(valued)('%s', (long, option) => {
    const [first = '1', second = '2'] = option.argChoices ?? [];

    it('refuses any option in the place of its value', () => {
      for (const own of spellings(option))
        for (const other of options.flatMap(spellings))
          expect(() => parse(name, [own, other]), `${own} ${other}`).toThrow(/needs a value|is invalid/);
    });

    it('collects a repetition, or notes it', () => {
      const { values, stderr } = parse(name, [long, first, long, second]);
      const value = values[option.attributeName()];
      if (Array.isArray(value)) expect({ value, stderr }).toEqual({ value: [first, second], stderr: '' });
      else expect(stderr).toContain(`${long} takes one value, so '${second}' replaces '${first}'`);
    });

    it('has no note if it loses nothing', () => {
      expect(parse(name, [long, first, long, first]).stderr).toBe('');
    });
  });
});
