// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the planted snippets are code in strings.

import { describe, expect, it } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };
import { version } from '../../src/core/base/version.ts';
import { livenessProperties } from '../../src/core/checkers/liveness/registry.ts';
import { metricsOf } from '../../src/core/metrics/registry.ts';
import { reporters } from '../../src/report/index.ts';
import { checkBans, checkLength, checkModuleState, checkNodeImports } from './bans.ts';
import { checkNames, type Vocabulary } from './names.ts';
import { checkPhrases } from './phrases.ts';
import { checkPluginKinds } from './plugin-kinds.ts';
import { checkQuantities } from './quantities.ts';
import { blank, type Finding, formatFindings, readSources, type Source } from './source.ts';
import { checkVerbs } from './verbs.ts';

type Rule = (source: Source) => readonly Finding[];

const sources = readSources();
const lines = (rule: Rule, path: string, text: string) => rule({ path, text }).map(({ line }) => line);

const reporterNames: Vocabulary = {
  kind: 'reporter',
  names: reporters.map(({ name }) => name),
  home: 'src/report/reporters/',
  exceptions: [
    {
      name: 'default',
      path: /^src\/core\/(scenario|options)\//,
      because: 'fields have defaults, and so has the nemesis',
    },
    { name: 'default', path: /\/(main-tests|own-start)\.ts$/, because: 'it is the name of an export' },
    { name: 'baseline', path: /^src\/operations\/load\/project\//, because: 'it is a field of the project file' },
    { name: 'verbose', path: /^src\/api\/functions\.ts$/, because: 'it is an option of the library' },
    { name: 'csv', path: /\/(histories|readers)\//, because: 'it is a format of histories' },
    { name: 'ndjson', path: /\/(histories|readers|transactions)\//, because: 'it is a format of histories' },
    { name: 'html', path: /\/lessons\//, because: 'it is a type of Markdown token' },
  ],
};

const liveness: Vocabulary = {
  kind: 'liveness property',
  names: livenessProperties.map(({ name }) => name),
  home: 'src/core/checkers/liveness/',
  exceptions: [
    { name: null, path: /^src\/core\/options\/synonyms\.ts$/, because: 'it maps other words to names' },
    { name: null, path: /^src\/protocols\//, after: /caughtBy: $/, because: 'a planted bug names what must catch it' },
    {
      name: 'leader',
      path: /^src\/(programs|protocols\/consensus\/(raft|multi-paxos|zab)|core\/protocol\/check-rules)/,
      because: 'it is a role as well',
    },
    { name: 'progress', path: /^src\/protocols\/byzantine\/pbft\/options/, because: 'it is an option as well' },
    { name: 'leader', path: /^src\/report\/terminal\/recovery/, because: 'it is the default name of the leader role' },
    { name: 'leader', path: /^src\/operations\/store\/formats\/trace-file/, because: 'it is a role as well' },
    {
      name: 'leader',
      path: /^src\/core\/metrics\/leadership\/elections/,
      because: 'it is a word for a metric as well',
    },
  ],
};

const metricNames: Vocabulary = {
  kind: 'metric',
  names: metricsOf({}).map(({ name }) => name),
  home: 'src/core/metrics/',
  exceptions: [
    { name: null, path: /^src\/core\/options\/synonyms\.ts$/, because: 'it maps other words to names' },
    { name: null, path: /\/figures\.ts$/, because: 'its sentences on service and cost are made of certain metrics' },
    { name: null, path: /\/store\/migrations\//, because: 'stored files keep the names that they were written with' },
    { name: 'split-vote', path: /^src\/protocols\/consensus\/raft\//, because: 'it is a mark as well' },
    { name: null, path: /^src\/core\/base\/text\/names\.ts$/, because: 'it maps keys to display names' },
  ],
};

describe('the sources', () => {
  it.each<[string, Rule]>([
    ['do not ask for the kind of a plugin in the simulator', checkPluginKinds],
    ['use no banned name', checkBans],
    ['do not read their own messages', checkPhrases],
    ['format quantities only in src/core/base/text', checkQuantities],
    ['know Node only where they may', checkNodeImports],
    ['keep no state in modules', checkModuleState],
    ['ask faults for their traits, and for no verb', checkVerbs],
    ['are files of at most 800 lines', checkLength],
    ['name liveness properties only where they are defined', checkNames(liveness)],
    ['name metrics only where they are defined', checkNames(metricNames)],
    ['name reporters only where they are defined', checkNames(reporterNames)],
  ])('%s', (_, rule) => {
    expect(sources.length).toBeGreaterThan(20);
    expect(formatFindings(sources.flatMap(rule))).toBe('');
  });

  it('have the same version as package.json', () => {
    expect(version).toBe(packageJson.version);
  });
});

describe('the rule for quantities', () => {
  it.each([
    'const text = `after ${timeUs / 1000} ms`;',
    'const text = `within: ${(a + b) / 1_000_000}s`;',
    'const text = (timeUs / 1e6).toFixed(3);',
    "const text = figure(timeUs / 1_000, 'ms');",
    'const text = `${Math.round(part * 100)} %`;',
    "const noun = count === 1 ? 'seed' : 'seeds';",
    "const text = count === 1 ? '1 seed' : `${count} seeds`;",
  ])('rejects %s', (text) => {
    expect(lines(checkQuantities, 'src/core/runner/a.ts', text)).toEqual([1]);
    expect(lines(checkQuantities, 'src/core/base/text/a.ts', text)).toEqual([]);
  });

  it('allows a change of unit in a computation', () => {
    expect(lines(checkQuantities, 'src/core/runner/a.ts', 'const milliseconds = timeUs / 1000;')).toEqual([]);
  });
});

describe('the bans', () => {
  it.each([
    ['src/core/sim/a.ts', 'const x = Math.random();'],
    ['src/cli/a.ts', 'const x = Math.random();'],
    ['src/core/runner/a.ts', 'const x = Date.now();'],
    ['src/report/a.ts', 'const x = new Date();'],
    ['src/core/metrics/a.ts', 'const x = performance.now();'],
    ['src/core/sim/a.ts', 'setTimeout(run, 1);'],
    ['src/core/runner/a.ts', 'setImmediate(run);'],
    ['src/core/sim/a.ts', 'globalThis.setInterval(run, 1);'],
    ['src/core/sim/a.ts', 'const x = process.hrtime.bigint();'],
    ['src/core/scenario/a.ts', 'const home = process.env.HOME;'],
    ['src/core/sim/a.ts', 'export async function run() {}'],
    ['src/protocols/a.ts', 'const x = new Promise(() => {});'],
    ['src/core/workloads/a.ts', 'for await (const x of y) {}'],
    ['src/core/sim/a.ts', 'const x = crypto.getRandomValues(y);'],
    ['src/core/sim/a.ts', 'const x = new WeakRef(y);'],
    ['src/report/a.ts', 'names.sort((a, b) => a.localeCompare(b));'],
    ['src/core/sim/a.ts', 'const x = Math.log(y);'],
    ['src/core/sim/a.ts', 'const x = 2 ** y;'],
    ['src/core/sim/a.ts', 'const x = 1.5 ** 2;'],
    ['src/core/sim/a.ts', 'const x = `${Math.random()}`;'],
    ['src/core/sim/a.ts', "const x = 'it''s'; const y = Date.now();"],
  ])('reject %s: %s', (path, text) => {
    expect(checkBans({ path, text }).length).toBeGreaterThan(0);
  });

  it.each([
    ['src/core/sim/a.ts', '// Date and Math.random are banned'],
    ['src/core/sim/a.ts', '/** Not a Promise. */\nconst x = 1;'],
    ['src/core/sim/a.ts', "const x = 'await the Date';"],
    ['src/core/sim/a.ts', 'const x = `await ${name} on Date`;'],
    ['src/core/sim/a.ts', 'const x = 2 ** -53;'],
    ['src/core/sim/a.ts', 'const updateDateless = 1;'],
    ['src/core/sim/a.ts', 'const x = Math.sqrt(2) + Math.floor(3.5);'],
    ['src/cli/a.ts', 'const x = performance.now(); await new Promise(setImmediate);'],
    ['src/core/runner/a.ts', 'export async function runAll() {}'],
  ])('allow %s: %s', (path, text) => {
    expect(formatFindings(checkBans({ path, text }))).toBe('');
  });

  it('report the location and the alternative', () => {
    const findings = checkBans({ path: 'src/core/sim/a.ts', text: '/*\n */\nconst x = 1;\nconst y = Math.random();' });
    expect(formatFindings(findings)).toBe(
      'src/core/sim/a.ts:4: instead of Math.random, draw from a named stream (src/core/sim/random/random.ts), so that the seed decides',
    );
  });
});

describe('the other rules', () => {
  it.each([
    ["hint.startsWith('Did you mean')", 1],
    ["text.replace(/^Reproduce: .*/, '')", 1],
    ['const isFull = /out of memory/.test(reason)', 1],
    ["name.startsWith('node:') || line.split(', ')", 0],
  ])('find searches for a phrase in %s', (text, count) => {
    expect(checkPhrases({ path: 'src/report/a.ts', text })).toHaveLength(count);
  });

  it('keep `node:` imports out of browser code', () => {
    const text = "import { readFileSync } from 'node:fs';";
    for (const path of [
      'src/core/sim/a.ts',
      'src/report/json.ts',
      'src/core/runner/run.ts',
      'src/index.ts',
      'src/core/scenario/a.ts',
    ]) {
      expect(lines(checkNodeImports, path, text)).toEqual([1]);
    }
    for (const path of ['src/cli/a.ts', 'src/operations/workers/pool.ts']) {
      expect(lines(checkNodeImports, path, text)).toEqual([]);
    }
  });

  it('find only top-level variables', () => {
    expect(lines(checkModuleState, 'src/core/sim/a.ts', 'const a = 1;\nlet b = 2;\nexport let c = 3;\nvar d;')).toEqual(
      [2, 3, 4],
    );
    expect(lines(checkModuleState, 'src/core/sim/a.ts', 'function f() {\n  let b = 2;\n}\n/*\nlet c = 1;\n*/')).toEqual(
      [],
    );
  });

  it('find files that are too long', () => {
    expect(lines(checkLength, 'src/core/sim/a.ts', 'x\n'.repeat(801))).toEqual([801]);
    expect(lines(checkLength, 'src/core/sim/a.ts', 'x\n'.repeat(800))).toEqual([]);
  });
});

describe('the rule about the kinds of host', () => {
  it.each([
    ['src/core/runner/a.ts', "if (protocol.goBuild === 'sockets') return;", 1],
    ['src/core/metrics/a.ts', 'const { runsPrograms: isProgram } = protocol;', 1],
    ['src/report/a.ts', "if ('asyncPrograms' in protocol) return;", 1],
    ['src/core/scenario/a.ts', 'if (capabilitiesOf(protocol) === NODE_CLASSES) return;', 1],
    ['src/core/protocol/a.ts', 'interface A { readonly runsPrograms?: boolean }', 0],
    ['src/programs/plugins/a.ts', 'if (protocol.runsPrograms) return;', 0],
  ])('in %s: %s has %i findings', (path, text, count) => {
    expect(checkPluginKinds({ path, text })).toHaveLength(count);
  });
});

describe('the rule about fault verbs', () => {
  it.each([
    ['src/core/runner/a.ts', "if (entry.verb === 'crash') stop();"],
    ['src/report/counterexample/a.ts', "if (row.verb === 'link') return;"],
    ['src/core/runner/a.ts', "const lasting = new Set(['isolate']);"],
    ['src/core/scenario/a.ts', 'const verb = "disk";'],
  ])('rejects %s: %s', (path, text) => {
    expect(lines(checkVerbs, path, text)).toEqual([1]);
  });

  it.each([
    ['src/core/faults/verbs/a.ts', "defineFault({ verb: 'crash' });"],
    ['src/protocols/consensus/raft/a.ts', "const survives = ['crash', 'isolate'];"],
    ['src/report/counterexample/a.ts', "if (row.kind === 'crash') return;"],
    ['src/core/runner/a.ts', "// As 'isolate' does.\nconst text = 'a crash';"],
  ])('allows %s: %s', (path, text) => {
    expect(lines(checkVerbs, path, text)).toEqual([]);
  });
});

describe('a quoted name', () => {
  const check = checkNames(liveness);

  it.each([
    ['src/core/runner/a.ts', "if (property === 'progress') return;"],
    ['src/core/scenario/a.ts', 'const names = ["converged"];'],
    ['src/protocols/consensus/raft/a.ts', "liveness: ['progress'],"],
  ])('is found in %s: %s', (path, text) => {
    expect(check({ path, text })).toHaveLength(1);
  });

  it('of a reporter is found too', () => {
    const text = "if (reporter.name === 'junit') return;";
    expect(checkNames(reporterNames)({ path: 'src/cli/a.ts', text })).toHaveLength(1);
    const metric = { path: 'src/cli/a.ts', text: "if (name === 'recovery-time') {}" };
    expect(checkNames(metricNames)(metric)).toHaveLength(1);
  });

  it.each([
    ['src/core/checkers/liveness/a.ts', "name: 'progress',"],
    ['src/protocols/consensus/raft/bugs.ts', "    caughtBy: 'progress',"],
    ['src/protocols/consensus/raft/a.ts', "becomes('leader')"],
    ['src/core/runner/a.ts', "// 'progress'\nconst text = 'some progress';"],
  ])('is allowed in %s: %s', (path, text) => {
    expect(check({ path, text })).toEqual([]);
  });
});

describe('blanking', () => {
  const hide = (text: string) => blank(text, { strings: 'blank' });

  it('preserves code, offsets and lines', () => {
    expect(hide("a = 'x'; // b\nc")).toBe("a = ' ';     \nc");
    expect(hide('a = `x ${b + `y ${c}`} z`;')).toBe('a = `  ${b + `  ${c}`}  `;');
    expect(hide("a = /'/.test(b) ? 'c' : d;")).toBe("a = / /.test(b) ? ' ' : d;");
    expect(hide('a = b / c; // d / e')).toBe('a = b / c;         ');
    expect(hide("a = 'it\\'s'; b")).toBe("a = '     '; b");
  });

  it('preserves the length of every source file', () => {
    for (const { path, text } of sources) expect([path, hide(text).length]).toEqual([path, text.length]);
  });
});
