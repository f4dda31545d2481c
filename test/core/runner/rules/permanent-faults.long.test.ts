import { describe, expect, it } from 'vitest';
import { swept } from '../../../relations/systems.ts';

const clients = { count: 2, rate: '5/s' };

function resultOf(fields: object, fault: object, expectations: object = {}) {
  const faults = [{ at: '1s', for: 'forever', ...fault }];
  return swept({ run: { for: '2s' }, faults, expect: expectations, ...fields }, 1);
}

function notesOf({ diagnostics }: ReturnType<typeof swept>) {
  return diagnostics.flatMap(({ severity, message }) => (severity === 'note' ? message : [])).join('\n');
}

describe.each([
  ['progress', { protocol: 'raft', nodes: 4, clients }, { crash: { any: 2 } }, 'no server reaches a majority'],
  [
    'all-decided',
    { protocol: 'paxos' },
    { at: undefined, when: { send: 'Accepted' }, crash: 'majority' },
    'no proposer reaches a quorum',
  ],
  ['progress', { protocol: 'two-phase-commit', clients }, { crash: 'coordinator' }, 'no coordinator'],
  ['progress', { protocol: 'primary-backup', clients }, { crash: ['view1', 'primary'] }, 'the view service'],
])('%s of %j beyond its tolerance', (property, fields, fault, reason) => {
  it('is excused without a deadline, by a note that gives the reason', () => {
    const result = resultOf(fields, fault, { eventually: [{ [property]: true, within: 'forever' }] });
    expect(result.verdict).toBe('pass');
    expect(notesOf(result)).toMatch(new RegExp(`${property} was not checked, because .*${reason}`));
    expect(notesOf(result)).not.toContain('mayStop');
  });

  it('fails with a deadline', () => {
    const eventually = [{ [property]: true, within: '2s', after: 'settle' }];
    expect(resultOf(fields, fault, { eventually }).verdict).toBe('fail');
  });
});

it.each([
  ['converged', 'n2', { protocol: 'raft', clients }, { isolate: 'n2' }],
  ['progress', 'c1', { protocol: 'raft', clients }, { isolate: 'c1' }],
  ['all-decided', 'n2', { protocol: 'paxos' }, { at: '1ms', isolate: 'n2' }],
  ['eventual-strong-accuracy', 'the ends of a cut link', { protocol: 'heartbeat' }, { isolate: 'n2' }],
])('a pass of %s says that it leaves out %s, unless the fault ends', (property, part, fields, fault) => {
  const eventually = [{ [property]: true, within: '2s', after: 'settle' }];
  const result = resultOf(fields, fault, { eventually });
  expect(result.verdict).toBe('pass');
  expect(notesOf(result)).toContain(`${property} was not checked for ${part}`);
  expect(notesOf(resultOf(fields, { ...fault, for: '1s' }, { eventually }))).not.toContain('was not checked');
});

it.each([
  ['pass', {}],
  ['fail', { bug: 'stops-at-earlier-term' }],
])('a requested removal that never took effect excuses nothing: %s with %j', (verdict, fields) => {
  const faults = [
    { at: '1s', crash: ['n4', 'n5'], for: 'forever' },
    { at: '1999ms', pause: 'leader', for: '10ms' },
    { at: '2s', reconfigure: { remove: 'n3' }, once: true },
    { at: '2001ms', crash: 'leader', for: '100ms' },
  ];
  const scenario = { protocol: 'raft', nodes: 5, clients: { count: 2, rate: '10/s' }, run: { for: '3s' }, faults };
  const expectations = { eventually: [{ progress: true, within: 'forever' }] };
  expect(swept({ ...scenario, ...fields, expect: expectations }, 1).verdict).toBe(verdict);
});

const DECIDES_IN_THE_END = { eventually: [{ 'all-decided': true, within: 'forever' }] };

it.each([{}, DECIDES_IN_THE_END, { ...DECIDES_IN_THE_END, mayStop: ['all'] }])(
  'an excuse does not make a pass of a Paxos in which nothing happened, if it expects %j',
  (expectations) => {
    const result = resultOf({ protocol: 'paxos' }, { at: '0s', crash: { all: 'proposer' } }, expectations);
    expect(result.verdict).toBe('inconclusive');
  },
);

it('a property that never held is not listed as passed if its stop is declared', () => {
  const expectations = { eventually: [{ 'all-decided': true, within: 'forever' }], mayStop: ['all'] };
  const result = resultOf({ protocol: 'paxos' }, { at: '1ms', crash: 'majority' }, expectations);
  expect(result.expectations.find(({ name }) => name === 'all-decided')!.verdict).toBe('not-judged');
});

it('a pass states the writes that only a dead primary holds', () => {
  const faults = [
    { at: '500ms', pause: 'backup', for: '1500ms' },
    { at: '1800ms', crash: 'primary', for: 'forever' },
  ];
  const result = resultOf({ protocol: 'primary-backup', nodes: 2, clients, faults }, {}, { mayStop: ['all'] });
  expect(notesOf(result)).toContain('no live replica holds them');
});

it('a coordinator that a heal brings back is not lost', () => {
  const crash = { at: '1s', crash: 'coordinator', for: 'forever' };
  const notesAfter = (...faults: object[]) => notesOf(resultOf({ protocol: 'two-phase-commit', clients, faults }, {}));
  expect(notesAfter(crash)).toContain('not checked: progress');
  expect(notesAfter(crash, { at: '1500ms', heal: 'all' })).not.toContain('not checked: progress');
});

it.each([
  ['lease-exclusive', { protocol: { use: 'raft', reads: 'lease' } }],
  ['one-change-at-a-time', { faults: [{ at: '1s', reconfigure: { remove: 'n2' } }] }],
])('%s gets a note if it is listed, and its feature is not used', (property, feature) => {
  const notesWith = (always: string[], fields = {}) =>
    notesOf(resultOf({ protocol: 'raft', clients, ...fields }, { crash: 'leader' }, { always }));
  expect(notesWith(['all', property])).toContain(`${property} could not have failed`);
  expect(notesWith(['all', property], feature)).not.toContain('could not have failed');
  expect(notesWith(['all'])).not.toContain('could not have failed');
});
