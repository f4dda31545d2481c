import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { catalogue, kinds } from '../../src/cli/commands/explain/catalogue.ts';
import { explainCommand } from '../../src/cli/commands/explain/command.ts';
import { glossaryTerms } from '../../src/cli/commands/explain/glossary.ts';
import { listCommand } from '../../src/cli/commands/list.ts';
import { print } from '../../src/cli/output/terminal.ts';
import type { UsageError } from '../../src/core/options/usage-error.ts';
import { allKinds } from '../../src/core/runner/diagnostics/registry.ts';
import { swept } from '../report/swept.ts';

vi.mock('../../src/cli/output/terminal.ts', async (original) => ({ ...(await original<object>()), print: vi.fn() }));
afterEach(() => vi.mocked(print).mockClear());

async function explain(name: string, protocol?: string): Promise<string> {
  await explainCommand(name, { color: false, ...(protocol && { protocol }) });
  return vi.mocked(print).mock.lastCall![0];
}

/** Returns the advice that `explain` gives for an unknown name, or null if it knows the name. */
function hintFor(name: string): Promise<string | null> {
  return explain(name).then(
    () => null,
    (error: UsageError) => `${error.hint}`,
  );
}

async function unknownAmong(words: readonly string[]): Promise<readonly string[]> {
  const unknown: string[] = [];
  for (const word of new Set(words)) {
    if (glossaryTerms(word).length === 0 && (await hintFor(word)) !== null) unknown.push(word);
  }
  return unknown;
}

describe('explain', () => {
  it.each([
    ['when', 'send: before a message of this type leaves'],
    ['sent', 'after a message of this type has left'],
    ['selectors', '{ regionOf: leader }'],
    ['faults', 'Wipe a disk'],
    ['partition', '`block` cuts one'],
  ])('describes the part %s of a fault entry', async (name, words) => {
    expect(await explain(name)).toContain(words);
  });

  it.each([
    ...['seed', 'sweep', 'settle', 'nemesis', 'mark', 'planted bug', 'variant', 'negative control', 'invariant'],
    ...['counterexample', 'deviation', 'assertion', 'hunt', 'explore'],
  ])('defines the glossary term %s', async (term) => {
    expect(await explain(term)).toContain(`${term}  glossary term`);
  });

  it.each([
    ['office', 'leader'],
    ['controls', 'control'],
    ['surprises', 'deviation'],
    ['vacancies', 'failover'],
    ['start-up', 'start-up'],
    ['story', 'counterexample'],
    ['world', 'generated scenario'],
    ['gallery', 'bundled scenario'],
    ['Planted-Bug', 'planted bug'],
  ])('resolves %s to %s', async (name, term) => {
    expect(await explain(name)).toContain(`${term}  glossary term`);
  });

  it('also shows a scenario field that has the same name as a term', async () => {
    expect(await explain('nemesis')).toContain('nemesis  scenario field');
  });
});

it.each(['system-calls', 'system calls', 'syscalls'])('explains %s', async (name) => {
  expect(await explain(name)).toContain('Calls with differences');
});

it('adapts the examples to a protocol', async () => {
  expect(await explain('faults', 'primary-backup')).toContain('crash: primary');
  expect(await explain('settings', 'heartbeat')).toContain('use: heartbeat');
});

describe('explain knows', () => {
  it.each(['reference/liveness', 'scenarios/measuring', 'reference/metrics', 'start/concepts'])(
    'every term that docs/%s.md defines in bold or italics',
    async (page) => {
      const text = readFileSync(`docs/${page}.md`, 'utf8');
      const terms = [...text.matchAll(/(?<=\s)\*+([a-z][a-z -]+)\*/g)].map(([, term]) => term!);
      expect(terms).not.toHaveLength(0);
      expect(await unknownAmong(terms)).toEqual([]);
    },
  );

  it('everything that the definition of a metric counts its samples by', async () => {
    const units = catalogue().flatMap(({ about }) => /^Per (\w+):/.exec(about)?.[1] ?? []);
    expect(units).toContain('fault');
    expect(await unknownAmong(units)).toEqual([]);
  });

  it('the words with which reports name their results', async () => {
    const words = ['artifact', 'continuation', 'control', 'horizon', 'outage threshold', 'fault model', 'p99'];
    expect(await unknownAmong([...words, 'inconclusive', 'warning', 'note', 'in doubt', 'trace'])).toEqual([]);
  });
});

