// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders have this form
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isSupported } from '../programs/native/scenarios.ts';
import { COMMANDS } from './secrets/commands.ts';
import { everyReporter, projectWith } from './secrets/project.ts';

const DOTENV = 'API_KEY=FAKE-dotenv-1\nDB_PASSWORD=postgres\n';

describe.runIf(isSupported)('no output contains a secret', () => {
  it('of a native program, whose stored failure still fails', () => {
    const { read, run, leaks } = projectWith({
      '.env': DOTENV,
      'main.sh': `. "$(dirname "$0")/.env"
        said="$API_KEY $OF_FILE $OF_FLAG word $DB_PASSWORD"
        echo "printed $said"; echo "logged $said" >&2; echo "stored $said" > data
        exit 1`,
      'app.yaml': `scenario: app
protocol: { run: [sh, ./main.sh], speaks: sockets, env: { OF_FILE: FAKE-file-2 } }
nodes: 1
run: { for: 1s, seeds: 1 }`,
    });
    const artifact = 'splitbrain-failures/app-1.json';
    expect(run(['run', 'app.yaml', '--set', 'protocol.env.OF_FLAG=FAKE-flag-3', ...everyReporter('run')]).code).toBe(1);
    const replayed = run(['replay', artifact, '--trace', 'out/trace.ndjson'], { OF_FLAG: 'FAKE-flag-3' });
    expect(replayed.text).toContain('This run matches the artifact: hash');
    expect(read('out/trace.ndjson')).toContain('logged ${API_KEY} ${OF_FILE} ${OF_FLAG} word ${DB_PASSWORD}');
    expect(read('out/trace.ndjson')).toContain('"data":"stored ${API_KEY}');
    expect(leaks()).toEqual([]);
  });

  it('of a program for Maelstrom', () => {
    const script = '#!/bin/sh\n. "$(dirname "$0")/.env"\nread line\necho "$API_KEY word $DB_PASSWORD" >&2\nexit 1\n';
    const { directory, run, leaks } = projectWith({ '.env': DOTENV, 'node.sh': script }, COMMANDS.maelstrom);
    chmodSync(join(directory, 'node.sh'), 0o755);
    const flags = ['--bin', './node.sh', '--seed', '1'];
    const tested = run(['maelstrom', 'test', '-w', 'echo', ...flags, '--log-stderr', ...everyReporter('test')]);
    for (const { text } of [tested, run(['maelstrom', 'challenge', '1', ...flags])])
      expect(text).toContain('${API_KEY} word ${DB_PASSWORD}');
    expect(leaks()).toEqual([]);
  });
});
