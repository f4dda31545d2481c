// The law: after any one edit of a scenario, each check that it had before still has a verdict, or is in the account.

import { join } from 'node:path';
import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { defaultReport, plainPainter, runSeed, Sweep } from '../../src/api/index.js';
import { loadSource } from '../../src/platform/load/load.js';
import { displayName } from '../../src/text/names.js';
import { sized } from '../size.js';
import { type Edit, editsOf } from './account/edits.js';

const SAMPLED_FRACTION = sized(0.1, 1);
const CLIENTS = { count: 2, rate: '20/s' };
const BOUND = { metrics: { 'throughput.mean': { atLeast: '0.01/s' } } };

function crashOf(target: string, duration = '200ms') {
  return [{ at: '400ms', crash: target, for: duration }];
}

const SCENARIOS = {
  raft: { protocol: 'raft', nodes: 3, clients: CLIENTS, faults: crashOf('leader'), expect: BOUND },
  paxos: { protocol: 'paxos', nodes: 3 },
  'two-phase commit': { protocol: 'two-phase-commit', clients: CLIENTS, faults: crashOf('coordinator') },
  'primary-backup': {
    protocol: 'primary-backup',
    clients: CLIENTS,
    faults: crashOf('primary'),
    expect: { never: ['log-truncated'] },
  },
  heartbeats: { protocol: 'heartbeat', nodes: 3, faults: crashOf('n2', 'forever') },
  "a user's protocol": { protocol: '../../examples/protocols/queue.js', clients: CLIENTS },
  'an async program': {
    protocol: { main: './account/register.mjs' },
    nodes: 1,
    clients: { ...CLIENTS, workload: 'register', mix: { read: 1, write: 1 } },
  },
};

/** These properties of Raft declare a feature that its scenario does not use. */
const UNUSED = ['latest-configuration', 'one-change-at-a-time', 'lease-exclusive'];

/** Returns null if the edit makes the scenario invalid. The edit is a variant, as it would be in a user's file. */
async function resultOf(fields: object, edit?: Edit) {
  const variants = edit && { variants: { edited: { [edit.path]: edit.value } } };
  const written = { scenario: 'account', run: { for: '1s', settle: '2s', seeds: 1 }, ...fields, ...variants };
  const source = { file: join(import.meta.dirname, 'account.yaml'), text: JSON.stringify(written) };
  const { scenarios } = await loadSource(source, { overrides: [], bug: null, variant: null });
  if (scenarios.length === 0) return null;
  const sweep = new Sweep(scenarios[0], { seedsArePartial: false });
  sweep.add(runSeed(scenarios[0], 1).result);
  return sweep.finish();
}

/** An implied property has no verdict of its own, and warns if it does not hold. */
function decidedIn({ expectations, scenario }): string[] {
  const decided = expectations.filter(({ verdict }) => verdict !== 'not-judged').map(({ name }) => name);
  const undeclared = (scenario.expect.implied ?? []).filter(
    ({ property }) => !scenario.protocol.liveness.includes(property),
  );
  return [...decided, ...undeclared.map(({ property }) => property)];
}

/** A property that a warning qualifies was checked, although it has no verdict. */
function warnedOf({ diagnostics }): string[] {
  return diagnostics.filter(({ severity }) => severity === 'warning').map(({ subject }) => subject);
}

for (const [name, fields] of Object.entries(SCENARIOS)) {
  const before = await resultOf(fields);
  const checks = decidedIn(before).filter((check) => !UNUSED.includes(check));
  const random = seedrandom(name);
  // The fields of `expect` remove checks most directly, so every size tries them all.
  const edits = editsOf(before.scenario).filter(({ path }) => random() < SAMPLED_FRACTION || path.startsWith('expect'));

  describe(`a scenario of ${name}`, () => {
    it('passes with several checks before the edit', () => {
      expect(before.verdict).toBe('pass');
      expect(checks.length).toBeGreaterThan(1);
    });

    it('names each check that it loses by an edit', async () => {
      const silent: string[] = [];
      let passes = 0;
      for (const edit of edits) {
        const after = await resultOf(fields, edit);
        if (after?.verdict !== 'pass') continue;
        passes += 1;
        const kept = [...decidedIn(after), ...warnedOf(after)];
        const account = (after.unchecked ?? []).map((entry) => entry.name);
        const text = defaultReport([after], { painter: plainPainter, columns: 80, quiet: true });
        const isNamed = (check: string) => account.includes(check) && text.includes(displayName(check));
        const lost = checks.filter((check) => !kept.includes(check) && !isNamed(check));
        if (lost.length > 0) silent.push(`${edit.path}: ${JSON.stringify(edit.value)} loses ${lost.join(', ')}`);
      }
      expect(silent).toEqual([]);
      expect(passes).toBeGreaterThan(edits.length / 4);
    }, 600_000);
  });
}