describe('a line of a report', () => {
  it.each([
    ['a fault that never fires', 'faults: [{ when: { mark: split-vote }, crash: any }]\nnodes: 1'],
    ['an early fault', 'faults: [{ at: 1ms, crash: n1, for: 1s }]'],
    ['a permanent isolation', 'faults: [{ at: 1s, isolate: n1, for: forever }]\nexpect: { implied: [converged] }'],
    ['a property that could not fail', 'expect: { always: [all, lease-exclusive] }'],
  ])('about %s leads to its diagnostic', async (_, text) => {
    const { diagnostics } = swept(`protocol: raft\n${text}`);
    expect(diagnostics).not.toHaveLength(0);
    for (const { kind, message } of diagnostics) expect(await explain(`◌ ${message}`)).toContain(`${kind}  diagnostic`);
  });

  it('has each phrase under which a diagnostic is listed', () => {
    const files = readdirSync('src', { recursive: true, encoding: 'utf8' });
    const source = files
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(`src/${file}`, 'utf8'))
      .join('')
      .replace(/says: \[.*?\],/gs, '');
    const phrases = Object.values(allKinds).flatMap(({ says = [] }) => says);
    expect(phrases.filter((phrase) => !source.includes(phrase))).toEqual([]);
  });

  it.each(['nothing-checked', 'too little was checked', 'Too little'])('can be looked up as "%s"', async (words) => {
    expect(await explain(words)).toMatch(/nothing-checked {2}diagnostic.*exit code 3/s);
  });

  it.each([
    ['  failover-time   new leader elected       169    218 ms', 'failover-time  metric'],
    ['  requests 272 ok (90.7 /s), 0 failed', 'requests  line of a report'],
    ['In this seed, the failure needs the crash of n2', 'the failure needs  line of a report'],
    ['blocked in 0 of 2 seeds', 'blocked  line of a report'],
    ['Cause: the leader was waiting for its disk', 'cause  line of a report'],
    ['The longest outage began at 1 s. No cause was found for most of it.', 'no cause was found  line of a report'],
    ['Artifact:  splitbrain-failures/a-1.json', 'artifact  glossary term'],
  ])('can be pasted whole: %s', async (line, title) => {
    expect(await explain(line)).toContain(title);
  });

  it('has only symbols that can be looked up', async () => {
    const files = readdirSync('test/journeys', { recursive: true, encoding: 'utf8' });
    const reports = files.filter((file) => file.endsWith('.txt')).map((file) => readFileSync(`test/journeys/${file}`));
    const drawn = reports.join('').match(/[«»\u2190-\u24ff\u25a0-\u2bff]/g)!;
    expect(await unknownAmong([...drawn, '◌', '«', '◆'])).toEqual([]);
  });
});

describe('an unknown name', () => {
  it.each(['indecent', 'blizzard', 'latecomer', 'unpause', 'scale'])(
    '%s gets no unrelated suggestion',
    async (name) => {
      expect(await hintFor(name)).toContain('splitbrain list words');
    },
  );

  it.each([
    ['failvoer', 'failover'],
    ['lineariz', 'linearizable'],
    ['netsplit', 'partition'],
  ])('%s gets the suggestion %s', async (name, meant) => {
    expect(await hintFor(name)).toContain(`Did you mean '${meant}'?`);
  });
});

describe('list without a category', () => {
  async function list(isTerminal: boolean): Promise<string> {
    const { isTTY } = process.stdout;
    process.stdout.isTTY = isTerminal;
    await listCommand(null, { color: false }).finally(() => {
      process.stdout.isTTY = isTTY;
    });
    return vi.mocked(print).mock.lastCall![0];
  }

  it('shows the categories and their sizes on one screen of a terminal', async () => {
    const text = await list(true);
    const entries = catalogue();
    for (const kind of kinds) {
      expect(text).toMatch(new RegExp(`^  ${kind} +${entries.filter((entry) => entry.kind === kind).length} `, 'm'));
    }
    expect(text.split('\n').length).toBeLessThan(24);
  });

  it('writes every item to a pipe', async () => {
    expect(await list(false)).toMatch(/^protocols\n.*election-safety.*\nscenarios\n/s);
  });
});
