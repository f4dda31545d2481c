// The ways to write each field of `expect`, and the ways to override one.
import { join } from 'node:path';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { selectScenarios } from '../../../src/operations/load/select.ts';
import { directoryWith } from '../../cli/binary.ts';

/** A value, the check that it writes, and a value that replaces it without that check. */
type Form = readonly [written: unknown, check: string, replacement: unknown];

const bound = (name: string, limits: object): Form => [{ [name]: limits }, name, { [name]: {} }];

/** A field without forms writes no check. */
export const FORMS: Readonly<Record<string, readonly Form[]>> = {
  always: [
    ['all', 'linearizable', ['log-matching']],
    [['all'], 'linearizable', ['log-matching']],
    [['election-safety'], 'election-safety', ['log-matching']],
  ],
  eventually: [
    [['leader'], 'leader', ['progress']],
    [[{ leader: 'one', within: 'forever' }], 'leader', ['progress']],
    [[{ progress: true, within: '500ms', after: 'settle' }], 'progress', ['progress']],
    [[{ progress: true, within: '1s', after: 'crash' }], 'progress', ['progress']],
    [[{ progress: true, after: 'crash.end' }], 'progress', ['progress']],
  ],
  implied: [[['leader'], 'leader', []]],
  sometimes: [[['log-truncated'], 'log-truncated', []]],
  never: [
    [['lease-read'], 'lease-read', []],
    [[{ mark: 'lease-read', in: 'every-scenario' }], 'lease-read', []],
  ],
  violated: [
    [['progress'], 'progress', []],
    [['linearizable'], 'linearizable', []],
  ],
  metrics: [
    bound('lost-writes', { atMost: 0 }),
    bound('leader-changes.mean', { atLeast: 0.5 }),
    bound('recovery-time', { atMost: '1s' }),
    bound('available-time', { atLeast: '50%' }),
    bound('throughput.mean', { atLeast: '1/s', atMost: '900/s' }),
    bound('recovery-time.p50', { atMost: '1s', confidence: '90%' }),
  ],
  calmLatency: [],
  calmSync: [],
  leastWait: [],
  mayStop: [],
  known: [],
  outageThreshold: [],
};

const RAFT = {
  scenario: 'forms',
  protocol: 'raft',
  nodes: 3,
  clients: { count: 1, rate: '10/s' },
  run: { for: '1s', settle: '2s', seeds: 1 },
  faults: [{ at: '400ms', crash: 'leader', for: '200ms' }],
};

type Flag = readonly [path: string, value: unknown];

async function loaded(fields: object, flags: readonly Flag[] = [], base: object = {}): Promise<Scenario> {
  const directory = directoryWith({
    'a.yaml': JSON.stringify({ ...RAFT, ...fields }, null, 1),
    'base.yaml': JSON.stringify({ ...RAFT, ...base }, null, 1),
  });
  const overrides = flags.map(([path, value]) => ({ path, value: JSON.stringify(value) }));
  const { scenarios } = await selectScenarios(join(directory, 'a.yaml'), { overrides, bug: null, variant: null });
  return scenarios[0]!;
}

type Override = (field: string, before: unknown, after: unknown) => Promise<Scenario>;

export const OVERRIDES: Readonly<Record<string, Override>> = {
  'a variant': (field, before, after) =>
    loaded({ expect: { [field]: before }, variants: { other: { [`expect.${field}`]: after } } }),
  'a variant of the whole section': (field, before, after) =>
    loaded({ expect: { [field]: before }, variants: { other: { expect: { [field]: after } } } }),
  'a matrix': (field, before, after) =>
    loaded({ expect: { [field]: before }, matrix: { [`expect.${field}`]: [after] } }),
  extends: (field, before, after) =>
    loaded({ extends: 'base.yaml', expect: { [field]: after } }, [], { expect: { [field]: before } }),
  '--set': (field, before, after) => loaded({ expect: { [field]: before } }, [[`expect.${field}`, after]]),
  'a second --set': (field, before, after) =>
    loaded({}, [
      [`expect.${field}`, before],
      ['expect', { [field]: after }],
    ]),
};
