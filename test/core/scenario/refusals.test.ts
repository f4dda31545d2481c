import { describe, expect, test } from 'vitest';
import { headings, load, MINIMAL, problemsOf } from './fixtures.ts';

describe('validation', () => {
  test.each([
    ['netwrk: {}', "3:1  unknown field 'netwrk'. Did you mean 'network'?"],
    [
      'run: { seeds: 1..5, seed: 13 }',
      "3:21  'seed' and 'seeds' are mutually exclusive. Expected either 'seed: 13' for a single seed, or 'seeds: 1..13'.",
    ],
    [
      'run: { for: 5s, start: 0..6s }',
      "3:24  a node could start after the fault phase has ended. Expected a time within 'run.for'.",
    ],
    ['run: { about: a test }', "3:8  unknown field 'about' in run. Move it to the top level."],
    ['seeds: 10', "3:1  unknown field 'seeds'. Did you mean 'run: { seeds: 10 }'?"],
    [
      'clients: { backoff: 2ms }',
      "3:12  unknown field 'backoff' in clients. Did you mean 'clients: { retry: { backoff: 2ms } }'?",
    ],
    ['network: { los: 1% }', "3:12  unknown field 'los' in network. Did you mean 'loss'?"],
    ['faults: [{ at: 2s, crahs: leader }]', "3:20  unknown fault 'crahs'. Did you mean 'crash'?"],
    ['faults: [{ at: 2s, crash: leadr }]', "3:27  unknown node or role 'leadr'. Did you mean 'leader'?"],
    [
      'faults: [{ at: 2s, crash: n9 }]',
      "3:27  unknown node 'n9'. Expected one of follower, candidate, leader or a node: n1, n2, n3, n4, n5.",
    ],
    ['faults: [{ at: 2s, crash: { any: 2, of: folower } }]', "3:41  unknown role 'folower'. Did you mean 'follower'?"],
    ['faults: [{ at: 2s, crash: { any: 6 } }]', '3:34  there are only 5 nodes to choose from'],
    ['faults: [{ at: 2s, crash: c1 }]', "3:27  'c1' is a client, but crash applies only to nodes"],
    [
      'faults: [{ at: 2s, crash: sender }]',
      "3:27  there is no sender here. Expected a 'when' trigger, because 'sender' and 'receiver' refer to its event.",
    ],
    [
      'faults: [{ at: 11s, crash: n1 }]\nrun: { for: 10s }',
      "3:16  this fault starts after the run's fault phase, which ends at 10s. Start it earlier, or raise 'run.for' to 21s.",
    ],
    [
      'faults: [{ at: 2s, crash: n1, pause: n2 }]',
      "3:31  two faults in one entry: 'crash' and 'pause'. Split it into two entries: '{ at: 2s, crash: n1 }' and '{ at: 2s, pause: n2 }'.",
    ],
    [
      'faults: [{ when: { mark: log-truncatd }, crash: n1 }]',
      "3:26  unknown mark 'log-truncatd'. Did you mean 'log-truncated'?",
    ],
    ['faults: [{ at: 2s, when: { send: RequestVote }, crash: n1 }]', "3:20  two timings in one entry: 'at' and 'when'"],
    [
      'faults: [{ when: { send: Request }, crash: [sender, receiver], for: 1s }]',
      '3:45  this sender is a client, but crash applies only to nodes',
    ],
    [
      'faults: [{ when: { deliver: Reply }, pause: receiver }]',
      '3:45  this receiver is a client, but pause applies only to nodes',
    ],
    [
      'nemesis: [{ message: drop, every: 1s }]',
      "3:13  'message' needs a trigger that matches a message. Expected 'when: { send: … }' or 'when: { deliver: … }' in the same entry.",
    ],
    [
      'faults: [{ when: { observe: leader }, message: drop }]',
      "3:39  'message' needs a trigger that matches a message. Expected 'when: { send: … }' or 'when: { deliver: … }' in the same entry.",
    ],
    [
      'nemesis: [{ when: { write: log }, every: 1s, chance: 5%, crash: any }]',
      "3:35  'when' and 'every' are mutually exclusive. Expected 'every: 3s', 'times: 4' or 'when: { write: log }, chance: 5%'.",
    ],
    [
      'nemesis: [{ when: { write: log, nth: 2 }, chance: 5%, crash: any }]',
      "3:33  'nth' is not allowed here, because 'chance' selects the events at which a random fault fires. Remove it, or move the entry to 'faults' and remove 'chance'.",
    ],
    [
      'nemesis: [{ when: { write: log }, crash: any }]',
      "3:19  this 'when' needs a 'chance'. Expected 'every: 3s', 'times: 4' or 'when: { write: log }, chance: 5%'.",
    ],
    [
      'nemesis: [{ restart: any, every: 1s, for: 1s }]',
      "3:38  'restart' is instantaneous here and does not accept 'for'. Did you mean 'crash' or 'stop'?",
    ],
    [
      'faults: [{ at: 2s, byzantine: n1, lie: true }]',
      "3:20  raft does not define the Byzantine behaviour 'lie'. Expected silent, or a definition with lies: { lie: (message, to, liar) => … }.",
    ],
    [
      'faults: [{ at: 2s, link: { from: n1, to: n2, delay: 5ms }, loss: 1% }]',
      "3:46  'delay' belongs next to 'link', not inside it. Expected link: { … }, delay: ….",
    ],
    [
      'expect: { metrics: { availability: 95% } }',
      "3:36  '95%' is not a map. Expected a bound such as { atMost: … } or { atLeast: … }. Did you mean '{ atLeast: 95% }'?",
    ],
    [
      'faults: [{ crash: n1 }]',
      "3:12  this entry has no timing. Expected 'at: 2s' or a 'when' trigger in the same entry.",
    ],
    ['clients: { rate: 0/s }', '3:18  this value must be greater than 0. Expected a rate such as 40/s.'],
    [
      'faults: [{ at: 2s, restart: n1, for: 1s }]',
      "3:33  'restart' is instantaneous here and does not accept 'for'. Did you mean 'crash' or 'stop'?",
    ],
    [
      'faults: [{ at: 2s, clock: n1, jump: 1s, for: 1s }]\nexpect: { always: all }',
      "3:41  'clock' is instantaneous here and does not accept 'for'",
    ],
    [
      'faults: [{ when: { observe: leader }, node: n1, crash: leader }]',
      "3:39  'node' describes the event, but is outside 'when'. Did you mean 'when: { observe: leader, node: n1 }'?",
    ],
    [
      'faults: [{ at: 2s, crash: n1, clients: true }]',
      "3:31  'clients' does not apply to 'crash'; it applies to isolate. Expected one of torn, unsynced, subset.",
    ],
    [
      'faults: [{ when: { send: RequestVot }, crash: n1 }]',
      "3:26  unknown message type 'RequestVot'. Did you mean 'RequestVote'?",
    ],
    [
      'faults: [{ when: { write: votedFr }, crash: n1 }]',
      "3:27  unknown cell, log or map 'votedFr'. Did you mean 'votedFor'?",
    ],
    ['faults: [{ at: 2s, partition: halfs }]', "3:31  unknown partition shape 'halfs'. Did you mean 'halves'?"],
    ['faults: [{ at: 2s, partition: [[n1, n2], [n2]] }]', "3:43  'n2' is in this partition twice"],
    [
      'expect: { always: [election-safty] }',
      "3:20  unknown property 'election-safty'. Did you mean 'election-safety'?",
    ],
    ['expect: { sometimes: [log-truncatd] }', "3:23  unknown mark 'log-truncatd'. Did you mean 'log-truncated'?"],
    [
      'expect: { metrics: { recovery-tim: { atMost: 1s } } }',
      "3:22  unknown metric 'recovery-tim'. Did you mean 'recovery-time'?",
    ],
    [
      'expect: { metrics: { recovery-time: { atMost: 900 } } }',
      '3:47  900 has no unit. Expected a duration such as 20ms. Did you mean 900ms or 900s?',
    ],
    [
      'expect: { metrics: { availability: { max: 1% } } }',
      "3:38  unknown bound 'max'. Expected atMost, atLeast or confidence. Did you mean 'atMost'?",
    ],
    [
      'expect: { metrics: { lost-writes: { atMost: 5ms } } }',
      "3:45  '5ms' is not valid here, because lost-writes is a count. Expected a number without a unit, such as 0 or 5.9.",
    ],
    [
      'expect: { always: [log-matching], violated: [log-matching] }',
      "3:46  'log-matching' is expected both to hold and to be violated. Expected it in either 'always' or 'violated'.",
    ],
    ['expect: { eventually: [{ progress: true, after: crsh }] }', "3:49  unknown fault 'crsh'. Did you mean 'crash'?"],
    [
      'expect: { eventually: [{ leader: true }] }',
      "3:34  true is not a valid value for 'leader'. Expected leader: one.",
    ],
    ['bug: vote-not-persistd', "3:6  raft has no planted bug 'vote-not-persistd'. Did you mean 'vote-not-persisted'?"],
    ['clients: { workload: bank }', "3:22  raft does not support the workload 'bank'. Expected register."],
    ['clients: { mix: { rad: 1 } }', "3:19  unknown operation of the workload 'register': 'rad'. Did you mean 'read'?"],
    ['clients: { mix: { read: 0 } }', '3:17  this mix has no operations. Expected at least one weight above 0.'],
    ['run: { for: 0 }', '3:13  this value must be greater than 0. Expected a duration such as 20ms.'],
    [
      'network: { links: [{ from: leader, loss: 1% }] }',
      "3:28  unknown node 'leader'. Expected one of n1, n2, n3, n4, n5, c1, c2, c3.",
    ],
    ['network: { fifo: yes }', "3:18  'yes' is neither true nor false. Expected true or false. Did you mean true?"],
    ['network: { loss: { constant: 5ms } }', '3:18  a map is not valid here. Expected a percentage such as 1%.'],
    ['network:', "3:9  'network' has no value. Expected a map, as in 'network: { latency: 1..5ms, loss: 1% }'."],
  ])('%s', (text, heading) => {
    expect(problemsOf(text)).toEqual([heading]);
  });

  test('a missing field is reported at the start of the file', () => {
    expect(headings(load('about: nothing\n'))).toEqual([
      "1:1  the field 'protocol' is missing. Expected one of raft, two-phase-commit, primary-backup, heartbeat.",
      "1:1  the field 'scenario' is missing. Expected a name in kebab-case, such as raft-leader-crash.",
    ]);
  });

  test('names', () => {
    expect(headings(load('scenario: Leader Crash\nprotocol: raf\n'))).toEqual([
      "1:11  'Leader Crash' is not a valid scenario name. Expected a name in kebab-case, such as raft-leader-crash. Did you mean 'leader-crash'?",
      "2:11  unknown protocol 'raf'. Did you mean 'raft'?",
    ]);
  });

  test('protocol options', () => {
    expect(
      headings(
        load('scenario: a\nprotocol: { use: raft, heartbeet: 50ms, reads: leese, maxInflight: 0, preVote: 1 }\n'),
      ),
    ).toEqual([
      "2:24  unknown field 'heartbeet' in raft. Did you mean 'heartbeat'?",
      "2:48  unknown choice 'leese'. Expected one of log, read-index, lease. Did you mean 'lease'?",
      '2:68  0 is too small. Expected a whole number from 1.',
      "2:80  '1' is neither true nor false. Expected true or false.",
    ]);
  });

  test('all problems are reported together, in file order', () => {
    const text =
      'network: { latency: 5 }\nfaults:\n  - { at: 2s, crahs: leader }\nexpect: { always: [x] }\nrun: { for: 1 }';
    expect(problemsOf(text).map((heading) => heading.split(' ', 1)[0])).toEqual(['3:21', '5:15', '6:20', '7:13']);
  });
});

describe('triggers', () => {
  test.each([
    [
      '{ when: { send: RequestVote, from: minority }, crash: n1 }',
      '4:40  this selector chooses several nodes, but an event filter matches one node. Expected a node, a client, a role, any, ' +
        '{ any: 1, of: follower }, or a list of these.',
    ],
    [
      '{ when: { send: RequestVote, delay: 5ms }, message: drop }',
      "4:34  the trigger of a 'message' fault cannot have a delay. To delay the message, write 'message: { delay: 5ms }' and remove this field.",
    ],
  ])('%s', (entry, heading) => {
    expect(problemsOf(`faults:\n  - ${entry}`)).toEqual([heading]);
  });
});

describe('the whole language', () => {
  test.each([
    'restart: n1',
    'partition: halves',
    'isolate: n1, clients: true',
    'pause: leader',
    'block: { from: n1, to: n2 }',
    'heal: all',
    'crash: n1, torn: true',
  ])('%s is accepted', (fault) => {
    expect(load(`${MINIMAL}faults: [{ at: 2s, ${fault} }]\n`).problems).toEqual([]);
  });
});
