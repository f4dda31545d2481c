// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders have this form
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { reporters } from '../../src/report/reporters/registry.js';
import { coldSplitbrain, directoryWith } from '../cli/binary.js';

/** Every planted secret starts with this word, so that a part of one is found too. */
const PLANTED = new RegExp(`FAKE|${[...Buffer.from('FAKE')]}`);
const FLAG = ['--set', 'protocol.env.OF_FLAG=FAKE-flag-1'];

const PROGRAMS = {
  '.env': `OF_DOTENV='FAKE_dot/env "2" <é>'\nLONG=FAKE${'x'.repeat(120)}\nNODE_ENV=production\n`,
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
    throw new Error(JSON.stringify({ key, OF_FILE, OF_FLAG }));`,
  'app.yaml': `scenario: production-app # FAKE-comment-5
protocol:
  main: { api: ./api.mjs, client: ./client.mjs }
  env: { OF_FILE: FAKE-file-6, DATABASE_URL: 'postgres://app:FAKE-url-7@db/shop', PEERS: '["client1"]' }
run: { for: 1s, seeds: 1..2 }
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

/** A text, and what its base64 parts decode and unpack to. */
function readingsOf(text: string): readonly string[] {
  const decoded = (text.match(/[A-Za-z0-9+/]{60,}/g) ?? []).map((part) => Buffer.from(part, 'base64'));
  const unpacked = decoded.map((bytes) => (bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes));
  return [text.replace(/[A-Za-z0-9+/]{200,}/g, ''), ...unpacked.map(String)];
}

function projectWith(files: Readonly<Record<string, string>>) {
  const directory = directoryWith({ ...files, 'out/.keep': '' });
  const printed: string[] = [];
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  const run = (args: readonly string[], environment: Record<string, string> = {}) => {
    const { code, stdout, stderr } = coldSplitbrain(args, { directory, environment });
    printed.push(stdout, stderr);
    return { code, text: stdout + stderr };
  };
  const leaks = () => {
    const written = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter(
      (file) => !(file in files) && statSync(join(directory, file)).isFile(),
    );
    const outputs = [...written.map((file) => [file, read(file)] as const), ['terminal', printed.join('')] as const];
    return outputs.flatMap(([name, text]) =>
      readingsOf(text).flatMap((reading) => {
        const at = reading.search(PLANTED);
        return at < 0 ? [] : [`${name}: ${reading.slice(Math.max(0, at - 60), at + 40)}`];
      }),
    );
  };
  return { directory, read, run, leaks };
}

const everyReporter = (prefix: string) =>
  reporters.flatMap(({ name, extension }) => ['--reporter', `${name}=out/${prefix}-${name}.${extension}`]);

describe('no output contains a secret', () => {
  it('of a program, whose stored failures still fail', () => {
    const { read, run, leaks } = projectWith(PROGRAMS);
    const artifact = 'splitbrain-failures/production-app-1.json';
    const withFlag = { OF_FLAG: 'FAKE-flag-1' };
    const sweep = ['run', 'app.yaml', ...FLAG, '--jobs', '1'];
    expect(run([...sweep, ...everyReporter('run')]).code).toBe(1);
    expect(run([...sweep, '--shard', '1/1', '--reporter', 'json=out/shard.json']).code).toBe(1);
    for (const report of ['out/shard.json', 'out/run-json.json'])
      expect(run(['merge', report, '--reporter', 'html=out/merged.html'], withFlag).code).toBe(1);
    expect(run(['replay', artifact])).toMatchObject({ code: 2, text: expect.stringContaining('variable OF_FLAG') });
    expect(run(['replay', artifact, '--verbose'], withFlag).text).toContain('This run matches the artifact: hash');
    expect(run(['replay', artifact, '--trace', 'out/trace.ndjson'], withFlag).code).toBe(1);
    expect(run(['replay', 'out/trace.ndjson']).text).toMatch(/POST \/\?key=\$\{OF_DOTENV\}.* → 500/);
    for (const format of ['shiviz', 'perfetto', 'svg', 'mermaid']) {
      const trace = (name: string) => ['--trace', `out/${name}-${format}`, '--trace-format', format];
      expect(run(['replay', 'out/trace.ndjson', ...trace('stored')]).code).not.toBe(2);
      expect(run(['replay', artifact, ...trace('live')], withFlag).code).toBe(1);
    }
    expect(run(['view', 'out/trace.ndjson', '-o', 'out/trace.html']).code).toBe(0);
    expect(run(['validate', 'app.yaml', ...FLAG]).code).toBe(0);
    expect(run(['compare', 'out/run-baseline.json', 'out/run-json.json']).code).not.toBe(2);
    run(['explore', 'app.yaml', ...FLAG, '--time-budget', '1s']);
    expect(run(['view', artifact], withFlag).code).toBe(0);
    expect(run(['shrink', artifact, '-o', 'shrunk.yaml'], withFlag).code).toBe(0);
    expect(run(['run', 'shrunk.yaml', '--jobs', '1'], withFlag).text).toContain('"OF_FILE":"${OF_FILE}"');
    const ofHunt = ['--reporter', 'json=out/hunt.json', '--reporter', 'html=out/hunt.html'];
    expect(run(['hunt', 'app.yaml', '--seeds', '1', '--jobs', '1', ...ofHunt]).code).toBe(1);
    expect(read('out/hunt.html')).toContain('"recording":"');
    // The baseline knows the failure, although its cause is masked there.
    expect(run([...sweep, '--baseline', 'out/run-baseline.json']).text).toMatch(/also\s+failed\s+in\s+the\s+baseline/);
    expect(leaks()).toEqual([]);
    // Ordinary values that are also a part of the report's names or of its JSON.
    expect(JSON.parse(read('out/run-baseline.json')).scenarios[0].name).toBe('production-app');
    expect(JSON.parse(read('out/run-json.json')).scenarios[0].runs[0].violations[0].nodes).toEqual(['client1']);
  }, 600_000);

  it('of a scenario or a flag that is not valid', () => {
    const { run, leaks } = projectWith({
      ...PROGRAMS,
      'syntax.yaml': 'scenario: a\nprotocol: { main: ./api.mjs, env: { KEY: FAKE-syntax-1 }}}\n',
      'field.yaml': 'scenario: a\nprotocol: { main: ./api.mjs, unknown: 1, env: { KEY: FAKE-field-2 } }\n',
    });
    for (const file of ['syntax.yaml', 'field.yaml']) expect(run(['validate', file]).text).toContain('KEY: ${KEY}');
    for (const value of ['{FAKE-flag-3', 'FAKE: flag-4'])
      expect(run(['run', 'app.yaml', '--set', `protocol.env.KEY=${value}`]).text).toContain('env.KEY=${KEY}');
    expect(leaks()).toEqual([]);
  }, 600_000);

  it("of a lab's scenario", () => {
    const { run, leaks } = projectWith({
      'lab/lab.yaml':
        'lab: mine\nabout: A lab.\nlanguages: { javascript: { submit: [a.mjs] } }\nstages: { one: { app: 1 } }',
      'lab/languages/javascript/a.mjs': '',
      'lab/scenarios/app.yaml':
        'scenario: app\nprotocol: { main: ../a.mjs, env: { KEY: FAKE-lab-1 } }\nrun: { for: 1s, seeds: 1 }',
      'work/a.mjs': 'throw new Error(process.env.KEY);',
    });
    const graded = run(['grade', 'work', '--lab', './lab', '--reporter', 'gradescope=out/results.json']);
    expect(graded).toMatchObject({ code: 1, text: expect.stringContaining('${KEY}') });
    // The hidden folder is an exact copy of the lab, with which the printed commands run.
    expect(leaks().filter((leak) => !/[\\/]\.lab[\\/]/.test(leak))).toEqual([]);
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
    expect(run(['shrink', artifact]).code).toBe(0);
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
