// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders have this form

import { rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { createProgram } from '../../src/cli/program.ts';
import { sampled, sized } from '../size.ts';
import { COMMANDS, WITHOUT_SECRETS } from './secrets/commands.ts';
import { everyReporter, projectWith } from './secrets/project.ts';

const FLAG = ['--set', 'protocol.env.OF_FLAG=FAKE-flag-1'];

/** Values that a shell, a report or a layout escapes or changes. */
const AWKWARD_VALUES = [
  'FAKE"quoted',
  "FAKE'a$postrophe",
  'FAKE-one\nFAKE-two',
  'FAKE  FAKE',
  'FAKE\tFAKE\x1b',
  '*FAKE|`<& #\\FAKE',
  'FAKE-at-end\\',
];

const PROGRAMS = {
  '.env': `OF_DOTENV='FAKE_dot/env "2" <é>'\nLONG=FAKE${'x'.repeat(120)}\nNODE_ENV=production\nDB_PASSWORD=postgres\n`,
  'keys.json': '{ "key": "FAKE-import-3", "port": 3000 }',
  'api.mjs': `import http from 'node:http';
    import keys from './keys.json' with { type: 'json' };
    http.createServer((_, reply) => reply.writeHead(500, { 'set-cookie': 'id=' + keys.key }).end()).listen(keys.port);`,
  'client.mjs': `import { readFileSync } from 'node:fs';
    const [, key, long] = /'(.*)'\\nLONG=(.*)/.exec(readFileSync('.env', 'utf8'));
    const { OF_FILE, OF_FLAG, DATABASE_URL } = process.env;
    console.log(JSON.stringify(Buffer.from(OF_FILE)), key, OF_FILE, OF_FLAG, new URL(DATABASE_URL).password);
    const headers = { authorization: 'Bearer FAKE-header-4' };
    await fetch('http://api:3000/?key=' + encodeURIComponent(key), { method: 'POST', headers, body: long });
    console.error('word postgres');
    await fetch('http://api:3000/?word=postgres', { method: 'POST', body: '{"word":"postgres"}' });
    throw new Error(JSON.stringify({ word: 'postgres', key, url: encodeURIComponent(key), OF_FILE, OF_FLAG }));`,
  'app.yaml': `scenario: production-app # FAKE-comment-5
protocol:
  main: { api: ./api.mjs, client: ./client.mjs }
  env: { OF_FILE: FAKE-file-6, DATABASE_URL: 'postgres://app:FAKE-url-7@db/shop', PEERS: '["client1"]' }
run: { for: 1s, seeds: ${sized(1, 2)} }
`,
};

const PRESET = `scenario: pasted
# FAKE-comment-8
protocol:
  preset: patroni
  postgresql: { authentication: { superuser: { password: FAKE-pasted-9 } } }
faults: [{ at: 2s, kill: primary, for: settle }]
run: { for: 5s, settle: 1s, seeds: 1 }
expect: { eventually: [{ progress: true, within: 1s, after: kill }] }
`;

/** A protocol file is not simulated, so it reads the real `.env` file and prints to the real streams. */
const PROTOCOL_FILE = {
  '.env': 'API_KEY=FAKE-dotenv-1\nDB_PASSWORD=postgres\n',
  'leaky.mjs': `import { defineProtocol, Node } from 'splitbrain';
    const [, key, , word] = process.getBuiltinModule('node:fs').readFileSync('.env', 'utf8').split(/[=\\n]/);
    console.log('loaded with', key, 'word', word);
    class Leaky extends Node {
      onStart() { this.send(this.id, { type: 'Hello', key, word }); }
      onHello() {
        for (const text of ['first', 'second']) this.observe({ kind: 'console:output', text: text + ' ' + key });
        if (process.send) process.stdout.write('a worker has ' + key);
      }
    }
    export default defineProtocol({ name: 'leaky', about: 'Leaks.', nodes: 1, node: Leaky, receives: { Hello: true }, timers: {} });`,
};

const lessonWith = (protocol: string) => `# Keys

A node sends its key.

## One message

\`\`\`yaml
scenario: one-message
protocol: ${protocol}
nodes: 1
run: { for: 1s, seed: 1 }
\`\`\`

[n1 sends a message](# "n1 first"). Does it arrive?

- [x] Yes
- [ ] No

[It does](# "n1 second").
`;

/** Matches eight consecutive characters of any of the values. */
function anyPieceOf(values: readonly string[]): RegExp {
  const piecesOf = (value: string) => Array.from({ length: value.length - 7 }, (_, at) => value.slice(at, at + 8));
  return new RegExp(values.flatMap(piecesOf).join('|'));
}

it('every command is run by the law, or cannot see a secret', () => {
  const namesIn = (command: Command): readonly string[] =>
    command.commands.flatMap((each) => [each.name(), ...namesIn(each).map((name) => `${each.name()} ${name}`)]);
  const accounted = new Set([...Object.values(COMMANDS).flat(), ...Object.keys(WITHOUT_SECRETS)]);
  expect([...accounted].sort(), 'Add it to secrets/commands.ts').toEqual(namesIn(createProgram(() => {})).toSorted());
});

describe('no output contains a secret', () => {
  it('of a program, whose stored failures still fail', () => {
    const { read, run, leaks } = projectWith(PROGRAMS, COMMANDS.programs);
    const artifact = 'splitbrain-failures/production-app-1.json';
    const withFlag = { OF_FLAG: 'FAKE-flag-1' };
    const sweep = ['run', 'app.yaml', ...FLAG, '--jobs', '1'];
    expect(run([...sweep, ...everyReporter('run')]).code).toBe(1);
    expect(run([...sweep, '--shard', '1/1', '--reporter', 'json=out/shard.json']).code).toBe(1);
    for (const report of ['out/shard.json', 'out/run-json.json'])
      expect(run(['merge', report, '--reporter', 'html=out/merged.html'], withFlag).code).toBe(1);
    expect(run(['replay', artifact])).toMatchObject({ code: 2, text: expect.stringContaining('variable OF_FLAG') });
    expect(run(['replay', artifact, '--set', 'protocol.env.OTHER=1']).text).toContain('--set cannot change it');
    expect(run(['replay', artifact, '--verbose'], withFlag).text).toContain('This run matches the artifact: hash');
    expect(run(['replay', artifact, '--trace', 'out/trace.ndjson'], withFlag).code).toBe(1);
    expect(run(['replay', 'out/trace.ndjson']).text).toMatch(/POST \/\?key=\$\{OF_DOTENV\}.* → 500/);
    const formats = ['shiviz', 'perfetto', 'svg', 'mermaid'];
    const trace = (name: string, format: string) => ['--trace', `out/${name}-${format}`, '--trace-format', format];
    // Only a live trace still has the secrets, so it is written in every format.
    for (const format of formats) expect(run(['replay', artifact, ...trace('live', format)], withFlag).code).toBe(1);
    for (const format of sampled(formats, 4))
      expect(run(['replay', 'out/trace.ndjson', ...trace('stored', format)]).code).not.toBe(2);
    expect(run(['view', 'out/trace.ndjson', '-o', 'out/trace.html']).code).toBe(0);
    expect(run(['validate', 'app.yaml', ...FLAG]).code).toBe(0);
    expect(run(['compare', 'out/run-baseline.json', 'out/run-json.json']).code).not.toBe(2);
    run(['explore', 'app.yaml', ...FLAG, '--time-budget', '100ms']);
    expect(run(['view', artifact], withFlag).code).toBe(0);
    expect(run(['shrink', artifact, '--max-runs', '3', '-o', 'shrunk.yaml'], withFlag).code).toBe(0);
    expect(run(['run', 'shrunk.yaml', '--jobs', '1'], withFlag).text).toContain('"OF_FILE":"${OF_FILE}"');
    const ofHunt = ['--reporter', 'json=out/hunt.json', '--reporter', 'html=out/hunt.html'];
    expect(run(['hunt', ...sweep.slice(1), '--seeds', '1', '--corpus', 'corpus', ...ofHunt]).code).toBe(1);
    expect(run([...sweep, '--keep', 'corpus']).text).not.toMatch(/omits the value|outdated/);
    const withoutFlag = run(['run', 'app.yaml', '--jobs', '1', '--keep', 'corpus']).text;
    expect(withoutFlag).toMatch(/Set\s+the\s+environment\s+variable\s+OF_FLAG/);
    expect(run(['run', 'shrunk.yaml', '--jobs', '1', ...FLAG]).code).toBe(1);
    expect(read('out/hunt.html')).toContain('"recording":"');
    // The baseline knows the failure, although its cause is masked there.
    expect(run([...sweep, '--baseline', 'out/run-baseline.json']).text).toMatch(/also\s+failed\s+in\s+the\s+baseline/);
    expect(leaks()).toEqual([]);
    // Ordinary values that are also a part of the report's names or of its JSON.
    expect(JSON.parse(read('out/run-baseline.json')).scenarios[0].name).toBe('production-app');
    expect(JSON.parse(read('out/run-json.json')).scenarios[0].runs[0].violations[0].nodes).toEqual(['client1']);
  }, 600_000);

  // The small size joins the values, so that one run has every character.
  it.each(sized([AWKWARD_VALUES.join('')], AWKWARD_VALUES))(
    'such as %j, whose printed command still reproduces the failure',
    (value) => {
      const { run, leaks } = projectWith({
        'main.mjs': `if (process.env.KEY.length === ${value.length}) throw new Error('denied "' + process.env.KEY + '"');`,
        'app.yaml': 'scenario: app\nprotocol: { main: ./main.mjs }\nrun: { for: 1s, seeds: 1 }',
      });
      const flag = ['--set', `protocol.env.KEY=${value}`];
      expect(run(['run', 'app.yaml', ...flag, '--jobs', '1', ...everyReporter('run')]).code).toBe(1);
      expect(run(['replay', 'splitbrain-failures/app-1.json', ...flag]).text).toContain('matches the artifact');
      const unexpanded = ['replay', 'app.yaml', '--set', 'protocol.env.KEY=${KEY}'];
      expect(run(unexpanded, { KEY: value }).code).toBe(1);
      expect(run(unexpanded)).toMatchObject({ code: 2, text: expect.stringContaining('variable KEY') });
      expect(leaks()).toEqual([]);
    },
    600_000,
  );

  it('that is a field of a JSON credential, after the program has decoded it', () => {
    const fields = { private_key: '--BEGIN--\nFAKE/first+line\nFAKE-second\n', client_secret: 'FAKE-has "FAKE' };
    const { run, leaks } = projectWith({
      'main.mjs': `const fields = JSON.parse(process.env.ACCOUNT);
        console.log(fields);
        throw new Error(Object.values(fields).reverse().join());`,
      'app.yaml': 'scenario: app\nprotocol: { main: ./main.mjs }\nrun: { for: 1s, seeds: 1 }',
    });
    const flag = ['--set', `protocol.env.ACCOUNT=${JSON.stringify(fields)}`];
    expect(run(['run', 'app.yaml', ...flag, '--jobs', '1', ...everyReporter('run')]).code).toBe(1);
    expect(run(['replay', 'splitbrain-failures/app-1.json', ...flag]).text).toContain('Error: ${ACCOUNT:password}');
    expect(leaks()).toEqual([]);
  }, 600_000);

  it('wherever the boundary of a segment cuts it', () => {
    const secrets = {
      API_KEY: 'sk_Zq81xWv72LmK93pRt64Ys',
      API_TOKEN: '4929867153029417',
      COOKIE: 'id=Hj27Nb58Vc39Xz41Qw',
    };
    const { run, leaks } = projectWith({
      '.env': `API_KEY=${secrets.API_KEY}\nAPI_TOKEN=${secrets.API_TOKEN}\n`,
      'server.mjs': `import { appendFileSync } from 'node:fs';
        import net from 'node:net';
        const keep = (data) => { console.log(String(data)); appendFileSync('/tmp/received', data); };
        net.createServer((socket) => socket.on('data', keep)).listen(3000);`,
      'client.mjs': `import { readFileSync } from 'node:fs';
        import net from 'node:net';
        const texts = [...readFileSync('.env', 'utf8').match(/(?<==).+/g), '\\r\\nCookie: ${secrets.COOKIE}\\r\\n'];
        for (const text of texts)
          for (let cut = 1; cut < text.length; cut++) net.connect(3000, 'server').end(' '.repeat(1460 - cut) + text);
        setTimeout(() => { throw new Error('failed'); }, 500);`,
      'app.yaml': `scenario: app
protocol: { main: { server: ./server.mjs, client: ./client.mjs } }
run: { for: 1s, seeds: 1 }`,
    });
    const traced = ['--trace', 'out/trace.ndjson'];
    expect(run(['run', 'app.yaml', '--jobs', '1', ...traced, ...everyReporter('run')]).text).toContain('Error: failed');
    expect(leaks(anyPieceOf(Object.values(secrets)))).toEqual([]);
    // The law means something only if the text was cut.
    expect(leaks(/"\$bytes":"\*{8,}"/)).not.toEqual([]);
  }, 600_000);

  it('wherever the boundary of an HTTP chunk or of a write to a file cuts it', () => {
    const secrets = {
      API_KEY: 'Qw7Zr2Lm9Xv4Bn8Kc3Jd6Hf1',
      API_TOKEN: '4929867153029417',
      OF_FILE: 'Ty5Gb8Nh2Uj6Mk9Ol3Pz',
    };
    const { run, leaks } = projectWith({
      'server.mjs': `import http from 'node:http';
        http.createServer((request, response) => request.on('data', (data) => console.log(String(data))).pipe(response)).listen(3000);`,
      'client.mjs': `import { appendFileSync } from 'node:fs';
        import http from 'node:http';
        const { API_KEY, API_TOKEN, OF_FILE } = process.env;
        const halvesOf = (text) => Array.from(text, (_, cut) => [text.slice(0, cut), text.slice(cut) + ' ']);
        for (const half of halvesOf(OF_FILE).flat()) appendFileSync('/tmp/export', half);
        for (const [first, second] of [API_KEY, API_TOKEN].flatMap(halvesOf)) {
          const request = http.request('http://server:3000', { method: 'POST' }, (response) => response.resume());
          request.write(first);
          request.end(second);
        }
        setTimeout(() => { throw new Error('failed'); }, 500);`,
      'app.yaml': `scenario: app
protocol: { main: { server: ./server.mjs, client: ./client.mjs }, env: ${JSON.stringify(secrets)} }
run: { for: 1s, seeds: 1 }`,
    });
    const traced = ['--trace', 'out/trace.ndjson'];
    expect(run(['run', 'app.yaml', '--jobs', '1', ...traced, ...everyReporter('run')]).text).toContain('Error: failed');
    expect(leaks(anyPieceOf(Object.values(secrets)))).toEqual([]);
    // The law means something only if the texts were cut.
    expect(leaks(/\*\\r\\n[\da-f]+\\r\\n\*/)).not.toEqual([]);
    expect(leaks(/"data":"\*{8,} "/)).not.toEqual([]);
  }, 600_000);

  it('that is short or a number', () => {
    const { run, leaks } = projectWith({
      'main.mjs': `const { DB_PASSWORD, API_TOKEN, DB_PW } = process.env;
        console.log(DB_PASSWORD, Number(API_TOKEN), btoa('app:' + DB_PW));
        throw new Error('rejected ' + DB_PASSWORD + ' ' + API_TOKEN);`,
      'app.yaml': `scenario: app
protocol: { main: ./main.mjs, env: { DB_PASSWORD: hunter2, API_TOKEN: 4929123456781234, DB_PW: zq7x } }
run: { for: 1s, seeds: 1 }`,
    });
    const { text } = run(['run', 'app.yaml', '--jobs', '1', ...everyReporter('run')]);
    expect(text).toContain('rejected ${DB_PASSWORD} ${API_TOKEN}');
    expect(run(['replay', 'splitbrain-failures/app-1.json']).text).toContain('matches the artifact');
    expect(leaks(/hunter2|49291234|OnpxN3g/)).toEqual([]);
  }, 600_000);

  it('of a scenario or a flag that is not valid', () => {
    const { run, leaks } = projectWith({
      ...PROGRAMS,
      'syntax.yaml': 'scenario: a\nprotocol: { main: ./api.mjs, env: { KEY: FAKE-syntax-1 }}}\n',
      'field.yaml': 'scenario: a\nprotocol: { main: ./api.mjs, unknown: 1, env: { KEY: FAKE-field-2 } }\n',
    });
    for (const file of ['syntax.yaml', 'field.yaml']) expect(run(['validate', file]).text).toContain('KEY: ${KEY}');
    expect(run(['run', 'app.yaml', '--set', 'protocol.env={KEY: FAKE-flag-3']).text).toContain('env={KEY: ${KEY}');
    expect(leaks()).toEqual([]);
  }, 600_000);

  it("of a lab's scenario", () => {
    const { run, leaks } = projectWith(
      {
        'lab/lab.yaml':
          'lab: mine\nabout: A lab.\nlanguages: { javascript: { submit: [a.mjs] } }\nstages: { one: { app: 1 } }',
        'lab/languages/javascript/a.mjs': '',
        'lab/scenarios/app.yaml':
          'scenario: app\nprotocol: { main: ../a.mjs, env: { KEY: FAKE-lab-1 } }\nrun: { for: 1s, seeds: 1 }',
        'work/a.mjs': 'throw new Error(process.env.KEY);',
      },
      COMMANDS.lab,
    );
    const graded = run(['grade', 'work', '--lab', './lab', '--reporter', 'gradescope=out/results.json']);
    expect(graded).toMatchObject({ code: 1, text: expect.stringContaining('${KEY}') });
    // The hidden folder is an exact copy of the lab, with which the printed commands run.
    expect(leaks().filter((leak) => !/[\\/]\.lab[\\/]/.test(leak))).toEqual([]);
  }, 600_000);

  it('of a protocol file, in a lesson or elsewhere', () => {
    const { run, leaks } = projectWith(
      {
        ...PROTOCOL_FILE,
        'lesson.md': lessonWith('./leaky.mjs'),
        'literal.mjs': `${PROTOCOL_FILE['leaky.mjs']} export const copy = 'FAKE-dotenv-1';`,
        'literal.md': lessonWith('./literal.mjs'),
        'literal.yaml': 'scenario: literal\nprotocol: ./literal.mjs\nnodes: 1\nrun: { for: 1s, seeds: 1 }',
      },
      COMMANDS.protocolFile,
    );
    const printing = [
      ['learn', 'lesson.md'],
      ['learn', 'check', 'lesson.md'],
      ['new', 'starter', '--protocol', './leaky.mjs'],
      ['list', 'metrics', '--protocol', './leaky.mjs'],
      ['explain', 'crash', '--protocol', './leaky.mjs'],
    ];
    for (const args of printing) expect(run(args).text).toContain('loaded with ${API_KEY}');
    expect(run(['run', 'literal.yaml', '--trace', 'out/trace.ndjson']).text).toContain('a worker has ${API_KEY}');
    const refusal = /Cannot embed literal.* the value of \$\{API_KEY\}/;
    expect(run(['learn', 'literal.md', '--html'])).toMatchObject({ code: 2, text: expect.stringMatching(refusal) });
    const site = run(['learn', '--site', 'site', 'lesson.md', 'literal.yaml']);
    expect(site).toMatchObject({ code: 0, text: expect.stringMatching(refusal) });
    expect(leaks()).toEqual([]);
  }, 600_000);

  it('of a history', () => {
    const events = [
      { type: 'invoke', f: 'write', value: 'FAKE-history-1' },
      { type: 'ok', f: 'write', value: 'FAKE-history-1' },
      { type: 'invoke', f: 'read', value: null },
      { type: 'ok', f: 'read', value: 'FAKE-history-2' },
    ];
    const { run, leaks } = projectWith(
      {
        '.env': 'TOKEN=FAKE-history-1\nOLD_TOKEN=FAKE-history-2\n',
        'store/history.ndjson': events.map((event) => JSON.stringify({ process: 0, ...event })).join('\n'),
      },
      COMMANDS.history,
    );
    expect(run(['check', 'store/history.ndjson', ...everyReporter('check')]).code).toBe(1);
    expect(run(['check', 'store/history.ndjson']).text).toContain('${OLD_TOKEN}');
    expect(leaks()).toEqual([]);
  }, 600_000);

  it('of a preset, whose artifact needs no other file', () => {
    const { directory, run, leaks } = projectWith({ 'pasted.yaml': PRESET });
    const artifact = 'splitbrain-failures/pasted-1.json';
    expect(run(['run', 'pasted.yaml', '--shard', '1/1', '--reporter', 'json', '--reporter', 'html=r.html']).code).toBe(
      1,
    );
    rmSync(join(directory, 'pasted.yaml'));
    expect(run(['replay', artifact]).text).toContain('This run matches the artifact');
    expect(run(['view', artifact]).code).toBe(0);
    expect(run(['shrink', artifact, '--max-runs', '3']).code).toBe(0);
    expect(leaks()).toEqual([]);
  }, 600_000);
});

it("a password that is one of splitbrain's own words leaves the reports readable", () => {
  const words = ['inconclusive', 'splitbrain', 'linearizable', 'violations', 'scenarios', 'failures', 'function'];
  const { read, run } = projectWith({
    '.env': `NODE_ENV=production\n${words.map((word, index) => `PASSWORD_${index}=${word}\n`).join('')}`,
    'main.mjs': "throw new Error('broken');",
    'app.yaml': `scenario: app
protocol: { main: ./main.mjs, env: { DB_PASSWORD: property } }
run: { for: 1s, seeds: 1 }`,
  });
  const sweep = ['run', 'app.yaml', '--jobs', '1', '--set', 'protocol.env.API_KEY=timeouts'];
  const withFlag = { API_KEY: 'timeouts' };
  expect(run([...sweep, ...everyReporter('run')]).code).toBe(1);
  expect(run([...sweep, '--shard', '1/1', '--reporter', 'json=out/shard.json']).code).toBe(1);
  const artifact = 'splitbrain-failures/app-1.json';
  const written = [artifact, 'out/shard.json', ...everyReporter('run').flatMap((flag) => flag.split('=').slice(1))];
  for (const file of written) expect(read(file), file).not.toMatch(/\$\{PASSWORD_|PASSWORD: property|KEY\W+timeouts/);
  for (const report of ['out/shard.json', 'out/run-json.json']) expect(run(['merge', report], withFlag).code).toBe(1);
  expect(run(['replay', artifact], withFlag).text).toContain('This run matches the artifact');
  expect(run([...sweep, '--baseline', 'out/run-baseline.json']).text).toMatch(/also\s+failed\s+in\s+the\s+baseline/);
}, 600_000);

it('such a password changes no hash, and a known exception that contains it is still known', () => {
  const scenario = (name: string, known: string) => `scenario: ${name}
protocol: { main: ./main.mjs }
run: { for: 1s, seeds: 1 }
expect: { known: ['${known}'] }`;
  const { directory, run } = projectWith({
    '.env': 'DB_PASSWORD=postgres\nAPI_KEY=postgres-FAKE-longer\n',
    'main.mjs': "console.log('postgres'); throw new Error('denied postgres with postgres-FAKE-longer');",
    'real.yaml': scenario('real', 'denied postgres'),
    'copied.yaml': scenario('copied', 'denied ${DB_PASSWORD}'),
  });
  const scenariosOf = (...files: string[]) => JSON.parse(run(['run', ...files, '--reporter', 'json']).stdout).scenarios;
  const [real, copied] = scenariosOf('real.yaml', 'copied.yaml');
  const violation = { expected: true, message: expect.stringContaining('denied ${DB_PASSWORD} with ${API_KEY}') };
  for (const { runs } of [real, copied]) expect(runs[0].violations).toMatchObject([violation]);
  rmSync(join(directory, '.env'));
  const [unmasked] = scenariosOf('real.yaml');
  const diagnostics = unmasked.diagnostics.map(({ kind }: { kind: string }) => ({ kind }));
  expect(real).toMatchObject({ verdict: unmasked.verdict, diagnostics });
  expect(real.runs[0].hash).toBe(unmasked.runs[0].hash);
}, 600_000);

it('a commit hash from a .env file can still name a run, its seeds and its files', () => {
  const commit = '3f2a9c1d7e5b';
  const { run } = projectWith({
    '.env': `GIT_SHA=${commit}\n`,
    'main.mjs': "throw new Error('broken');",
    'app.yaml': 'scenario: app\nprotocol: { main: ./main.mjs }\nrun: { for: 1s }',
  });
  const names = ['--run-id', commit, '--output-dir', commit];
  const sweep = ['run', 'app.yaml', '--jobs', '1', '--seeds', `2@${commit}`, '--shard', '1/1', ...names];
  expect(run([...sweep, '--reporter', 'json=shard.json', '--reporter', 'default']).text).toContain(`${commit}/app-`);
  expect(run(['merge', 'shard.json', ...names]).code).toBe(1);
  const [artifact] = /\w+\/app-\d+\.json/.exec(run(sweep).text)!;
  expect(run(['replay', artifact]).text).toContain(`replay ${artifact}`);
}, 600_000);

it('merge reports the recorded exception, also if a missing .env file causes another', () => {
  const { directory, run } = projectWith({
    '.env': 'API_KEY=FAKE-merged-1\nPORT=80\n',
    'main.cjs': `throw new Error('recorded in ${homedir()}/a ' + require('fs').readFileSync('.env', 'utf8').split('\\n').join(' '));`,
    'app.yaml': 'scenario: app\nprotocol: { main: ./main.cjs }\nrun: { for: 1s, seeds: 1 }',
  });
  run(['run', 'app.yaml', '--jobs', '1', '--shard', '1/1', '--reporter', 'json=shard.json']);
  expect(run(['merge', 'shard.json']).text).not.toContain('second run');
  writeFileSync(join(directory, '.env'), 'API_KEY=FAKE-merged-1\nPORT=81\n');
  expect(run(['merge', 'shard.json']).text).toMatch(/exception .*PORT=80.*a second run.*PORT=81/s);
  rmSync(join(directory, '.env'));
  expect(run(['merge', 'shard.json']).text).toMatch(/exception .*Error: recorded.*a second run.*ENOENT/s);
}, 600_000);

it('a hunt resumes with a new credential, but not with another value of a masked setting', () => {
  const { read, run } = projectWith({
    'main.mjs': 'console.log(process.env.MODE);',
    'app.yaml': 'scenario: app\nprotocol: { main: ./main.mjs }\nrun: { for: 1s }',
  });
  const huntsAfter = (key: string, mode: string) => {
    const flags = ['--set', `protocol.env.API_KEY=${key}`, '--set', `protocol.env.MODE=${mode}`];
    run(['hunt', 'app.yaml', ...flags, '--seeds', '1', '--jobs', '1', '--corpus', 'corpus']);
    return Object.keys(JSON.parse(read('corpus/hunts.json')).hunts).length;
  };
  expect(huntsAfter('FAKE-first', 'build-3f2a9c')).toBe(1);
  expect(huntsAfter('FAKE-second', 'build-3f2a9c')).toBe(1);
  expect(huntsAfter('FAKE-second', 'build-7d1e4b')).toBe(2);
}, 600_000);
