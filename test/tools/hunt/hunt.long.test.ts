import { readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type HuntReport, hunt, replay, run, validate, WorkerPool } from '../../../src/api/node/index.ts';
import { plainPainter, reporters } from '../../../src/report/index.ts';
import { huntReport } from '../../../src/tools/hunt/report.ts';
import { writeLock } from '../../api/locks.ts';
import { temporaryDirectory } from '../../cli/binary.ts';

const pool = new WorkerPool({ size: 1 });
afterAll(() => pool.close());

function written(report: HuntReport, reporter: string): string {
  const { command } = reporters.find(({ name }) => name === reporter)!;
  return command!(huntReport(report), { painter: plainPainter, columns: 80, version: '0' });
}

/** The verdict as the terminal, JSON, Markdown and JUnit show it. */
function verdictsOf(report: HuntReport): readonly unknown[] {
  const [, failures, errors] = /failures="(\d+)" errors="(\d+)"/.exec(written(report, 'junit'))!;
  return [
    { '✔': 'pass', '✖': 'fail', '◌': 'inconclusive' }[written(report, 'default')[0]!],
    JSON.parse(written(report, 'json')).verdict,
    /^## splitbrain hunt: . (\w+)/.exec(written(report, 'markdown'))![1],
    failures !== '0' ? 'fail' : errors !== '0' ? 'inconclusive' : 'pass',
  ];
}

const everywhere = (verdict: string) => [verdict, verdict, verdict, verdict];

