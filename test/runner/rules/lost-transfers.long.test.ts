import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../../cli/binary.js';
import { builtIn, derived, sweepOf } from './one-seed.js';

const NOTE = 'conservation checks only the total of the balances';

const settings = (workload: string) =>
  `clients: { count: 3, workload: ${workload}, rate: 20/s }\nrun: { for: 2s, settle: 1s, seed: 1 }`;

describe('a commit protocol', () => {
  const { node } = builtIn('two-phase-commit');
  class Correct extends node.participant {}
  class Forgetful extends node.participant {
    write() {}
  }
  const sweep = (participant: unknown, workload: string, changes: object = {}) =>
    sweepOf(
      `protocol: ./own.js\n${settings(workload)}`,
      derived('two-phase-commit', { node: { ...node, participant }, ...changes }),
    );
  const NOTED = { verdict: 'pass', remarks: `note: ${NOTE}. To check each result, use the workload 'txn'` };

  it("that stores nothing passes 'bank' only with a note", () => {
    expect(sweep(Forgetful, 'bank')).toMatchObject(NOTED);
  });

  it("fails 'txn' only if it stores nothing", () => {
    expect(sweep(Forgetful, 'txn')).toMatchObject({ verdict: 'fail', violated: ['strict-serializable'] });
    expect(sweep(Correct, 'txn')).toMatchObject({ verdict: 'pass', remarks: '' });
  });

  it("that supports only 'bank' is not sent to the model, which forbids its aborts", () => {
    expect(sweep(Correct, 'bank', { workloads: ['bank'] })).toMatchObject(NOTED);
  });

  it('gets no note if it is built in', () => {
    expect(sweepOf(`protocol: two-phase-commit\n${settings('bank')}`)).toMatchObject({ verdict: 'pass', remarks: '' });
  });

  it('gets the note in a hunt only if no seed checks transactions', () => {
    const directory = directoryWith({
      'bank.yaml': `scenario: bank\nprotocol: ./own.mjs\n${settings('bank')}`,
      'own.mjs': `
        import { defineProtocol, protocols } from 'splitbrain';
        const base = protocols.find(({ name }) => name === 'two-phase-commit');
        class Participant extends base.node.participant {}
        const node = { ...base.node, participant: Participant };
        export default defineProtocol({ ...base, name: 'own', node, bugs: [] });`,
    });
    const hunt = (target: string, seeds: number) =>
      splitbrain(['hunt', target, '--seeds', `${seeds}`], { directory }).stdout.replace(/\s+/g, ' ');
    expect(hunt('bank.yaml', 2)).toContain(NOTE);
    const varied = hunt('./own.mjs', 30);
    for (const text of ['NOTHING FOUND', 'conservation', 'strict-serializable']) expect(varied).toContain(text);
    expect(varied).not.toContain(NOTE);
  });
});

describe("a program that serves 'bank'", () => {
  const bank = (keepsTransfers: boolean) => `
    export default (node) => {
      const balances = { a: 100, b: 100, c: 100, d: 100, e: 100 };
      node.serve(({ f, value }) => {
        if (f === 'read') return { outcome: 'ok', value: { ...balances } };
        if (balances[value.from] < value.amount) return { outcome: 'fail' };
        if (${keepsTransfers}) {
          balances[value.from] -= value.amount;
          balances[value.to] += value.amount;
        }
        return { outcome: 'ok', value: null };
      });
    };`;

  it.each([
    ['fails lost transfers', false, 1],
    ['passes kept transfers', true, 0],
  ])('gets a note whose remedy %s', (_, keepsTransfers, exitCode) => {
    const directory = directoryWith({
      'bank.mjs': bank(keepsTransfers),
      'bank.yaml': `scenario: bank\nprotocol: { main: ./bank.mjs }\nnodes: 1\n${settings('bank')}`,
    });
    const { code, stdout } = splitbrain(['run', 'bank.yaml', '--history', 'history.ndjson'], { directory });
    expect(code).toBe(0);
    expect(stdout.replace(/\s+/g, ' ')).toContain(
      `${NOTE}. To check each result, save a seed's history with 'run --history', and give it to 'check'`,
    );
    expect(splitbrain(['check', 'history.ndjson'], { directory }).code).toBe(exitCode);
  });
});
