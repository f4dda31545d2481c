import { describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../src/core/runner/scenario-result.ts';
import { githubReport } from '../../src/report/reporters/github.ts';
import { junitReport } from '../../src/report/reporters/junit.ts';
import { markdownReport } from '../../src/report/reporters/markdown.ts';
import { ndjson } from '../../src/report/reporters/ndjson.ts';
import { expectation, failed, leaderCrash, passed, resultOf, runOf } from './fixtures.ts';

const nasty = '<b> & "quotes" | `ticks` 100% a:b,c\u0007\ud800\nsecond line';
const hostile: ScenarioResult = resultOf([runOf(1)], {
  verdict: 'fail',
  expectations: [expectation('never', 'split-vote', { verdict: 'fail', detail: nasty, firstSeed: 1, line: 12 })],
});
const inconclusive: ScenarioResult = resultOf([runOf(1)], {
  verdict: 'inconclusive',
  neverFired: ['faults[0]'],
  expectations: [
    expectation('metric', 'detection-time', { verdict: 'inconclusive', detail: 'no samples', line: 9 }),
    expectation('sometimes', 'log-truncated', { verdict: 'not-judged', detail: 'in none of 1 seed' }),
  ],
});

/** Returns true if the tags are balanced and the text has no characters that XML forbids. */
function isWellFormed(xml: string): boolean {
  const open: string[] = [];
  const tag = /<(\/?)([a-z]+)((?: [a-z]+="[^"<]*")*)(\/?)>/gy;
  const [, declaration = ''] = /^(<\?xml version="1\.0" encoding="UTF-8"\?>\n)/.exec(xml) ?? [];
  for (let at = declaration.length; at < xml.length;) {
    tag.lastIndex = at;
    const match = tag.exec(xml);
    if (match === null) {
      const next = xml.indexOf('<', at);
      const text = xml.slice(at, next < 0 ? xml.length : next);
      if (next === at || /&(?!amp;|lt;|gt;|quot;|#\d+;)|>/.test(text)) return false;
      at = next < 0 ? xml.length : next;
      continue;
    }
    const [whole, closes, name = '', , empty] = match;
    if (closes !== '' && open.pop() !== name) return false;
    if (closes === '' && empty === '') open.push(name);
    at += whole.length;
  }
  return declaration !== '' && open.length === 0;
}

describe('the JUnit report', () => {
  const report = junitReport([passed, failed, inconclusive]);

  it('is well formed for any message', () => {
    expect(isWellFormed(report)).toBe(true);
    expect(isWellFormed(junitReport([hostile]))).toBe(true);
    expect(isWellFormed(junitReport([]))).toBe(true);
    expect(junitReport([hostile])).toContain('&lt;b&gt; &amp; &quot;quotes&quot;');
    for (const illegal of ['\u0007', '\ud800']) expect(junitReport([hostile])).not.toContain(illegal);
  });

  it('has correct counts', () => {
    const count = (what: RegExp) => [...report.matchAll(what)].length;
    const [, tests, failures, errors] =
      /<testsuites name="splitbrain" tests="(\d+)" failures="(\d+)" errors="(\d+)" time="0">/.exec(report)!;
    const skipped = [...report.matchAll(/<testsuite .* skipped="(\d+)" time="0">/g)].reduce(
      (sum, [, n]) => sum + Number(n),
      0,
    );
    expect(count(/<testcase /g)).toBe(Number(tests));
    expect(count(/<failure /g)).toBe(Number(failures));
    expect(count(/<error /g)).toBe(Number(errors));
    expect(count(/<skipped /g)).toBe(Number(skipped));
    expect([failures, errors, skipped]).toEqual(['2', '2', 1]);
  });

  it('includes the command that reproduces a failure', () => {
    expect(report).toContain('Reproduce: npx splitbrain replay scenarios/raft/leader-crash.yaml --seed 11');
  });
});

/** Extracts what CI services read: GitLab uses the class, name and text, and Jenkins uses the package and class. */
function shownBy(xml: string) {
  const plain = (text = '') =>
    text.replace(/&(lt|gt|quot|amp|#\d+);/g, (_, name: string) => {
      const named = { lt: '<', gt: '>', quot: '"', amp: '&' }[name];
      return named ?? String.fromCodePoint(Number(name.slice(1)));
    });
  const cases = xml.matchAll(
    /<testcase classname="([^"]*)" name="([^"]*)" file="[^"]*" time="0"(?:\/>|>\s*<(\w+)[^>]*>([^<]*)<)/g,
  );
  return [...cases].map(([, classname, name, status = 'success', text]) => {
    const qualified = plain(classname);
    const dot = qualified.lastIndexOf('.');
    const [inPackage, inClass] = [dot < 0 ? '(root)' : qualified.slice(0, dot), qualified.slice(dot + 1)];
    return { inPackage, inClass, name: plain(name), status, text: plain(text) };
  });
}

describe('the JUnit report as CI services show it', () => {
  const slow = { ...leaderCrash, file: './scenarios/v1.2/leader.crash.yaml', variant: 'loss=0.5%' };
  const late = { verdict: 'fail', detail: '1.2 s', line: 16, firstSeed: 7 } as const;
  const missed = resultOf([runOf(1)], {
    verdict: 'fail',
    scenario: slow,
    expectations: [
      expectation('metric', 'recovery-time.p99', late),
      expectation('metric', 'recovery-time.p99', { ...late, detail: '1.3 s' }),
    ],
  });

  it('names file, variant and reason', () => {
    const [, metric] = shownBy(junitReport([missed]));
    expect(metric).toMatchObject({
      inPackage: '(root)',
      inClass: 'scenarios/v1_2/leader_crash',
      name: 'raft-leader-crash[loss=0.5%]: metric recovery-time.p99',
      status: 'failure',
    });
    expect(metric!.text.split('\n').slice(0, 2)).toEqual([
      'raft-leader-crash[loss=0.5%]: metric recovery-time.p99: 1.2 s (expected at most 900 ms)',
      './scenarios/v1.2/leader.crash.yaml:16',
    ]);
  });

  it('gives every case a unique name, because GitLab drops duplicates', () => {
    const names = shownBy(junitReport([missed, passed, failed])).map(({ inClass, name }) => `${inClass} ${name}`);
    expect(new Set(names).size).toBe(names.length);
  });

  it('says what was violated', () => {
    const texts = shownBy(junitReport([failed])).map(({ text }) => text);
    expect(texts.filter((text) => text.includes('term 4 has two leaders'))).not.toEqual([]);
  });

  it('has a distinct name for each case, even if two suites have one name', () => {
    const names = shownBy(junitReport([passed, passed])).map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
  });

  it('uses only attributes in the Jenkins schema, and the file that GitLab reads', () => {
    const known: Readonly<Record<string, readonly string[]>> = {
      testsuites: ['name', 'time', 'tests', 'failures', 'errors'],
      testsuite: ['name', 'tests', 'failures', 'errors', 'time', 'skipped', 'timestamp', 'hostname', 'id', 'file'],
      property: ['name', 'value'],
      testcase: ['name', 'time', 'classname', 'group', 'file'],
      ...{ failure: ['type', 'message'], error: ['type', 'message'], skipped: ['type', 'message'] },
    };
    const report = junitReport([missed, passed, inconclusive]);
    for (const [, element = '', attributes = ''] of report.matchAll(/<(\w+)((?: \w+="[^"]*")*)/g)) {
      for (const [, name] of attributes.matchAll(/ (\w+)="/g)) expect(known[element], element).toContain(name);
    }
  });

  it('has no line that GitHub would interpret as a command in its log', () => {
    const detail = '::error::no error ##[warning]no warning';
    const [first] = missed.expectations;
    const report = junitReport([{ ...missed, expectations: [{ ...first!, name: '\n::error::x', detail }] }]);
    expect(report).not.toMatch(/^\s*::|##\[/m);
    expect(shownBy(report)[1]!.text).toContain(detail);
  });
});

describe('"GitHub\'s limits"', () => {
  const unmet = (count: number, level: 'fail' | 'inconclusive', name: string): ScenarioResult =>
    resultOf([runOf(1)], {
      verdict: level,
      scenario: { ...leaderCrash, name },
      expectations: Array.from({ length: count }, (_, index) =>
        expectation('metric', `m${index}`, { verdict: level, detail: 'missed 共'.repeat(20), line: index + 1 }),
      ),
    });
  const linesOf = (report: string, command: string) => report.split('\n').filter((line) => line.startsWith(command));

  it('keep ten annotations per kind, starting with the first of each scenario, and count the rest', () => {
    const report = githubReport([
      unmet(12, 'fail', 'many'),
      unmet(3, 'fail', 'few'),
      unmet(11, 'inconclusive', 'open'),
    ]);
    expect(linesOf(report, '::error ')).toHaveLength(10);
    expect(linesOf(report, '::warning ')).toHaveLength(10);
    expect(linesOf(report, '::error ').filter((line) => line.includes('title=few'))).toHaveLength(3);
    expect(linesOf(report, '::notice ')).toEqual([expect.stringContaining('5 errors and 1 warning that did not fit')]);
    expect(linesOf(githubReport([unmet(10, 'fail', 'ten')]), '::notice')).toEqual([]);
  });

  it.each([
    [0, 10, 10, undefined],
    [0, 11, 9, '2 notices'],
    [11, 9, 9, '1 error'],
    [11, 10, 9, '1 error and 1 notice'],
  ])('count each omitted annotation, of %i errors and %i notices', (errors, notices, shown, omitted) => {
    const skipped = Array.from({ length: notices }, () => ({ ...leaderCrash, skip: { reason: 'too slow' } }));
    const report = githubReport([unmet(errors, 'fail', 'many')], { skipped });
    expect(linesOf(report, '::notice file=')).toHaveLength(shown);
    expect(/the other (.*) that did not fit/.exec(report)?.[1]).toBe(omitted);
  });

  it('keep the summary within its size limit, with failures first', () => {
    const results = [
      ...Array.from({ length: 40 }, (_, index) => unmet(1, 'inconclusive', `open-${index}`)),
      unmet(1, 'fail', 'broken'),
    ];
    const whole = markdownReport(results);
    const size = new TextEncoder().encode(whole).length;
    expect(markdownReport(results, { mostBytes: size })).toBe(whole);
    for (const mostBytes of [size - 1, 6_000, 1_500, 10, -5]) {
      const report = markdownReport(results, { mostBytes });
      expect(new TextEncoder().encode(report).length).toBeLessThanOrEqual(Math.max(0, mostBytes));
      if (mostBytes < 1_000) continue;
      expect(report).toMatch(/_Omitted to fit the size limit: \d+ rows? of the table, details of \d+ scenarios?\._/);
      expect(report).toContain('### ✖ fail: broken');
    }
  });
});

describe('the GitHub report', () => {
  it('is empty if everything passed', () => {
    expect(githubReport([passed])).toBe('');
  });

  it('annotates the line of the expectation, with one command per line', () => {
    expect(githubReport([hostile], { pathOf: (file) => `sub/${file}` })).toBe(
      '::error file=sub/scenarios/raft/leader-crash.yaml,line=12,title=raft-leader-crash::never split-vote: ' +
        '<b> & "quotes" | `ticks` 100%25 a:b,c\\x07\\u{d800}%0A' +
        'Reproduce: npx splitbrain replay scenarios/raft/leader-crash.yaml --seed 1\n',
    );
  });

  it('reports violations, and warns about expectations that could not be checked', () => {
    expect(githubReport([failed])).toContain('::error file=scenarios/raft/leader-crash.yaml,line=1,');
    expect(githubReport([failed])).toContain('term 4 has two leaders');
    const warnings = githubReport([inconclusive]).trim().split('\n');
    expect(warnings.map((line) => line.split(' ')[0])).toEqual(['::warning', '::warning']);
    expect(warnings[1]).toContain('never fired: faults[0]');
  });

  it('reports a failure that matches no expectation', () => {
    const [violation] = failed.evidence.firstFailure === null ? [] : [failed.evidence.firstFailure.violation];
    const thrown = { ...violation!, property: 'exception', message: 'it threw' };
    const result = resultOf([runOf(3, { verdict: 'fail', violations: [thrown] })], { expectations: [] });
    expect(githubReport([result])).toMatch(
      /^::error .*::exception: it threw%0AReproduce: .* --seed 3 --around violation\n$/,
    );
  });
});

describe('the Markdown report', () => {
  it('has a row for each scenario and a trace of each failure', () => {
    expect(markdownReport([passed, failed, inconclusive])).toMatchSnapshot();
  });

  it('escapes text that would break the layout', () => {
    const report = markdownReport([hostile]);
    expect(report).toContain('\\<b\\> & "quotes" \\| \\`ticks\\`');
    expect(report).not.toMatch(/^second line/m);
  });
});

describe('the JSON Lines report', () => {
  it('has one object per line, with the fields of the JSON report', () => {
    const lines = [ndjson.lines.head('1.2.3'), ndjson.lines.run(leaderCrash, runOf(7)), ndjson.lines.scenario(passed)];
    expect(lines.every((line) => line.endsWith('}\n') && !line.slice(0, -1).includes('\n'))).toBe(true);
    const [head, run, scenario] = lines.map((line) => JSON.parse(line));
    expect(head).toEqual({ type: 'head', schemaVersion: 2, tool: { name: 'splitbrain', version: '1.2.3' } });
    expect(run).toMatchObject({ type: 'run', scenario: 'raft-leader-crash', variant: null, seed: 7, verdict: 'pass' });
    expect(scenario).toMatchObject({ type: 'scenario', name: 'raft-leader-crash', seeds: { run: 200 } });
  });
});
