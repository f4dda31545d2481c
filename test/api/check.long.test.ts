import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { checkHistory, merge, run, validate, WorkerPool } from '../../src/api/node/index.ts';
import { check } from '../../src/api/testing/check.ts';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { writeLock } from './locks.ts';

const pool = new WorkerPool({ size: 1 });
afterAll(() => pool.close());

describe('check', () => {
  it('takes a scenario as an object or as YAML', async () => {
    const fromObject = await check({ scenario: 'a', protocol: 'paxos' }, { seeds: 2, pool });
    expect(fromObject).toMatchObject([{ name: 'a', verdict: 'pass', seeds: { passed: 2 } }]);
    expect(await check({ text: 'scenario: a\nprotocol: paxos\n' }, { seeds: 2, pool })).toEqual(fromObject);
  });

  it.each([
    [{ scenario: 'a', protocol: 'paxo' }, {}, "Did you mean 'paxos'?"],
    [{ protocol: 'paxos' }, {}, 'A scenario is a path, a URL'],
    [{ scenario: 'a', protocol: 'paxos' }, { sedes: 3 }, "Did you mean 'seeds'?"],
  ])('explains an invalid argument: %j %j', (scenario, options, message) =>
    expect(check(scenario as never, { ...options, pool })).rejects.toMatchObject({
      exitCode: 2,
      message: expect.stringContaining(message),
    }),
  );

  it('rejects unless every seed passes, and sees changes to the protocol file', async () => {
    const directory = temporaryDirectory();
    const outcomeOf = (behaviour: Parameters<typeof writeLock>[1]) =>
      check(writeLock(directory, behaviour), { seeds: 4, pool }).then(
        () => 0,
        (error) => error.exitCode,
      );
    expect([await outcomeOf('correct'), await outcomeOf('undecidable'), await outcomeOf('exits')]).toEqual([0, 3, 70]);
  });

  it('rejects with the reason of its signal', () =>
    expect(check({ scenario: 'a', protocol: 'paxos' }, { pool, signal: AbortSignal.abort() })).rejects.toMatchObject({
      name: 'AbortError',
    }));
});

describe.each([
  ['check', check],
  ['run', run],
])('onWarning of %s', (_, command) => {
  async function warningsOf(fields: object) {
    const warnings: string[] = [];
    const faults = [{ at: '1s', crash: 'leader', for: '100ms' }];
    const scenario = { scenario: 'a', protocol: 'raft', run: { for: '3s', settle: '2s' }, faults, ...fields };
    await command(scenario, { seeds: 1, pool, onWarning: (text) => warnings.push(text) });
    return warnings;
  }

  it('receives the warnings of a result, and no notes', async () => {
    expect(await warningsOf({ expect: { mayStop: ['write'] }, clients: { mix: { read: 1, cas: 1 } } })).toEqual([
      expect.stringMatching(/^a: warning: .*mayStop/),
    ]);
    expect(await warningsOf({ expect: { eventually: ['leader'] } })).toEqual([]);
  });

  it('receives a warning about the file only once', async () => {
    const warnings = await warningsOf({ protocol: { use: 'primary-backup', acks: 2 }, faults: [] });
    expect(warnings).toEqual([expect.stringContaining('has no effect here')]);
  });
});

describe('merge', () => {
  function shardsOf(directory: string, file: string): string {
    for (const index of [1, 2]) {
      const flags = ['--seeds', '4', '--jobs', '1', '--shard', `${index}/2`, '--reporter', `json=shard-${index}.json`];
      splitbrain(['run', file, ...flags], { directory });
    }
    return join(directory, 'shard-*.json');
  }

  it('gives the result of the whole sweep', async () => {
    const directory = temporaryDirectory();
    const file = writeLock(directory, 'alwaysGrants');
    const { lost: _, ...whole } = await run(file, { seeds: 4, pool });
    expect(whole.verdict).toBe('fail');
    expect(await merge(shardsOf(directory, file), { pool })).toEqual(whole);
  });

  it('reports the seeds that a shard lost', async () => {
    const directory = temporaryDirectory();
    const { verdict, scenarios } = await merge(shardsOf(directory, writeLock(directory, 'exits')), { pool });
    expect(verdict).toBe('inconclusive');
    expect(scenarios[0]!.diagnostics).toContainEqual(expect.objectContaining({ code: 'lost-seeds' }));
  });
});

describe('checkHistory', () => {
  function historyReading(directory: string, value: number): string {
    const events = [
      { process: 0, type: 'invoke', f: 'write', value: 1 },
      { process: 0, type: 'ok', f: 'write', value: 1 },
      { process: 1, type: 'invoke', f: 'read', value: null },
      { process: 1, type: 'ok', f: 'read', value },
    ];
    const file = join(directory, `reads-${value}.ndjson`);
    writeFileSync(file, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    return file;
  }

  it('gives plain data, and the verdict and text of the command', async () => {
    const directory = temporaryDirectory();
    const files = [historyReading(directory, 1), historyReading(directory, 2)];
    const report = await checkHistory(files, { model: 'register', budget: 1000 });
    expect(structuredClone(report)).toMatchObject({
      verdict: 'fail',
      histories: [{ verdict: 'pass' }, { verdict: 'fail', verdicts: [{ name: 'linearizable', line: 4 }] }],
    });
    expect(splitbrain(['check', ...files, '--model', 'register'])).toMatchObject({ code: 1, stdout: report.text });
  });

  it('is inconclusive if it is stopped', async () => {
    const report = await checkHistory(historyReading(temporaryDirectory(), 1), { signal: AbortSignal.abort() });
    expect(report).toMatchObject({ verdict: 'inconclusive', stopped: 'interrupt' });
  });
});

describe('validate', () => {
  it('returns the errors of every file with their lines', async () => {
    const directory = temporaryDirectory();
    const [good, bad, missing] = ['good', 'bad', 'missing'].map((name) => join(directory, `${name}.yaml`));
    writeFileSync(good!, 'scenario: good\nprotocol: raft\n');
    writeFileSync(bad!, 'scenario: bad\nprotocol: rafft\n');
    expect(await validate([good!, bad!, missing!])).toMatchObject({
      verdict: 'fail',
      files: [
        { file: missing, errors: [{ line: null }] },
        { file: good, verdict: 'pass', scenarios: [{ protocol: 'raft' }] },
        { file: bad, errors: [{ line: 2, text: expect.stringContaining("Did you mean 'raft'?") }] },
      ],
    });
    const { code, stdout } = splitbrain(['validate', '.', '--reporter', 'junit'], { directory });
    expect([code, stdout]).toEqual([2, expect.stringContaining('tests="2" failures="1"')]);
  });

  it('does not pass if a pattern matches nothing', async () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'a.yaml'), 'scenario: a\nprotocol: raft\n');
    expect(await validate([directory, join(directory, 'b*.yaml')])).toMatchObject({ verdict: 'inconclusive' });
  });
});
