// Every reporter shows the same main figures, under the same names.
import { describe, expect, it } from 'vitest';
import { mainColumnsOf } from '../../src/report/main-figures.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { csv } from '../../src/report/reporters/csv.ts';
import { junitReport } from '../../src/report/reporters/junit.ts';
import { markdownReport } from '../../src/report/reporters/markdown.ts';
import type { ReportContext } from '../../src/report/reporters/reporter.ts';
import { summaryTable } from '../../src/report/terminal/summary.ts';
import { compareVariants } from '../../src/report/variants/comparison.ts';
import { swept } from './swept.ts';

const CLIENTS = 'clients: { count: 2, rate: 10/s }';
const crashOf = (protocol: string, fault: string, more = '') =>
  swept(`protocol: ${protocol}\nnodes: 3\nrun: { for: 4s }\nfaults: [{ ${fault}, for: 1500ms }]\n${more}`, [1, 2, 3]);

const raft = crashOf('raft', 'at: 1..2s, crash: leader', CLIENTS);
const commit = crashOf('two-phase-commit', 'at: 1..2s, crash: participant1', CLIENTS);
const backup = crashOf('primary-backup', 'at: 1..2s, crash: primary', CLIENTS);
const paxos = crashOf('paxos', 'at: 0..1ms, crash: n1');
const heartbeat = crashOf('heartbeat', 'at: 1..2s, crash: n1', 'network: { loss: 5% }');

describe.each([
  ['raft', raft, ['recovery-time.max', 'failover-time.p50', 'detection-time.p50', 'available-time.mean']],
  ['two-phase-commit', commit, ['recovery-time.p50', 'abort-rate.mean', 'goodput.mean', 'in-doubt-time.max']],
  ['primary-backup', backup, ['failover-time.p50', 'detection-time.p50', 'lost-writes.max']],
  ['paxos', paxos, ['quorum-to-decision-time.p50']],
  ['heartbeat', heartbeat, ['detection-time.p50', 'mistake-rate.mean']],
])('the main figures of %s', (_protocol, result, expected) => {
  const figures = mainColumnsOf([result]).map((column) => ({ ...column, text: column.cell(result) }));
  const nonzero = figures.filter(({ text }) => text !== '0');

  it('include those that its users ask for', () => {
    expect(figures.map(({ name }) => name)).toEqual(expect.arrayContaining(expected));
  });

  it('are in Markdown, JUnit and CSV', () => {
    const markdown = markdownReport([result]);
    expect(markdown).toContain(`| ${figures.map(({ text }) => text).join(' | ')} |`);
    const table = [...csv.report!([result], {} as ReportContext)].join('');
    for (const { figure, name, text } of figures) {
      expect(markdown).toContain(`| ${name} `);
      expect(junitReport([result])).toContain(`<property name="${name}" value="${text}"/>`);
      expect(table).toMatch(new RegExp(`,${figure.metric.name},.*,[^,]*${figure.statistic}[^,]*\r`));
    }
  });

  it('are the first rows of the table of variants', () => {
    const rows = compareVariants([result]).rows.slice(0, nonzero.length);
    expect(rows.map(({ cells }) => cells[0]!.text)).toEqual(nonzero.map(({ text }) => text));
  });

  it('are in the terminal report of the scenario, and in the table of several', () => {
    const table = summaryTable([result], plainPainter, 80).join('\n');
    for (const { figure, text } of nonzero) {
      expect(table).toContain(text);
      const [digits] = text.split(' ');
      const label = figure.metric.name.replace('in-doubt-time', '(in-doubt-time|in doubt)');
      for (const report of [result.report, result.verbose]) expect(report).toMatch(new RegExp(`${label}.* ${digits}`));
    }
  });
});

it("a table of several protocols gives none of them another's figure", () => {
  const goodput = mainColumnsOf([raft, commit]).find(({ name }) => name === 'goodput.mean')!;
  expect([raft, commit].map((result) => goodput.cell(result) !== '')).toEqual([false, true]);
});

it('a table of many scenarios names the figures that do not fit', () => {
  const lines = summaryTable(Array(13).fill(commit), plainPainter, 80);
  expect(lines.join(' ')).toMatch(/--reporter markdown for the columns that do not fit: .*in-doubt-time\.max/);
});

it('two values of one metric each name their statistic', () => {
  const bound = 'expect: { metrics: { available-time: { atLeast: 10% } } }';
  const result = crashOf('raft', 'at: 1..2s, crash: majority', `${CLIENTS}\n${bound}`);
  expect(result.report).toMatch(/available-time\.mean [\d.]+ %.*available-time at least 10 % +[\d.]+ % \(min\)/s);
  expect(markdownReport([result])).toMatch(/\| available-time\.min \|.*\| available-time\.mean \|/);
});
