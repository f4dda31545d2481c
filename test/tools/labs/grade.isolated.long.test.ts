import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { plainPainter } from '../../../src/report/painter.ts';
import { gradeFormats } from '../../../src/tools/labs/report/formats.ts';
import { library } from '../../api/built.ts';
import { root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sampled } from '../../size.ts';
import { shortcuts } from './shortcuts.ts';
import { studentBugs } from './student-bugs.ts';
import { partOfLab, sizedLab, skeleton, solution } from './submissions.ts';

const { createLab, grade } = library;
const quick = { lab: sizedLab('raft'), stage: 'election', seeds: 1 };

/** A teacher's copy of the Raft lab, with one scenario. */
function teachersLab(stages = '{ warm-up: { election-quiet: 7 } }'): string {
  const lab = join(temporaryDirectory(), 'lab');
  cpSync(join(root, 'labs/raft'), lab, { recursive: true });
  const manifest = `lab: mine\nabout: A copy.\nlanguages: { javascript: { submit: [raft.mjs] } }\nstages: ${stages}\n`;
  writeFileSync(join(lab, 'lab.yaml'), manifest);
  return lab;
}

describe('the command that `lab` advises', () => {
  const advised = (lab: string, directory: string) => {
    const { stderr } = splitbrain(['lab', lab, '-o', 'handout'], { directory });
    return /splitbrain (grade .*)/.exec(stderr)![1]!;
  };

  it("grades the handout of a teacher's lab", () => {
    const directory = dirname(teachersLab());
    const { code, stdout } = splitbrain([...advised('./lab', directory).split(' '), '--seeds', '1'], { directory });
    expect([code, stdout]).toEqual([1, expect.stringContaining('warm-up')]);
  });

  it('does not name a bundled lab', () => {
    expect(advised('raft', temporaryDirectory())).toBe('grade handout');
  });
});

describe('createLab', () => {
  it('refuses unknown labs and languages by name, and never overwrites a file', () => {
    expect(() => createLab('zab')).toThrow("There is no lab 'zab'");
    expect(() => createLab('raft', { language: 'rust' })).toThrow("The lab raft is not available in 'rust'");
    expect(() => createLab('raft', { output: skeleton('raft') })).toThrow('already exists');
  });

  it('names the place of an error in a manifest', () => {
    expect(() => createLab(teachersLab('{ a: { election-quiet: many } }'))).toThrow('stages.a.election-quiet');
    expect(() => createLab(teachersLab('{ a: { absent: 1 } }'))).toThrow('scenarios/absent.yaml is missing');
  });
});

