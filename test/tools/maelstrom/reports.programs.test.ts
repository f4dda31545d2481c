import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { problemWithInterpreterLine } from '../../../src/io/script-header.ts';
import { explainMissedBound, whatWasMissed } from '../../../src/operations/jobs/explain/missed-bound.ts';
import { selectScenarios } from '../../../src/operations/load/select.ts';
import { formatTimeline } from '../../../src/report/counterexample/format-timeline.ts';
import { diagnose } from '../../../src/report/diagnosis/index.ts';
import { spaceTime } from '../../../src/report/diagnosis/space-time.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { seedsOf } from '../../../src/report/terminal/verdict.ts';
import { logLines } from '../../../src/tools/maelstrom/log.ts';
import { withScenarioFile } from '../../../src/tools/maelstrom/scenario-file.ts';
import type { FakeProgram } from '../../programs/external/fake-program.ts';
import { fieldsOf, loadTest } from './command-line.ts';

describe('the messages of clients', () => {
  const exchanged: string[] = [];
  const forgetful: FakeProgram = (io) => (message) => {
    const { src, body } = message;
    const response = { type: `${body.type}_ok`, in_reply_to: body.msg_id, messages: [], note: 'mine' };
    io.send(src, response);
    if (!['init', 'topology'].includes(body.type)) exchanged.push(JSON.stringify(body), JSON.stringify(response));
  };
  const scenario = loadTest(forgetful, '-w broadcast --node-count 1 --time-limit 1');
  const { result, record } = runSeed(scenario, 1, { record: true });
  const recorded = exchanged.splice(0);

  it('are logged as the program received and sent them', () => {
    const lines = [...logLines(record!.trace, { logNetRecv: true })];
    expect(recorded.length).toBeGreaterThan(4);
    expect(lines.map((line) => line.slice(line.indexOf('{')))).toEqual(recorded);
  });

  it('have their Maelstrom types and fields in counterexamples and timelines', () => {
    const { timeline } = diagnose(record!.trace, result.violations[0]!, []);
    const counterexample = spaceTime(timeline, plainPainter, 200).join('\n');
    expect(counterexample).toMatch(/n0 sends broadcast_ok to c1.*; on broadcast/);
    expect(counterexample).toMatch(/read_ok to c\d+ \(in_reply_to \d+, messages \[\], note mine\)/);
    const verbose = formatTimeline(record!.trace, { painter: plainPainter, columns: 200, verbose: true });
    expect(verbose).toMatch(/receives broadcast from c1 +message 0 msg_id \d+/);
    expect(counterexample + verbose).not.toMatch(/Request|Reply|session/);
  });

  it('keep the fields that traces have always had, and do not affect the hash', () => {
    expect(record!.trace.find(({ kind }) => kind === 'send')!.message).toMatchObject({ type: 'Request', session: 0 });
    expect(runSeed(scenario, 1).result.hash).toBe(result.hash);
  });
});

it.each([
  ['an error', { type: 'error', code: 11, text: 'busy' }, /generate is rejected .* on error \(code 11, text busy/],
  ['no response', null, /gives up on generate/],
])('a failed --availability shows the first request that got %s', (_, third, expected) => {
  const program: FakeProgram = (io) => {
    let requests = 0;
    return ({ src, body, reply }) => {
      if (body.type === 'init' || ++requests !== 3) reply({ id: requests });
      else if (third !== null) io.send(src, { ...third, in_reply_to: body.msg_id });
    };
  };
  const scenario = loadTest(program, '-w unique-ids --node-count 1 --time-limit 2 --availability total');
  const result = resultOfSeed(scenario, runSeed(scenario, 1).result);
  expect([result.verdict, seedsOf(result)]).toEqual(['fail', '1 check failed in 1 seed']);
  const { example, timeline } = explainMissedBound(scenario, whatWasMissed(result), false)!;
  expect(example).toMatch(/^seed 1: 1 of \d+ operations did not succeed/);
  expect(spaceTime(timeline, plainPainter, 200).join('\n')).toMatch(expected);
});

describe.skipIf(process.platform === 'win32')('an error in the generated scenario', () => {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-maelstrom-'));
  const failures = join(directory, 'failures');
  afterAll(() => rmSync(directory, { recursive: true }));

  async function errorOf(line: string, name: string, text: string, mode: number): Promise<string> {
    const path = relative('.', join(directory, name));
    writeFileSync(path, text, { mode });
    const run = async (file: string) => ({
      result: await selectScenarios([file], { overrides: [], bug: null, variant: null }, {}),
      hasPassed: true,
    });
    const error = await withScenarioFile(fieldsOf(line), { path, args: [] }, failures, run).catch((thrown) => thrown);
    expect(existsSync(failures)).toBe(false);
    return String(error.text).replaceAll(path, 'PATH');
  }

  it.each([
    ['main.go', 0o644, '--bin PATH is a Go source file: name the directory of its package'],
    ['a.py', 0o644, /--bin PATH is not executable: run chmod \+x PATH$/],
    ['b.py', 0o755, /--bin PATH has no interpreter line: .*env python3$/],
    ['a.wasm', 0o644, '--bin PATH '],
  ])('names --bin and the path as it was typed: %s', async (name, mode, expected) => {
    expect(await errorOf('-w echo', name, 'text', mode)).toMatch(expected);
  });

  it.each([
    ['#!/usr/bin/env python3\r\n', '--bin PATH has Windows line endings'],
    ['\uFEFF#!/usr/bin/env python3\n', '--bin PATH has a byte order mark'],
  ])('refuses a script that starts with %j', async (script, expected) => {
    expect(await errorOf('-w echo', 'c.py', script, 0o755)).toContain(expected);
  });

  it('accepts a carriage return that the interpreter may ignore', () => {
    for (const header of ['#!/usr/bin/perl -w\r\n', '#!/usr/bin/env -S node\r\n', '#!/bin/sh\necho\r\n'])
      expect(problemWithInterpreterLine('a', header)).toBeNull();
  });

  it.each(['--node-count 100000', '--concurrency 100000000', '--time-limit 999999999', '--max-txn-length 999999999'])(
    'names the flag %s',
    async (flag) => {
      const text = await errorOf(`-w txn-list-append ${flag}`, 'node', '#!/bin/sh\n', 0o755);
      expect(text).toMatch(new RegExp(`^error: ${flag.split(' ')[0]}: `));
    },
  );
});