describe('hunt', () => {
  it('finds the same small scenario with any number of workers', async () => {
    const options = { bug: 'accept-unchecked', seeds: 40, bail: true };
    const [one, two] = [await hunt('paxos', { ...options, pool }), await hunt('paxos', { ...options, jobs: 2 })];
    expect(two).toEqual(one);
    expect(verdictsOf(one)).toEqual(everywhere('fail'));
    const [finding] = one.findings;
    expect(finding).toMatchObject({ property: 'promise-kept', isShrunk: true, file: null, bug: 'accept-unchecked' });
    const { text } = finding!;
    expect(text).toContain('# Found by splitbrain hunt paxos --bug accept-unchecked, seed ');
    expect((await run({ text }, { pool })).verdict).toBe('fail');
    expect((await validate({ text })).files).toMatchObject([{ verdict: 'pass', warnings: [] }]);
  });

  it('passes a correct protocol, and says which expectations it did not apply', async () => {
    const report = await hunt(
      { scenario: 'small', protocol: 'paxos', expect: { sometimes: ['value-adopted'] } },
      { seeds: 8, pool },
    );
    expect(verdictsOf(report)).toEqual(everywhere('pass'));
    expect(report.text).toContain('✔ NOTHING FOUND  small  8 seeds in 2 generated scenarios');
    expect(report.text).toContain('not applied to generated scenarios: expect.sometimes');
  });

  it('refuses an unknown protocol', () =>
    expect(hunt('paxo', { pool })).rejects.toMatchObject({ hint: "Did you mean 'paxos'?" }));

  it('is inconclusive if it is stopped before the first seed', async () => {
    const report = await hunt('paxos', { pool, signal: AbortSignal.abort() });
    expect(report.stopped).toBe('interrupt');
    expect(verdictsOf(report)).toEqual(everywhere('inconclusive'));
  });

  it.each([
    ['a protocol', 'paxos'],
    ['several scenarios', [{ file: 'a.yaml', text: 'scenario: a\nprotocol: paxos' }]],
  ])('is inconclusive if a timed hunt of %s is interrupted', async (_, target) => {
    const controller = new AbortController();
    const onProgress = () => controller.abort();
    const report = await hunt(target, { pool, timeBudget: '1h', signal: controller.signal, onProgress });
    expect(report.seeds.run).toBeGreaterThan(0);
    expect(verdictsOf(report)).toEqual(everywhere('inconclusive'));
  });

  it('has saved a failure when it announces it, and then replaces that file with the shrunk finding', async () => {
    const corpus = temporaryDirectory();
    const scenarios = () => readdirSync(corpus).filter((name) => name.endsWith('.yaml'));
    const announced: string[] = [];
    const onProgress = ({ found }: { found?: object }) => {
      if (found) announced.push(...scenarios().map((name) => readFileSync(join(corpus, name), 'utf8')));
    };
    await hunt('paxos', { bug: 'accept-unchecked', seeds: 40, bail: true, corpus, pool, onProgress });
    expect(scenarios()).toEqual(['paxos-hunt-promise-kept.yaml']);
    expect(announced).toHaveLength(1);
    expect(await run({ file: 'early.yaml', text: announced[0]! }, { pool })).toMatchObject({ verdict: 'fail' });
  });

  it('is inconclusive if it is interrupted after its least seeds, but before it has spent its budget', async () => {
    const directory = temporaryDirectory();
    for (const name of ['a', 'b'])
      writeFileSync(join(directory, `${name}.yaml`), `scenario: ${name}\nprotocol: paxos\nnodes: 3\n`);
    const controller = new AbortController();
    const onProgress = ({ done }: { done: number }) => done > 1_000 && controller.abort();
    const report = await hunt(directory, { pool, signal: controller.signal, onProgress });
    expect(report.verdict).toBe('inconclusive');
    expect(report.text).toMatch(/spent\s+its\s+budget/);
  });

  it('checks expect.never', async () => {
    const directory = temporaryDirectory();
    const file = writeLock(directory, 'correct', 'expect: { never: [refused] }');
    const report = await hunt(file, { seeds: 8, bail: true, corpus: join(directory, 'corpus'), pool });
    expect(report).toMatchObject({ seeds: { run: 1, failed: 1 }, findings: [{ property: 'never refused' }] });
    expect(verdictsOf(report)).toEqual(everywhere('fail'));
    expect((await run(report.findings[0]!.file!, { pool })).verdict).toBe('fail');
  });

  it('reports a lost seed with a scenario that loses it again', async () => {
    const directory = temporaryDirectory();
    const report = await hunt(writeLock(directory, 'exits'), { seeds: 4, corpus: join(directory, 'corpus'), pool });
    expect(report).toMatchObject({ isUnreliable: true, findings: [{ property: 'lost-seed' }] });
    expect(verdictsOf(report)).toEqual(everywhere('inconclusive'));
    const { file, seed } = report.findings[0]!;
    expect((await run(file!, { pool })).lost).toMatchObject([{ seeds: [seed] }]);
  });

  it('counts undecided seeds', async () => {
    const report = await hunt(writeLock(temporaryDirectory(), 'undecidable'), { seeds: 8, pool });
    expect(report.text).toContain('8 seeds are undecided. First seed 1, one-holder: out of steps');
    expect(verdictsOf(report)).toEqual(everywhere('inconclusive'));
  });

  it('saves the first undecided seed, so that it can be replayed', async () => {
    const outputDir = temporaryDirectory();
    const options = { seeds: 4, writeArtifacts: true, outputDir, pool };
    const { diagnostics } = await hunt(writeLock(temporaryDirectory(), 'undecidable'), options);
    const [, file] = /splitbrain replay (\S+)/.exec(diagnostics.map(({ message }) => message).join('\n'))!;
    const { result } = await replay(file!, { pool });
    expect(result).toMatchObject({ verdict: 'inconclusive', hash: JSON.parse(readFileSync(file!, 'utf8')).hash });
  });
});