describe('grade', () => {
  it("refuses the use of Node's other modules, but not their import", async () => {
    const gradeWith = async (edits: [string, string][]) => {
      const folder = solution('raft', edits);
      appendFileSync(join(folder, 'raft.mjs'), "import fs, { existsSync } from 'node:fs';\nimport 'perf_hooks';\n");
      return (await grade(folder, { ...quick, lab: teachersLab(), stage: undefined })).submissions[0]!;
    };
    expect(await gradeWith([])).toMatchObject({ error: null, points: 7 });
    const written = join(temporaryDirectory(), 'written');
    const write = `fs.writeFileSync(${JSON.stringify(written)}, '')`;
    const atTop = await gradeWith([['export ', `${write};\nexport `]]);
    expect(JSON.stringify(atTop)).toContain("cannot use 'node:fs'");
    const count = 'this.votes.length < this.majority';
    for (const use of ["existsSync('absent')", write]) {
      const { points, stages } = await gradeWith([[count, `${use} || ${count}`]]);
      expect([points, stages[0]!.scenarios[0]!.reason]).toEqual([0, expect.stringContaining("cannot use 'node:fs'")]);
    }
    expect(existsSync(written)).toBe(false);
  });

  it('is not the first to mention a forbidden module, because run warns about it', () => {
    const directory = solution('raft');
    appendFileSync(join(directory, 'raft.mjs'), "import './debug.mjs';\nimport 'node:util';\n");
    writeFileSync(join(directory, 'debug.mjs'), "import 'node:fs';");
    const { code, stderr } = splitbrain(['run', 'scenarios/election-quiet.yaml', '--seed', '1'], { directory });
    expect([code, stderr.match(/\S+ imports '.*?'/g)]).toEqual([0, ["debug.mjs imports 'node:fs'"]]);
  });

  it('runs top-level await again for each server, and refuses to wait for a timer', async () => {
    const gradeWith = async (preamble: string) => {
      const folder = solution('raft', [
        ['export default', `${preamble}\nexport default`],
        ['onStart() {', 'onStart() { if (++own.starts !== 1) throw new Error("shared");'],
      ]);
      writeFileSync(join(folder, 'state.mjs'), 'export default await (async () => ({ starts: await 0 }))();');
      return (await grade(folder, { lab: teachersLab(), seeds: 1 })).submissions[0]!;
    };
    const imports = "const [{ default: own }] = await Promise.all([import('./state.mjs'), import('node:fs')]);";
    expect(await gradeWith(imports)).toMatchObject({ error: null, points: 7 });
    const sleeps = await gradeWith(`${imports}\nawait new Promise((resolve) => setTimeout(resolve, 1));`);
    expect([sleeps.points, JSON.stringify(sleeps)]).toEqual([0, expect.stringContaining('cannot wait for a timer')]);
  });

  it("ignores the student's scenarios, checks and manifest", async () => {
    const folder = solution('raft', [['this.votes.length < this.majority', 'false']]);
    const lenient = 'scenario: easy\nprotocol: raft\nrun: { for: 1s }\n';
    for (const name of ['quiet', 'isolation', 'unreliable'])
      writeFileSync(join(folder, `scenarios/election-${name}.yaml`), lenient);
    writeFileSync(join(folder, 'checks.mjs'), 'throw new Error("loaded");');
    writeFileSync(join(folder, 'protocol.mjs'), 'throw new Error("loaded");');
    writeFileSync(join(folder, 'lab.yaml'), readFileSync(join(folder, 'lab.yaml'), 'utf8').replace(': 5,', ': 500,'));
    const [submission] = (await grade(folder, { ...quick, lab: undefined })).submissions;
    expect(submission).toMatchObject({ error: null, maxPoints: 25 });
    expect(submission!.stages[0]!.scenarios[2]!.reason).toMatch(/^elected-by-majority: .* with 2 of 5 votes/);
  });

  it("grades a teacher's lab only if it is named", async () => {
    const lab = teachersLab();
    const folder = skeleton(lab);
    cpSync(join(root, 'test/tools/labs/solutions/raft'), folder, { recursive: true });
    await expect(grade(folder)).rejects.toThrow('The lab mine is not bundled');
    expect((await grade(folder, { lab, seeds: 1 })).submissions).toMatchObject([{ points: 7, maxPoints: 7 }]);
  });

  it("takes no points for a lab's fault that has no effect on the submission", async () => {
    const lab = teachersLab();
    const file = join(lab, 'scenarios/election-quiet.yaml');
    appendFileSync(file, '\nfaults: [{ at: 1s, heal: all }]\n');
    const folder = solution('raft');
    cpSync(file, join(folder, 'scenarios/idle.yaml'));
    const ordinary = await library.run(join(folder, 'scenarios/idle.yaml'), { seeds: 2, jobs: 1 });
    expect(ordinary.verdict).toBe('inconclusive');
    const reasons = ordinary.scenarios[0]!.diagnostics.filter(({ severity }) => severity !== 'note');
    expect(reasons).toMatchObject([{ code: 'no-effect' }]);
    expect((await grade(folder, { lab, seeds: 2 })).submissions).toMatchObject([{ points: 7, maxPoints: 7 }]);
  });

  it("lets a lab's own files use all of Node, and still isolates the submission", async () => {
    const lab = teachersLab();
    // Release 0.3.0 placed no limits on these files.
    const preamble = `import { readFile } from 'node:fs/promises';
      await readFile(new URL('./lab.yaml', import.meta.url));\n`;
    for (const file of ['checks.mjs', 'languages/javascript/protocol.mjs'])
      writeFileSync(join(lab, file), preamble + readFileSync(join(lab, file), 'utf8'));
    writeFileSync(join(lab, 'limit.mjs'), `${preamble}export default 1;`);
    const folder = solution('raft', [
      ['export default', "import limit from './limit.mjs';\nlet starts = 0;\nexport default"],
      ['onStart() {', 'onStart() { if (++starts !== limit) throw new Error("shared");'],
    ]);
    expect((await grade(folder, { lab, seeds: 1 })).submissions).toMatchObject([{ points: 7, error: null }]);
  });

  it("reports an exception with only the student's frames and file names", async () => {
    const folder = solution('raft', [['this.votes = [this.id];', 'this.absent.push(1);']]);
    const [submission] = (await grade(folder, { lab: teachersLab(), seeds: 1 })).submissions;
    const { reason, text } = submission!.stages[0]!.scenarios[0]!;
    for (const report of [reason!, text])
      expect(report.match(/\bat \S+ \(.*/g)).toEqual([
        expect.stringMatching(/^at Raft.onElectionTimeout \(raft\.mjs:\d+:\d+\)$/),
      ]);
  });

  it('finds a bug that needs several view changes, and saves a short schedule that repeats it', async () => {
    const { edits } = studentBugs['primary-backup']!.find(({ name }) => name === 'restores only a longer state')!;
    const options = { stage: 'fencing', seeds: 1, outputDir: temporaryDirectory() };
    const lab = partOfLab(sizedLab('primary-backup', 300_000), ['fencing-suspicion']);
    const [submission] = (await grade(solution('primary-backup', edits), { ...options, lab })).submissions;
    const { reason, reproduce } = submission!.stages[0]!.scenarios[0]!;
    expect(reason).toMatch(/^append-only: /);
    const file = /\S+explored\.json/.exec(reproduce!.here)![0];
    expect(JSON.parse(readFileSync(file, 'utf8')).schedule.steps.length).toBeLessThan(120);
    expect(splitbrain(['replay', file])).toMatchObject({
      code: 1,
      stderr: '',
      stdout: expect.stringContaining('append-only'),
    });
  });

  it.each([
    ['starts with a dummy entry', 'onStart() { if (this.shifted.length === 0) this.shifted.append({ term: 0 });'],
    ['is never stored', 'onStart() {'],
  ])('does not apply log-safety to a log that %s', async (_, start) => {
    const folder = solution('raft', [
      [
        "log = this.disk.log('log');",
        `shifted = this.disk.log('log');
        log = { entries: [], firstIndex: 1, get length() { return this.entries.length; },
          at: (index) => this.log.entries[index - 1], slice: (first, last) => this.log.entries.slice(first - 1, last),
          append: (entry) => { this.log.entries.push(entry); if (this.shifted.length > 0) this.shifted.append(entry); },
          truncate: (length) => { this.log.entries.splice(length); this.shifted.truncate(length + 1); } };`,
      ],
      ['onStart() {', start],
    ]);
    const lab = teachersLab('{ a: { replication-partitions: 1 } }');
    expect((await grade(folder, { lab, seeds: 1 })).submissions).toMatchObject([{ points: 1 }]);
  });

  it('grades the other submissions if one exits, does not compile or is missing', async () => {
    const folders = [1, 2, 3, 4].map(() => solution('raft'));
    appendFileSync(join(folders[0]!, 'raft.mjs'), 'process.exit(0);');
    appendFileSync(join(folders[1]!, 'raft.mjs'), '}');
    rmSync(join(folders[2]!, 'raft.mjs'));
    expect((await grade(folders, { lab: teachersLab(), seeds: 1, jobs: 1 })).submissions).toMatchObject([
      { points: 0, error: expect.stringContaining('exited with code 0') },
      { points: 0, error: expect.stringMatching(/raft\.mjs:\d+:1: Unexpected/) },
      { points: 0, error: expect.stringContaining('expected raft.mjs') },
      { points: 7, error: null },
    ]);
  });

  it('continues with the next scenario after the process dies', async () => {
    const folder = solution('raft', [['onStart() {', 'onStart() { if (this.nodes.length === 3) process.exit(1);']]);
    const lab = teachersLab('{ a: { election-quiet: 1, election-unreliable: 10 } }');
    const [submission] = (await grade(folder, { lab, seeds: 1 })).submissions;
    expect(submission!.stages[0]!.scenarios.map(({ points }) => points)).toEqual([0, 10]);
  });

  it.each(['new Array(1000).fill(1)', 'Buffer.alloc(2 ** 20, 1)'])('stops a loop that keeps each %s', async (value) => {
    const loop = `for (const kept = []; this.nodes.length === 3; ) kept.push(${value});`;
    const lab = teachersLab('{ a: { election-quiet: 1 }, b: { election-unreliable: 10 } }');
    const report = await grade(solution('raft', [['onStart() {', `onStart() { ${loop}`]]), { lab, seeds: 1 });
    expect(report.submissions[0]!.points).toBe(10);
    expect(report.submissions[0]!.stages[0]!.scenarios[0]!.reason).toContain('400 MB of memory');
  });

  it('grades the only subfolder of a submission, but does not choose between two', async () => {
    const folder = join(solution('raft'), '..');
    mkdirSync(join(folder, '__MACOSX'));
    const { submissions } = await grade(folder, { lab: teachersLab(), seeds: 1 });
    expect(submissions).toMatchObject([{ folder, points: 7 }]);
    cpSync(solution('raft'), join(folder, 'other'), { recursive: true });
    expect((await grade(folder, quick)).submissions[0]!.error).toContain('no solution');
  });

  it.runIf(process.platform === 'linux')('grades the rest of a class if submissions cannot be read', async () => {
    const folders = [temporaryDirectory(), solution('raft'), solution('raft'), solution('raft')];
    mkdirSync(Buffer.from(`${folders[0]}/Lösung`, 'latin1'));
    mkdirSync(Buffer.from(`${folders[1]}/Lösung`, 'latin1'));
    writeFileSync(Buffer.from(`${folders[2]}/Lösung.mjs`, 'latin1'), '');
    const unreadable = { points: 0, error: expect.stringMatching(/^Cannot read .*sung/) };
    const { submissions } = await grade(folders, { lab: teachersLab(), seeds: 1 });
    expect(submissions).toMatchObject([unreadable, unreadable, unreadable, { points: 7 }]);
  });

  it('tells Gradescope why a submission cannot be graded', () => {
    const directory = solution('raft');
    const lab = teachersLab();
    const manifest = join(lab, 'lab.yaml');
    writeFileSync(manifest, readFileSync(manifest, 'utf8').replace('[raft.mjs]', '[raft.mjs], build: [absent-tool]'));
    expect(splitbrain(['grade', '.', '--lab', lab, '--reporter', 'gradescope=out.json'], { directory }).code).toBe(2);
    const results = JSON.parse(readFileSync(join(directory, 'out.json'), 'utf8'));
    expect(results).toMatchObject({ score: 0, output: expect.stringContaining("no program 'absent-tool'") });
  });

  const LATE_CALLS = [
    'setTimeout(() => this.onElectionTimeout(), 150_000)',
    'setInterval(() => this.onElectionTimeout(), 50)',
    'Promise.resolve().then(() => this.onElectionTimeout())',
  ];

  it.each(sampled(LATE_CALLS, 2))("names the student's line that calls %s", async (call) => {
    const folder = solution('raft', [['onStart() {', `onStart() { ${call};`]]);
    const lines = readFileSync(join(folder, 'raft.mjs'), 'utf8').split('\n');
    const [submission] = (await grade(folder, { lab: teachersLab(), seeds: 1 })).submissions;
    const { reason } = submission!.stages[0]!.scenarios[0]!;
    expect(reason).toContain('ran after its handler had returned');
    expect(reason).toContain(`raft.mjs:${lines.findIndex((line) => line.includes(call)) + 1}:`);
  });

  it.each([
    ['in milliseconds', '150', ['The timer Idle was set to 150 µs']],
    ['in microseconds', '150_000', []],
    ['that is short only once', 'this.now() === 0 ? 150 : 150_000', []],
    ['that expires at once', '0', []],
  ])('hints only at the wrong unit, and takes no points for a timer %s', async (_, delay, hints) => {
    const idle = `idle = 0; onIdleTimeout() { if (++this.idle < 20) this.setTimer('Idle', ${delay}); }`;
    const folder = solution('raft', [['onStart() {', `${idle}\nonStart() { this.onIdleTimeout();`]]);
    const warnings: string[] = [];
    const report = await grade(folder, { lab: teachersLab(), seeds: 1, onWarning: (text) => warnings.push(text) });
    expect(warnings).toEqual(hints.map((hint) => expect.stringContaining(hint)));
    const results = JSON.parse(gradeFormats.gradescope!(report, plainPainter)!);
    expect(results).toMatchObject({ score: 7, output: expect.stringContaining(hints[0] ?? '') });
  });

  it('says which searches were skipped, and why', async () => {
    const folder = solution('raft', [['onStart() {', "onIdleTimeout() {}\nonStart() { this.work('Idle', 10);"]]);
    const lab = teachersLab('{ a: { election-isolation: 1 } }\nsearch: { election-isolation: { reorder: 2000 } }');
    const report = await grade(folder, { lab, seeds: 1 });
    expect(report.submissions[0]!.points).toBe(1);
    expect(gradeFormats['default']!(report, plainPainter)).toMatch(/reorder search was skipped, because .*work\(\)/);
  });

  it('says so if a search gives up because its violations do not replay', async () => {
    const shares = "onStart() { first ??= this.id; if (first !== this.id) throw new Error('shared');";
    const folder = solution('raft', [['onStart() {', shares]]);
    appendFileSync(join(folder, 'raft.mjs'), 'let first;\n');
    const lab = teachersLab('{ a: { election-isolation: 1 } }\nsearch: { election-isolation: { reorder: 20000 } }');
    const report = await grade(folder, { lab, seeds: 1 });
    expect(report.submissions[0]!.points).toBe(1);
    expect(gradeFormats['default']!(report, plainPainter)).toMatch(
      /search was skipped, because its first 20 violations/,
    );
  });

  it('stops a submission that hangs', async () => {
    const folder = solution('raft', [['onStart() {', 'onStart() { for (;;);']]);
    const report = await grade(folder, { lab: teachersLab(), timeout: '1s' });
    expect(report.submissions[0]!.points).toBe(0);
    expect(JSON.stringify(report)).toMatch(/no result after (1 s of CPU time|10 s)/);
  });

  it('does not count time in which a submission gets no CPU', async () => {
    const sleep = 'if (!this.id) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6000);';
    const folder = solution('raft', [['onStart() {', `onStart() { ${sleep}`]]);
    const report = await grade(folder, { lab: teachersLab(), seeds: 1, timeout: '5s' });
    expect(report.submissions).toMatchObject([{ points: 7, error: null }]);
  });

  it('retries a scenario whose process was killed, and gives no mark if that keeps happening', async () => {
    const killed = (times: number) => {
      const count = JSON.stringify(join(temporaryDirectory(), `kills-${times}`));
      const kill = `const fs = process.getBuiltinModule('fs'); fs.appendFileSync(${count}, '.');
        if (fs.statSync(${count}).size <= ${times}) process.kill(process.pid, 'SIGKILL');`;
      return solution('raft', [['onStart() {', `onStart() { ${kill}`]]);
    };
    const folders = [killed(1), killed(3)];
    const report = await grade(folders, { lab: teachersLab(), seeds: 1, jobs: 1 });
    expect(report).toMatchObject({ submissions: [{ points: 7, error: null }], ungraded: [folders[1]] });
    expect(gradeFormats.csv!(report, plainPainter)).toMatch(/,,,,Not graded\.\r\n$/);
  });

  it.each([
    ['has a syntax error', (file: string) => appendFileSync(file, '\nclass {'), /replication\.mjs:\d+:7: Expected/],
    ['is missing', (file: string) => rmSync(file), /replication\.mjs is missing/],
  ])('keeps the points of one stage if the file of another %s', async (_, spoil, message) => {
    const folder = solution('primary-backup');
    spoil(join(folder, 'replication.mjs'));
    expect((await grade(folder, { seeds: 1 })).submissions).toMatchObject([
      { points: 20, error: expect.stringMatching(message) },
    ]);
  });

  it('gives each start of a server its own variables, static fields and globals', async () => {
    const top = 'let starts = 0; class Counter { static starts = 0; } globalThis.count ??= 0;';
    const check = 'if (++starts + ++Counter.starts + ++count !== 3) throw new Error("shared");';
    const folder = solution('raft', [
      ['export default', `${top}\nexport default`],
      ['onStart() {', `onStart() { ${check}`],
    ]);
    const lab = teachersLab('{ a: { persistence-outage: 1 } }');
    expect((await grade(folder, { lab, seeds: 1 })).submissions).toMatchObject([{ points: 1 }]);
  });

  it('names the variable through which servers communicate', async () => {
    const folder = solution('paxos');
    const shortcut = shortcuts.paxos!.find(({ name }) => name === 'shares a module variable')!;
    writeFileSync(join(folder, 'synod.mjs'), shortcut.files['synod.mjs']!);
    const [submission] = (await grade(folder, { stage: 'single-decree' })).submissions;
    expect(submission!.stages[0]!.scenarios[0]!.reason).toContain('relies on shared memory (table)');
  });

  it('prints commands that repeat a seed and a schedule, even if the folder has no scenarios', async () => {
    const directory = temporaryDirectory();
    const { edits } = studentBugs.paxos!.find(({ name }) => name === 'counts a vote for an earlier ballot')!;
    const folders = { search: solution('paxos', edits), seed: skeleton('paxos') };
    for (const [name, folder] of Object.entries(folders)) {
      const lab = partOfLab(join(root, 'labs/paxos'), [name === 'seed' ? 'decree-basic' : 'decree-contention']);
      cpSync(join(folder, 'synod.mjs'), join(directory, name, 'synod.mjs'));
      const args = ['grade', name, '--lab', lab, '--stage', 'single-decree', '--seeds', '1'];
      const [, command] = /^Reproduce: npx splitbrain (.*)$/m.exec(splitbrain(args, { directory }).stdout)!;
      expect(command).toMatch(name === 'seed' ? /--seed 1/ : /explored\.json$/);
      expect(splitbrain(command!.split(' '), { directory })).toMatchObject({ code: 1, stderr: '' });
    }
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
    // Gradescope rejects a file without a score.
    expect(gradeFormats.gradescope!(report, plainPainter)).toBeNull();
  });

  it('reports a failure with its counterexample and page, in every format', async () => {
    const report = await grade(skeleton('raft'), { ...quick, seeds: '1@private', outputDir: temporaryDirectory() });
    const submission = { ...report.submissions[0]!, folder: '=cmd<1>' };
    const { page, seed } = submission.stages[0]!.scenarios[0]!;
    expect(seed).toBeGreaterThan(100);
    expect(existsSync(page!)).toBe(true);
    const format = (name: string) => gradeFormats[name]!({ ...report, submissions: [submission] }, plainPainter)!;
    expect(format('default')).toContain(`/scenarios/election-quiet.yaml --seed ${seed}\nWatch:     ${page}`);
    expect(format('csv')).toBe(
      "submission,language,election,points,max_points,error\r\n'=cmd<1>,javascript,0,0,25,\r\n",
    );
    expect(format('junit')).toContain('tests="3" failures="3"');
    const { score, tests } = JSON.parse(format('gradescope'));
    expect([score, tests[0]]).toMatchObject([0, { name: 'election: election-quiet', score: 0, max_score: 5 }]);
    expect(tests[0].output).toMatch(/Reproduce: npx splitbrain replay scenarios\/election-quiet\.yaml --seed \d+$/);
  });
});
