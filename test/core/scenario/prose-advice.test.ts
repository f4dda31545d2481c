import { expect, it } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { sentences } from '../../../src/core/scenario/text/frame.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

const registry = defaultRegistry();

function adviceFor(rest: string): string {
  const text = `scenario: a\n${rest.startsWith('protocol') ? '' : 'protocol: raft\n'}${rest}\n`;
  const { problems, warnings } = loadScenarios({ file: 'a.yaml', text, registry });
  return [...problems, ...warnings].map(sentences).join('\n');
}

const REGIONS = 'nodes: 3\nregions: { us: [n1, n2], eu: [n3] }\n';
const WITHIN_2S = 'expect: { eventually: [{ progress: true, within: 2s, after: settle }] }';
const CRASH = '\nfaults: [{ at: 1s, crash: n1, for: 1s }]';

/**
 * Advice that the loader does not apply, because it is for a warning or leaves a choice to the reader. Each row has a
 * scenario in which `VALUE` is wrong, the advice, and one value for each remedy that the advice names.
 */
const CASES: readonly (readonly [scenario: string, wrong: string, advice: string, ...remedies: string[]])[] = [
  ['run: { seeds: VALUE }', '0', 'write 0..0', '0..0'],
  [
    'faults: [VALUE{ at: 2s, reconfigure: { promote: n6 } }]',
    '',
    "'reconfigure: { addLearner: n6 }'",
    '{ at: 1s, reconfigure: { addLearner: n6 } }, ',
  ],
  [
    'VALUE }, restart: sender }]',
    'nemesis: [{ chance: 5%, when: { send: RequestVote, nth: 2',
    "move the entry to 'faults' and remove 'chance'",
    'faults: [{ when: { send: RequestVote, nth: 2',
  ],
  [
    `${REGIONS}network: { VALUE }`,
    'between: { us: { us: 2ms, eu: 9ms } }',
    "Use 'network.latency'",
    'latency: 2ms, between: { us: { eu: 9ms } }',
  ],
  [
    `${REGIONS}network: { VALUE }`,
    'links: [{ between: [us, eu], latency: 40ms }]',
    "'between: { us: { eu: 40ms } }'",
    'between: { us: { eu: 40ms } }',
  ],
  [
    `${REGIONS}network: { VALUE }`,
    'links: [{ from: us, to: eu, latency: 9ms }]',
    'add a rule for the reverse direction',
    'between: { us: { eu: 9ms } }',
    'links: [{ from: us, to: eu, latency: 9ms }, { from: eu, to: us, latency: 9ms }]',
  ],
  [
    'network: { links: [VALUE] }',
    '{ from: n1, to: any, loss: 1% }, { from: n1, to: n2, loss: 5% }',
    'more specific rule first',
    '{ from: n1, to: n2, loss: 5% }, { from: n1, to: any, loss: 1% }',
  ],
  [
    'variants: { a: { VALUE } }',
    'clients.count: 2, clients: {}',
    "Set 'clients' first",
    'clients: {}, clients.count: 2',
    'clients.count: 2, clients.rate: null',
  ],
  ['variants: { a: { nodes: 3 } }VALUE', '\nmatrix: { nodes: [3, 5] }', 'in only one place', ''],
  ['faults: [{ at: 1s, partition: VALUE }]', '[n1, n2]', 'write [[n1, n2], [all]]', '[[n1, n2], [all]]'],
  [
    'protocol: primary-backup\nfaults: [{ at: 1s, partition: [[primary], [VALUE]] }]',
    'all',
    "Write 'all-servers'",
    'all-servers',
    '{ all: replica }',
  ],
  ['faults: [{ at: 1s, link: { from: n1, to: VALUE }, loss: 5% }]', 'any', "Write '{ any: 1 }'", '{ any: 1 }', 'all'],
  [
    'faults: [{ at: 1s, link: { from: n1, to: VALUE }, loss: 5% }]',
    'follower',
    "Write '{ all: follower }'",
    '{ all: follower }',
    '{ any: 1, of: follower }',
  ],
  ['faults: [{ at: 10s, crash: n1 }]VALUE', '\nrun: { for: 10s }', "Set 'run: { for: 20s }'", '\nrun: { for: 20s }'],
  [
    'faults: [{ crash: n1, at: 9s, for: VALUE',
    '5s }]\nrun: { for: 10s }',
    "Raise 'run.for' to 14s or more, or shorten the fault",
    '5s }]\nrun: { for: 14s }',
    '1s }]\nrun: { for: 10s }',
    'settle }]\nrun: { for: 10s }',
  ],
  [
    'expect: { eventually: [{ progress: true, after: settle, within: VALUE',
    '60s }] }\nrun: { settle: 3s }',
    "raise 'run.settle'",
    '1s }] }',
    '60s }] }\nrun: { settle: 60s }',
  ],
  [
    `protocol: { use: raft, electionTimeout: 30..40s }\nrun: { for: 10s, settle: 3s }\nVALUE${CRASH}`,
    WITHIN_2S,
    "or remove 'within'",
    'expect: { eventually: [progress] }',
  ],
  [`clients: { timeout: VALUE }\n${WITHIN_2S}${CRASH}`, '60s', "Shorten 'clients.timeout'", '500ms'],
  [
    'clients: { mix: { write: 1VALUE } }\nexpect: { always: [linearizable] }',
    '',
    "Add reads to 'clients.mix'",
    ', read: 1',
  ],
  [
    'expect: { metrics: { VALUE: { atLeast: 90% } } }',
    'availability.max',
    "Use 'availability.min'",
    'availability.min',
    'availability.p10',
  ],
  [
    `expect: { metrics: { VALUE: { atMost: 1s } } }${CRASH}`,
    'recovery-time.min',
    "Use 'recovery-time.max'",
    'recovery-time.max',
    'recovery-time.p99',
  ],
  [
    `expect: { metrics: { recovery-time: { atMost: VALUE${CRASH}`,
    '60s } } }',
    "Lower the bound, or raise 'run.for'",
    '1s } } }',
    '60s } } }\nrun: { for: 90s }',
  ],
];

it.each(CASES)(
  'following the advice for %j with %j leaves no error or warning',
  (scenario, wrong, advice, ...remedies) => {
    expect(adviceFor(scenario.replace('VALUE', wrong))).toContain(advice);
    for (const remedy of remedies) expect(adviceFor(scenario.replace('VALUE', remedy)), remedy).toBe('');
  },
);
