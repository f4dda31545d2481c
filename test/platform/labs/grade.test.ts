import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { gradeFormats } from '../../../src/report/grades/formats.js';
import { plainPainter } from '../../../src/report/painter.js';
import { root, temporaryDirectory } from '../../cli/binary.js';
import { library } from '../built.js';
import { isLong, skeleton, solution } from './submissions.js';

const { createLab, grade } = library;
const quick = { stage: 'election', seeds: 1 };

/** A teacher's copy of the Raft lab, with one scenario. */
function teachersLab(stages = '{ warm-up: { election-quiet: 7 } }'): string {
  const lab = join(temporaryDirectory(), 'lab');
  cpSync(join(root, 'labs/raft'), lab, { recursive: true });
  const manifest = `lab: mine\nabout: A copy.\nlanguages: { javascript: { submit: [raft.mjs] } }\nstages: ${stages}\n`;
  writeFileSync(join(lab, 'lab.yaml'), manifest);
  return lab;
}

describe('createLab', () => {
  it('refuses unknown labs and languages by name, and never overwrites a file', () => {
    expect(() => createLab('zab')).toThrow("There is no lab 'zab'");
    expect(() => createLab('raft', { language: 'rust' })).toThrow("The lab raft is not available in 'rust'");
    expect(() => createLab('raft', { output: skeleton('raft') })).toThrow('already exists');
  });

  it('names the place of an error in a manifest', () => {
    expect(() => createLab(teachersLab('{ a: { election-quiet: many } }'))).toThrow('stages.a.election-quiet');
    expect(() => createLab(teachersLab('{ a: { absent: 1 } }'))).toThrow('scenarios/absent.yaml does not exist');
  });
});

describe('grade', () => {
  it("ignores the student's scenarios, checks and manifest", async () => {
    const folder = solution('raft', [['this.votes.length < this.majority', 'false']]);
    const lenient = 'scenario: easy\nprotocol: raft\nrun: { for: 1s }\n';
    for (const name of ['quiet', 'isolation', 'unreliable'])
      writeFileSync(join(folder, `scenarios/election-${name}.yaml`), lenient);
    writeFileSync(join(folder, 'checks.mjs'), 'throw new Error("loaded");');
    writeFileSync(join(folder, 'protocol.mjs'), 'throw new Error("loaded");');
    writeFileSync(join(folder, 'lab.yaml'), readFileSync(join(folder, 'lab.yaml'), 'utf8').replace(': 5,', ': 500,'));
    const [submission] = (await grade(folder, quick)).submissions;
    expect(submission).toMatchObject({ error: null, maxPoints: 25 });
    expect(submission!.stages[0]!.scenarios[2]!.reason).toMatch(/^elected-by-majority: .* with 2 of 5 votes/);
  });

  it("grades a teacher's lab only if it is named", async () => {
    const lab = teachersLab();
    const folder = skeleton(lab);
    cpSync(join(root, 'test/platform/labs/solutions/raft'), folder, { recursive: true });
    await expect(grade(folder)).rejects.toThrow('The lab mine is not bundled');
    expect((await grade(folder, { lab, seeds: 1 })).submissions).toMatchObject([{ points: 7, maxPoints: 7 }]);
  });

  it('grades the other submissions if one exits, does not compile or is missing', async () => {
    const folders = [1, 2, 3, 4].map(() => solution('raft'));
    appendFileSync(join(folders[0]!, 'raft.mjs'), 'process.exit(0);');
    appendFileSync(join(folders[1]!, 'raft.mjs'), '}');
    rmSync(join(folders[2]!, 'raft.mjs'));
    expect((await grade(folders, { ...quick, jobs: 1 })).submissions).toMatchObject([
      { points: 0, error: expect.stringContaining('exited with code 0') },
      { points: 0, error: expect.stringContaining('SyntaxError') },
      { points: 0, error: expect.stringContaining('expected raft.mjs') },
      { points: 25, error: null },
    ]);
  });

  it('continues with the next scenario after the process dies', async () => {
    const folder = solution('raft', [['onStart() {', 'onStart() { if (this.nodes.length === 3) process.exit(1);']]);
    const [submission] = (await grade(folder, quick)).submissions;
    expect(submission!.stages[0]!.scenarios.map(({ points }) => points)).toEqual([0, 0, 10]);
  });

  it('stops a submission that hangs', async () => {
    const folder = solution('raft', [['onStart() {', 'onStart() { for (;;);']]);
    const report = await grade(folder, { lab: teachersLab(), timeout: '2s' });
    expect(report.submissions[0]!.points).toBe(0);
    expect(JSON.stringify(report)).toMatch(/no result after (2 s of CPU time|20 s)/);
  });

  it.runIf(isLong)('does not count time in which a submission gets no CPU', async () => {
    const sleep = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 11_000);';
    const folder = solution('raft', [['export default', `${sleep}\nexport default`]]);
    const report = await grade(folder, { lab: teachersLab(), seeds: 1, timeout: '10s' });
    expect(report.submissions).toMatchObject([{ points: 7, error: null }]);
  });

  it('grades TypeScript in several modules, and writes its pages', async () => {
    const folder = skeleton('raft', 'typescript');
    const source = readFileSync(join(solution('raft', [['this.votes.length < this.majority', 'false']]), 'raft.mjs'));
    writeFileSync(join(folder, 'roles.mts'), 'export enum Role { Leader }');
    writeFileSync(join(folder, 'raft.mts'), `import { Role } from './roles.mjs';\n${source}\nvoid (Role as unknown);`);
    const [submission] = (await grade(folder, { ...quick, outputDir: temporaryDirectory() })).submissions;
    expect(submission!.stages[0]!.scenarios).toMatchObject([{ points: 5 }, {}, { page: expect.any(String) }]);
  });

  it('gives no grade to a submission that was interrupted', async () => {
    const controller = new AbortController();
    const folder = solution('raft');
    const report = await grade(folder, { signal: controller.signal, onProgress: () => controller.abort() });
    expect(report).toMatchObject({ submissions: [], ungraded: [folder] });
  });

  it('reports a failure with its counterexample and page, in every format', async () => {
    const report = await grade(skeleton('raft'), { ...quick, seeds: '1@private', outputDir: temporaryDirectory() });
    const submission = { ...report.submissions[0]!, folder: '=cmd<1>' };
    const { page, seed } = submission.stages[0]!.scenarios[0]!;
    expect(seed).toBeGreaterThan(100);
    expect(existsSync(page!)).toBe(true);
    const format = (name: string) => gradeFormats[name]!({ ...report, submissions: [submission] }, plainPainter);
    expect(format('default')).toContain(`replay scenarios/election-quiet.yaml --seed ${seed}\nWatch:     ${page}`);
    expect(format('csv')).toBe(
      "submission,language,election,points,max_points,error\r\n'=cmd<1>,javascript,0,0,25,\r\n",
    );
    expect(format('junit')).toContain('tests="3" failures="3"');
    const { score, tests } = JSON.parse(format('gradescope'));
    expect([score, tests[0]]).toMatchObject([0, { name: 'election: election-quiet', score: 0, max_score: 5 }]);
  });
});
