// The law: an option that takes a value never swallows another option, and never loses a repetition in silence.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { reportLostOptions } from '../../../src/cli/lost-options.js';
import { createProgram } from '../../../src/cli/program.js';

const commands = createProgram(() => {}).commands.filter(({ options }) => options.some(({ required }) => required));

afterEach(() => vi.restoreAllMocks());

/** Parses the options of a command without running it. */
function parse(name, args) {
  const write = vi.spyOn(process.stderr, 'write').mockReset().mockReturnValue(true);
  const program = createProgram(() => {}, name);
  reportLostOptions(program, args);
  const command = program.commands.find((each) => each.name() === name);
  command.parseOptions(args);
  return { values: command.opts(), stderr: write.mock.calls.join('') };
}

describe.each(commands.map((command) => [command.name(), command.options]))('in %s,', (name, options) => {
  const spellings = (option) => [option.long, option.short].filter(Boolean);

  describe.each(options.filter(({ required }) => required).map((option) => [option.long, option]))(
    '%s',
    (long, option) => {
      const [first, second] = option.argChoices ?? ['1', '2'];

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
    },
  );
});
