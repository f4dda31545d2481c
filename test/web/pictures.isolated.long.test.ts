import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { transactionName } from '../../src/core/base/text/transaction-name.ts';
import { defineProtocol } from '../../src/core/protocol/define.ts';
import type { PictureText } from '../../src/core/protocol/picture.ts';
import type { PictureDefinition } from '../../src/core/protocol/picture-definition.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import type { TraceRow } from '../../src/core/runner/scenario-result.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { raft } from '../../src/protocols/consensus/raft/index.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { progressAt } from '../../src/report/player/tracks.ts';
import { type Animation, clusterAt, countUpTo, messageLabelOf, valueAt } from '../../web/animation.ts';
import { record } from '../../web/simulation/record.ts';
import { sized } from '../size.ts';

const seeds = sized([1], [1, 2, 3, 4, 5, 6]);
const directory = new URL('../../scenarios/', import.meta.url);
const bundled = (name: string) => readFileSync(new URL(`${name}.yaml`, directory), 'utf8');

function scenarioOf(text: string, variant: string | null = null, bug: string | null = null): Scenario {
  const { scenarios, problems } = loadScenarios({ file: 'test.yaml', text, variant, bug, registry: defaultRegistry() });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

function recorded(scenario: Scenario, seed = 1) {
  const silent = { onProgress() {}, onGlimpse() {}, patienceMs: Number.POSITIVE_INFINITY };
  const { animation, kept } = record(scenario, { seed, strict: false }, silent);
  expect(animation.picture!.errors).toEqual([]);
  return { animation, rows: kept.rows };
}

/** Replays a trace, and calls `check` at each position at which the player can pause. */
function replay(
  { animation, rows }: ReturnType<typeof recorded>,
  onRow: (row: TraceRow, message: Readonly<Record<string, unknown>>) => void,
  check: (row: number) => void,
): void {
  let seen = 0;
  for (const step of animation.steps) {
    for (; seen < step; seen += 1) onRow(rows[seen]!, (rows[seen]!.message ?? {}) as Record<string, unknown>);
    check(step);
  }
}

const textOf = (cell: string | PictureText) => (typeof cell === 'string' ? cell : cell.text);
const serversOf = ({ actors }: Animation) => actors.filter(({ isServer }) => isServer);

/** Replaces a protocol's picture. The results of a picture that is not bundled are validated. */
const withPicture = (scenario: Scenario, picture: PictureDefinition): Scenario => ({
  ...scenario,
  protocol: { ...scenario.protocol, picture },
});

describe('the picture of a bundled protocol', () => {
  const short = protocols.map(({ name }) => [
    name,
    `scenario: short\nprotocol: ${name}\nrun: { for: 500ms, settle: 100ms }\nfaults: [{ at: 300ms, crash: any }]\nexpect: { always: all }`,
  ]);
  const files = (readdirSync(directory, { recursive: true }) as string[]).filter((file) => file.endsWith('.yaml'));
  const all = sized(
    short,
    files.map((file) => [file, bundled(file.slice(0, -5))]),
  );
  it.each(all)('is valid and does not change the run: %s', (_, text) => {
    const whole = scenarioOf(text!);
    // Some scenarios simulate hours.
    const scenario = { ...whole, run: { ...whole.run, forUs: Math.min(whole.run.forUs, 20e6) } };
    const { animation } = recorded(withPicture(scenario, { ...scenario.protocol.picture! }));
    expect(animation.hash).toBe(runSeed(scenario, 1).result.hash);
  });

  it.each(['raft', 'multi-paxos', 'zab', 'pbft', 'primary-backup', 'chain-replication'])(
    'has the commit point that the nodes of %s announce, and equal entries up to it',
    (name) => {
      const run = recorded(scenarioOf(`scenario: logs\nprotocol: ${name}\nclients: 2\nrun: { for: 600ms, settle: 0 }`));
      const announced = new Map<string | null, unknown>();
      const logs = serversOf(run.animation).flatMap(({ name, log }) => (log === null ? [] : [{ name, ...log }]));
      const wrong: string[] = [];
      replay(
        run,
        ({ kind, node, index }) => kind === 'commit' && announced.set(node, index),
        (row) => {
          for (const log of logs) {
            if (valueAt(log.committed, row) !== (announced.get(log.name) ?? 0)) wrong.push(`${log.name} at row ${row}`);
          }
        },
      );
      expect(wrong).toEqual([]);
      const end = run.rows.length;
      const common = Math.min(...logs.map(({ committed }) => valueAt(committed, end)!));
      const [first, ...others] = logs.map(({ cells, entries }) =>
        cells.slice(0, common).map((cell) => entries[valueAt(cell!, end)!]!.title),
      );
      expect(new Set(first).size).toBeGreaterThan(2);
      for (const other of others) expect(other).toEqual(first);
    },
  );
});

describe('the picture of Paxos', () => {
  /** Checks the picture against the `Accepted` messages, and returns the last headline. */
  function checkAgainstVotes(scenario: Scenario, seed: number): string {
    const run = recorded(scenario, seed);
    const votes = new Map<string, Set<unknown>>();
    const count = (key: string) => votes.get(key)?.size ?? 0;
    let headline = '';
    replay(
      run,
      ({ kind, node }, { type, ballot, value }) => {
        if (kind !== 'send' || type !== 'Accepted') return;
        const { round, node: proposer } = ballot as { round: number; node: string };
        const key = `(${round}, ${proposer}) ${value}`;
        votes.set(key, (votes.get(key) ?? new Set()).add(node));
      },
      (row) => {
        const cluster = clusterAt(run.animation, row);
        const acceptors = cluster.table!.columns.length - 3;
        const chosen = [
          ...new Set([...votes.keys()].filter((key) => 2 * count(key) > acceptors).map((key) => key.split(') ')[1])),
        ];
        headline = cluster.headline!.text;
        expect(headline).toBe(
          chosen.length > 1 ? `${chosen.length} values are chosen` : `${chosen[0] ?? 'no value'} is chosen`,
        );
        for (const [ballot, value, ...cells] of cluster.table!.rows) {
          expect(cells.filter((cell) => cell === '●').length).toBe(count(`${textOf(ballot!)} ${textOf(value!)}`));
        }
      },
    );
    return headline;
  }

  it.each(seeds)(
    'shows the votes that acceptors sent, and a value as chosen once a majority voted (seed %d)',
    (seed) => {
      expect(checkAgainstVotes(scenarioOf(bundled('paxos/duelling-proposers'), 'no-backoff'), seed)).toMatch(/^value-/);
      expect(checkAgainstVotes(scenarioOf(bundled('paxos/separate-roles')), seed)).toMatch(/^value-/);
    },
  );

  it('shows that two values are chosen if a proposer ignores the votes that it hears of', () => {
    const text = `scenario: two
protocol: { use: paxos, proposers: 3, start: 0..60ms, learnTimeout: 1s }
faults: [{ when: { send: Accepted, nth: 3 }, crash: receiver, for: forever }]
run: { for: 500ms, settle: 0 }
expect: { always: [agreement], eventually: [] }`;
    const scenario = scenarioOf(text, null, 'own-value-always');
    expect([1, 2, 3].map((seed) => checkAgainstVotes(scenario, seed))).toContain('2 values are chosen');
  });

  it('keeps the only ballot that has a vote, and counts the ballots that it omits', () => {
    const { animation } = recorded(scenarioOf(bundled('paxos/highest-ballot-wins'), 'correct'));
    const { rows, legend } = clusterAt(animation, countUpTo(animation.time, 1_215_000)).table!;
    expect(rows.map(([ballot, value]) => `${textOf(ballot!)} ${textOf(value!)}`)).toContain('(1, n1) value-1');
    const [, omitted = 0, all = rows.length] = /^(\d+) of (\d+) omitted/.exec(legend!) ?? [];
    expect(Number(all) - Number(omitted)).toBe(rows.length);
  });

  it('writes ballots in one notation', () => {
    const { animation } = recorded(scenarioOf(bundled('paxos/happy-path')));
    const [first] = animation.actors;
    expect(messageLabelOf(animation, 0).text).toBe('Prepare (1, n1)');
    expect(first!.status.promised!.values).toContain('(1, n1)');
    expect(first!.label!.values.at(-1)!.details).toEqual(['promised (1, n1)', 'accepted (1, n1) value-1']);
    expect(animation.picture!.epochs[1001]).toBe('(1, n1)');
  });

  it.each(seeds)('shows a slot of Multi-Paxos as chosen after its votes and before it is learned (seed %d)', (seed) => {
    const text =
      'scenario: slots\nprotocol: multi-paxos\nclients: 2\nrun: { for: 900ms, settle: 100ms }\nfaults: [{ at: 500ms, crash: leader }]';
    const run = recorded(scenarioOf(text), seed);
    const votes = new Map<string, Set<unknown>>();
    let [learned, voted, chosen] = [0, 0, 0];
    replay(
      run,
      ({ kind, node, key, value, index }) => {
        if (kind === 'commit') learned = Math.max(learned, Number(index));
        if (kind !== 'map') return;
        const vote = JSON.stringify([key, value]);
        votes.set(vote, (votes.get(vote) ?? new Set()).add(node));
        if (votes.get(vote)!.size >= 3) voted = Math.max(voted, Number(key));
      },
      (row) => {
        chosen = Number(/(\d+) \w+ chosen/.exec(clusterAt(run.animation, row).detail ?? '')?.[1] ?? 0);
        if (chosen < learned || chosen > voted) expect.fail(`${chosen} is not in ${learned}..${voted} at row ${row}`);
      },
    );
    expect(chosen).toBeGreaterThan(5);
  });
});

describe('the picture of a commit protocol', () => {
  it.each(['two-phase-commit/coordinator-crash-in-doubt', 'three-phase-commit/coordinator-crash-uncertain'])(
    'shows a participant in doubt and with locks from its yes vote until it decides: %s',
    (name) => {
      const run = recorded(scenarioOf(bundled(name)));
      const waiting = new Set<string>();
      let longest = 0;
      replay(
        run,
        ({ kind, node, transaction, entry }) => {
          const prepared = entry as { record: string; transaction: string } | undefined;
          if (kind === 'append' && prepared!.record === 'prepared')
            waiting.add(`${node} ${transactionName(prepared!.transaction)}`);
          if (kind === 'transaction:decided') waiting.delete(`${node} ${transactionName(transaction)}`);
        },
        (row) => {
          const { table, notes } = clusterAt(run.animation, row);
          const shown = table!.rows.flatMap((cells) =>
            cells.flatMap((cell, column) =>
              /in doubt|pre-commit/.test(textOf(cell)) ? [`${table!.columns[column]} ${cells[0]}`] : [],
            ),
          );
          expect(shown.sort()).toEqual([...waiting].sort());
          for (const each of waiting) expect(notes![each.split(' ')[0]!]!.text).toMatch(/^locks /);
          longest = Math.max(longest, waiting.size);
        },
      );
      expect(longest).toBeGreaterThan(1);
    },
  );

  it('counts and labels a participant as in doubt only once its prepare record is durable', () => {
    const run = recorded(scenarioOf(bundled('two-phase-commit/intro')));
    const labels = new Map<string, string>();
    const seen = new Set<string>();
    replay(
      run,
      ({ kind, node, entry }) => {
        if (kind === 'append' && (entry as { record: string }).record === 'prepared') labels.set(node!, '⬚ preparing');
        if (kind === 'durable' && labels.has(node!)) labels.set(node!, 'in doubt');
        if (kind === 'transaction:decided') labels.delete(node!);
      },
      (row) => {
        for (const { name, label } of run.animation.actors.filter(({ name }) => labels.has(name))) {
          expect(valueAt(label, row)!.text).toBe(labels.get(name));
          seen.add(labels.get(name)!);
        }
        const inDoubt = [...labels.values()].filter((text) => text === 'in doubt').length;
        expect(clusterAt(run.animation, row).headline!.text).toMatch(`${inDoubt || 'no'} participant`);
      },
    );
    expect(seen.size).toBe(2);
  });

  it('shows that three-phase commit can disagree in a partition', () => {
    const { animation, rows } = recorded(scenarioOf(bundled('three-phase-commit/partition-violates-agreement')));
    expect(animation.violations.map(({ property }) => property)).toContain('ac1-agreement');
    expect(clusterAt(animation, rows.length).headline!.text).toBe('the sites disagree');
  });
});

describe('the picture of primary-backup', () => {
  const scenarioIn = (mode: string) =>
    scenarioOf(`scenario: risk
protocol: { use: primary-backup, mode: ${mode} }
clients: { count: 2, workload: log }
run: { for: 900ms, settle: 300ms }
faults:
  - { at: 300ms, block: { from: n1, to: [n2, n3] }, for: 200ms }
  - { at: 400ms, crash: n1, for: forever }
expect: { always: [] }`);

  it.each(seeds)(
    'shows as at risk, and then as missing, the writes that the lost-writes metric counts (seed %d)',
    (seed) => {
      const scenario = scenarioIn('asynchronous');
      const { animation, rows } = recorded(scenario, seed);
      const lost = runSeed(scenario, seed).result.metrics['lost-writes']![0]!.value;
      expect(lost).toBeGreaterThan(1);
      const crash = rows.findIndex(({ kind }) => kind === 'crash');
      expect(clusterAt(animation, crash - 1).headline!.text).toBe(`${lost} writes at risk`);
      expect(clusterAt(animation, rows.length).headline!.text).toBe(`${lost} writes missing`);
      const lengthOf = (index: number) => valueAt(animation.actors[index]!.log!.durable, crash - 1)!;
      expect(clusterAt(animation, crash - 1).notes!.n2!.text).toBe(`${lengthOf(0) - lengthOf(1)} entries behind`);
    },
  );

  it('does not label a replica as a backup of a view that excludes it', () => {
    const { animation, rows } = recorded(scenarioOf(bundled('primary-backup/double-failure')), 2);
    const labelAt = (timeUs: number) =>
      valueAt(
        animation.actors[1]!.label!,
        rows.findIndex((row) => row.timeUs > timeUs),
      )!.text;
    expect([900_000, 2_120_000, 5_000_000].map(labelAt)).toEqual([
      'backup · view 2',
      'not in view 3',
      'backup · view 4',
    ]);
  });

  it('shows no write at risk with synchronous replication, once the backups have joined', () => {
    const { animation } = recorded(scenarioIn('synchronous'));
    const steps = [...animation.steps].filter(
      (row) => animation.time[row - 1]! > 100_000 && animation.time[row - 1]! < 500_000,
    );
    expect(new Set(steps.map((row) => clusterAt(animation, row).headline!.text))).toEqual(
      new Set(['no writes at risk']),
    );
  });
});

describe('the picture of a failure detector', () => {
  it.each(['heartbeat', 'phi-accrual', 'swim'])(
    "shows the suspicions in the nodes' status against the truth: %s",
    (name) => {
      const faults = '[{ at: 1s, crash: n1, for: 2s }, { at: 1s, isolate: n2, for: 2s }]';
      const { animation } = recorded(
        scenarioOf(`scenario: s\nprotocol: ${name}\nnodes: 4\nrun: { for: 3500ms, settle: 0 }\nfaults: ${faults}`),
      );
      const colours = new Set<unknown>();
      for (const row of animation.steps) {
        const running = animation.actors.filter(({ up }) => valueAt(up, row) === 'up');
        const expected = running.flatMap(({ name: from, status }) =>
          (valueAt(status.suspected, row) as string[]).map(
            (to) => `${from} ${to} ${running.some((actor) => actor.name === to) ? 'bad' : 'good'}`,
          ),
        );
        const arrows = clusterAt(animation, row).arrows!;
        expect(arrows.map(({ from, to, colour }) => `${from} ${to} ${colour}`).sort()).toEqual(expected.sort());
        for (const { colour } of arrows) colours.add(colour);
      }
      expect(colours).toEqual(new Set(['good', 'bad']));
    },
  );
});

it('marks a node as Byzantine while the fault lasts', () => {
  const faults = '[{ at: 100ms, byzantine: n2, silent: true, for: 100ms }]';
  const { animation } = recorded(
    scenarioOf(`scenario: s\nprotocol: pbft\nrun: { for: 300ms, settle: 0 }\nfaults: ${faults}`),
  );
  expect(serversOf(animation).map(({ isByzantine }) => isByzantine!.values)).toEqual([
    [false],
    [false, true, false],
    [false],
    [false],
  ]);
  expect(animation.actors[1]!.isByzantine!.at.slice(1).map((row) => animation.time[row - 1])).toEqual([
    100_000, 200_000,
  ]);
});

describe("a user's picture", () => {
  const scenario = scenarioOf('scenario: own\nprotocol: raft\nnodes: 3\nclients: 1\nrun: { for: 600ms, settle: 0 }');
  const animationWith = (picture: object) =>
    record(withPicture(scenario, picture), { seed: 1, strict: false }, { onProgress() {}, onGlimpse() {} }).animation;

  it('defaults to blank entries and the commit point that nodes announce', () => {
    const { log, label } = animationWith({}).actors[0]!;
    expect(log!.entries).toEqual([{}]);
    expect(label!.values).toEqual([{}]);
    expect(log!.committed!.values).toEqual(recorded(scenario).animation.actors[0]!.log!.committed!.values);
  });

  it.each([
    [{ node: () => 'leader' }, 'picture.node returned an invalid result'],
    [{ node: () => ({ color: 'good' }) }, "picture.node returned an invalid 'color'"],
    [{ message: () => ({ colour: 'red' }) }, "picture.message returned an invalid 'colour'"],
    [{ log: { committed: () => undefined } }, 'picture.log.committed returned an invalid result'],
    [{ cluster: () => ({ draw: (nodes: []) => nodes.at(9)!['name'] }) }, 'picture.cluster().draw threw TypeError'],
  ])('does not hide the run if it is faulty: %#', (picture, error) => {
    const animation = animationWith(picture);
    expect(animation.picture!.errors).toEqual([expect.stringContaining(error)]);
    expect(animation.verdict).not.toBeNull();
  });

  it('is validated when the protocol is defined', () => {
    const picture = { layout: 'star', mesage: () => ({}) };
    expect(() => defineProtocol({ ...raft, picture } as never)).toThrow(
      /Did you mean 'message'.*one of circle, columns/s,
    );
  });
});

describe("Raft's logs and replies agree with the trace", () => {
  const isolated = `{ scenario: a, protocol: raft, nodes: 3, clients: 3, run: { for: 1500ms, settle: 500ms },
    faults: [{ at: 500ms, isolate: leader, for: 700ms }, { at: 1400ms, restart: all }] }`;
  const texts = { 'Figure 7': bundled('examples/figure-7'), 'Figure 8': bundled('examples/figure-8') };

  it.each(seeds)('an entry is committed once any server has committed its index and term: seed %i', (seed) => {
    const run = recorded(scenarioOf(isolated), seed);
    const terms: Record<string, number[]> = { n1: [], n2: [], n3: [] };
    let committed: readonly number[] = [];
    const seen = new Set<string>();
    replay(
      run,
      ({ kind, node, index, entry }) => {
        if (kind === 'append') terms[node!]![Number(index) - 1] = (entry as { term: number }).term;
        if (kind === 'commit' && Number(index) > committed.length) committed = terms[node!]!.slice(0, Number(index));
      },
      (row) => {
        for (const { name, log } of serversOf(run.animation)) {
          const own = terms[name]!.slice(0, valueAt(log!.length, row));
          const expected = own.filter((term, position) => term === committed[position]).length;
          expect(valueAt(log!.committedAnywhere, row)).toBe(expected);
          if (expected > valueAt(log!.committed, row)!) seen.add('not known');
          if (expected < Math.min(own.length, committed.length)) seen.add('stale entry');
        }
      },
    );
    expect(seen).toEqual(new Set(['not known', 'stale entry']));
  });

  it.each(['Figure 7', 'Figure 8'] as const)(
    'nextIndex follows each probe, and matchIndex ends at the last entry: %s',
    (name) => {
      const run = recorded(scenarioOf(texts[name]));
      const servers = serversOf(run.animation);
      const probes: TraceRow[] = [];
      replay(
        run,
        (row, { type }) => {
          if (row.kind === 'send' && type === 'AppendEntries') probes.push(row);
        },
        (row) => {
          for (const { node, to, message } of probes.splice(0)) {
            const progress = progressAt(servers.find((server) => server.name === node)!, row);
            const nextIndex = (message as { prevLogIndex: number }).prevLogIndex + 1;
            expect(progress.find(({ follower }) => follower === to)).toMatchObject({ nextIndex });
          }
        },
      );
      const end = run.rows.length;
      const leader = servers.find(({ role }) => valueAt(role, end) === 'leader')!;
      const matched = servers.flatMap((server) => progressAt(server, end)).map(({ matchIndex }) => matchIndex);
      expect(matched).toEqual(servers.slice(1).map(() => valueAt(leader.log!.length, end)));
    },
  );

  it('n5 is refused by the voters of term 4 in Figure 8', () => {
    const { animation, rows } = recorded(scenarioOf(texts['Figure 8']));
    const answers = [...animation.messages.sentRow].flatMap((row, index) => {
      const { node, to, message } = rows[row]!;
      const isAnswer = to === 'n5' && node !== 'n1' && (message as { term: number }).term === 4;
      return isAnswer ? `${node} ${messageLabelOf(animation, index).text}` : [];
    });
    expect(answers.sort()).toEqual(['n2 ✗ RequestVoteReply', 'n3 ✗ RequestVoteReply', 'n4 ✓ RequestVoteReply']);
  });
});

it('the table of ballots lists the promises and votes of a given state', () => {
  const { animation } = recorded(scenarioOf(bundled('examples/adopted-value')));
  for (const row of [animation.steps[0]!, animation.time.length]) {
    expect(clusterAt(animation, row).table!.rows[0]!.map(textOf)).toEqual(['(1, n1)', 'X', '○', '●', '', '1 of 3']);
  }
});
