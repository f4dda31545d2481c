// The law: a function of the library accepts every option in its type, and refuses any other.

import { afterAll, describe, expect, it } from 'vitest';
import * as core from '../../../src/api/index.ts';
import * as commands from '../../../src/api/node/index.ts';
import { PublicTypes } from '../../api/types/public-types.ts';
import { passing, root } from '../../cli/binary.ts';

const types = new PublicTypes(root);
afterAll(() => types.close());

const MOST_PARAMETERS = 4;
/** The last parameter of these functions has optional fields, but is data or a definition. */
const WITHOUT_OPTIONS = /^(applyCommand|earlierResult|readOnlyResult|withinBounds|defaultRegistry|define\w+|[A-Z]\w+)$/;
/** The published declarations omit this option, which only the command line sets. */
const INTERNAL = 'defaultSeeds';
const MISSING_FILE = 'no-such-file';

const input: Readonly<Record<string, unknown>> = {
  file: 'small.yaml',
  text: passing,
  registry: core.defaultRegistry(),
};
/** The core functions check the types of their arguments first. The commands then fail on a missing file. */
const ARGUMENTS: Readonly<Record<string, readonly unknown[]>> = {
  checkLinearizability: [[], core.modelNamed('register')],
  checkTransactions: [new core.TransactionLog('list-append')],
  defaultReport: [[]],
  jsonReport: [[]],
  formatTimeline: [[]],
  formatProblem: [{ message: '', severity: 'error' }, ''],
  runSeed: [{ protocol: {}, nodes: 0, run: {} }, 1],
};

const functions = Object.entries({ splitbrain: core, 'splitbrain/node': commands }).flatMap(([entry, exports]) =>
  Object.entries(exports).flatMap(([name, call]) => {
    if (typeof call !== 'function' || WITHOUT_OPTIONS.test(name)) return [];
    const parameters = Array.from({ length: MOST_PARAMETERS }, (_, at) => types.membersAt(`${entry}/${name}= (${at})`));
    const position = parameters.findLastIndex((members) => members !== null);
    if (!parameters[position]?.some((member) => member.endsWith('?'))) return [];
    const options = parameters[position].map((member) => member.replace('?', '')).filter((each) => each !== INTERNAL);
    return {
      name,
      call: call as (...args: unknown[]) => unknown,
      options,
      leading: ARGUMENTS[name] ?? Array(position).fill(MISSING_FILE),
    };
  }),
);

it('finds the functions of both entry points', () => {
  expect(functions.map(({ name }) => name)).toEqual(expect.arrayContaining(['runSeed', 'run', 'grade']));
});

describe.each(functions)('$name', ({ name, call, options, leading }) => {
  /** The values are placeholders, so a call with known options fails for another reason. */
  async function refusalOf(names: readonly string[]): Promise<string | null> {
    const given = Object.fromEntries(names.map((each) => [each, input[each] ?? true]));
    try {
      await call(...leading, { ...given, onWarning() {} });
    } catch (error) {
      if (/^Unknown option '/.test((error as Error).message)) return (error as Error).message;
    }
    return null;
  }

  it('accepts every option of its type', async () => {
    expect(await refusalOf(options)).toBeNull();
  });

  it('refuses each misspelt option, and names the option that was meant', async () => {
    for (const meant of options.filter((each) => each !== 'onWarning')) {
      const misspelt = `${meant[0]}${meant}`;
      expect(await refusalOf([...options, misspelt])).toBe(
        `Unknown option '${misspelt}' of ${name}. Did you mean '${meant}'?`,
      );
    }
  });
});
