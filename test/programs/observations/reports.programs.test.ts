import { describe, expect, it } from 'vitest';
import { parseExact } from '../../../src/core/models/exact-json.ts';
import type { Json } from '../../../src/core/models/model.ts';
import { exampleOf, KIND_NAMES } from '../../../src/programs/shared/observations/kinds.ts';
import { readerOf } from '../../../src/programs/shared/observations/values.ts';
import { library } from '../../api/built.ts';
import { splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { isSupported } from '../native/scenarios.ts';
import { reportingFile, type Step } from './scripted.ts';

const apply = (node: string, index: number, command = 'a'): Step => [node, 'apply', { index, command }];
const leads: Step = ['n1', 'role', { role: 'leader', epoch: 1 }];
const learns: Step = ['n1', 'paxos:learn', { value: 'x' }];

async function reportOf(steps: readonly Step[], fields: object = {}) {
  return (await library.run(reportingFile(steps, fields), { jobs: 1 })).text.replace(/\s+/g, ' ');
}

const outputOf = (...args: string[]) => splitbrain(args, { directory: temporaryDirectory() }).stdout;

describe.runIf(isSupported)("the report of a program's observations", () => {
  it.each([[leads], [learns]])('takes a role that reports %j for a server', async (step) => {
    const text = await reportOf([step]);
    expect(text).toContain('PASS');
    expect(text).not.toContain('did not finish');
  });

  it('does not take a program that only reaches a mark for a server', async () => {
    const text = await reportOf([['n1', 'mark', { name: 'began' }]], { expect: { sometimes: ['began'] } });
    expect(text).toMatch(/did not finish.*set it to \[\]/);
  });

  it('shows how far a stuck replica and its peers got', async () => {
    const steps = [apply('n1', 1), apply('n2', 2), apply('n3', 2)];
    expect(await reportOf(steps)).toMatch(/n1 applies 1.*n2 applies 2.*n3 applies 2.*every frame\) n1, n2, n3 /);
    expect(outputOf('replay', reportingFile(steps), '--seed', '1')).toContain('n1 up to 1, n2 up to 2, n3 up to 2');
  });

  it('says what a reported role lacks', async () => {
    const text = await reportOf([['n1', 'role', { role: 'primary', epoch: 1 }]], {
      expect: { always: ['election-safety'] },
    });
    expect(text).toContain("no node reported the role 'leader' with an 'epoch'");
  });

  it('does not describe a detector that misses a crash as stopped', async () => {
    const faults = [{ at: '1500ms', crash: 'n3', for: 'forever' }];
    const text = await reportOf([['n1', 'trust', { trusted: 'n3' }]], { faults });
    expect(text).toMatch(/n1 trusts n3.*n1 does not suspect n3/);
    expect(text).not.toMatch(/mayStop|n3 again|stall began/);
  });

  it.each([
    [leads, true],
    [learns, false],
  ])('shows the time without a leader only if there are leaders (%j)', (step, isShown) => {
    const text = outputOf('run', reportingFile([step]), '--reporter', 'verbose');
    expect(text).toContain('PASS');
    expect(text.includes('leaderless-time')).toBe(isShown);
  });
});

it('suggests only lines that cannot be wrapped', () => {
  expect(KIND_NAMES.map(exampleOf).join()).not.toContain(' ');
});

it.each(['9223372036854775809', '{"hash":9223372036854775809}'])('shows the value %s as it was written', (text) => {
  expect(readerOf('value').read(parseExact(text) as Json, [])).toBe(text);
});