describe('a corpus', () => {
  it('keeps the position of each hunt that shares it', async () => {
    const corpus = temporaryDirectory();
    await Promise.all(['a', 'b'].map((name) => hunt('paxos', { seeds: 8, name, corpus, pool })));
    const { hunts } = JSON.parse(readFileSync(join(corpus, 'hunts.json'), 'utf8'));
    expect(hunts).toMatchObject({ 'paxos-hunt a': { next: 9 }, 'paxos-hunt b': { next: 9 } });
    expect((await hunt('paxos', { seeds: 4, name: 'a', corpus, pool })).text).toContain(
      'after 8 seeds in earlier hunts',
    );
    expect(readdirSync(corpus)).toEqual(['hunts.json']);
    writeFileSync(join(corpus, 'hunts.json'), '{ "kind": "hunts", "schemaVersion": 1, "hunts": 7 }');
    await expect(hunt('paxos', { corpus, pool })).rejects.toThrow('hunts.json is corrupted: hunts is 7');
  });

  it('does not move past a finding that it could not save', async () => {
    const corpus = temporaryDirectory();
    symlinkSync(join(corpus, 'missing/file'), join(corpus, 'blocked'));
    // The link takes the finding's name once the stored scenarios have run.
    const onProgress = ({ phase }: { phase: string }) => {
      if (phase === 'shrink') renameSync(join(corpus, 'blocked'), join(corpus, 'lock-one-holder.yaml'));
    };
    const report = await hunt(writeLock(temporaryDirectory(), 'alwaysGrants'), {
      seeds: 8,
      bail: true,
      corpus,
      pool,
      onProgress,
    });
    expect(report).toMatchObject({ verdict: 'fail', isSaved: false });
    expect(readdirSync(corpus)).not.toContain('hunts.json');
  });

  it('stores a failure once, and fails every report until it is fixed', async () => {
    const directory = temporaryDirectory();
    const options = { seeds: 8, bail: true, corpus: join(directory, 'corpus'), pool };
    const file = writeLock(directory, 'alwaysGrants');
    expect((await hunt(file, options)).findings).toMatchObject([{ isKnown: false }]);
    expect((await hunt(file, options)).findings).toMatchObject([{ isKnown: true }]);
    expect(readdirSync(options.corpus)).toEqual(['hunts.json', 'lock-one-holder.original', 'lock-one-holder.yaml']);

    const other = await hunt('paxos', options);
    expect(other).toMatchObject({ seeds: { failed: 0 }, regressions: [{ verdict: 'fail' }] });
    expect(verdictsOf(other)).toEqual(everywhere('fail'));
    expect(other.text).toContain('Two nodes hold the lock.');

    writeLock(directory, 'correct');
    expect(await hunt(file, options)).toMatchObject({ verdict: 'pass', regressions: [{ verdict: 'pass' }] });
  });

  it('does not call a failure known if the protocol has other settings', async () => {
    const directory = temporaryDirectory();
    const file = join(directory, 'throws.yaml');
    writeFileSync(join(directory, 'main.js'), "export default () => { throw new Error('broken'); };");
    writeFileSync(file, 'scenario: throws\nprotocol: { main: ./main.js }\nnodes: 1\n');
    const options = { seeds: 1, corpus: join(directory, 'corpus'), pool };
    const isKnown = async (bug: string) =>
      (await hunt(file, { ...options, set: { 'protocol.env.BUG': bug } })).findings[0]!.isKnown;
    expect([await isKnown('a'), await isKnown('b'), await isKnown('a')]).toEqual([false, false, true]);
  });

  it('tries other seeds before it calls a failure fixed', async () => {
    const directory = temporaryDirectory();
    const options = { bail: true, corpus: join(directory, 'corpus'), pool };
    await hunt(writeLock(directory, 'sometimesGrants'), { ...options, seeds: 100 });
    writeLock(directory, 'sometimesGrantsShifted');
    const { regressions } = await hunt('paxos', { ...options, seeds: 1 });
    expect(regressions).toMatchObject([{ verdict: 'fail', text: expect.stringContaining('passes now, but seed') }]);
  });

  it('uses the next free name, and overwrites nothing', async () => {
    const directory = temporaryDirectory();
    const file = writeLock(directory, 'alwaysGrants');
    const corpus = temporaryDirectory();
    const unrelated = 'scenario: fine\nprotocol: paxos\nrun: { seeds: 1..2 }\n';
    for (const name of ['lock-one-holder.yaml', 'lock-one-holder.3.yaml']) writeFileSync(join(corpus, name), unrelated);
    const { findings } = await hunt(file, { seeds: 4, bail: true, corpus, pool });
    expect(findings).toMatchObject([{ isKnown: false, file: expect.stringMatching(/lock-one-holder\.2\.yaml$/) }]);
    expect(readFileSync(join(corpus, 'lock-one-holder.yaml'), 'utf8')).toBe(unrelated);
  });
});
