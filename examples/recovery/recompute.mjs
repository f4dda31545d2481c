// Recomputes five recovery metrics of one seed from its trace. It relies on one crash and three busy clients:
//
//   splitbrain replay scenarios/raft/leader-crash.yaml --seed 17 --trace run.ndjson
//   node recompute.mjs
//
// In a commit protocol, `isAnswer` needs one more step, because the client records every abort as `refused`. An abort
// is an answer only if the first `transaction:decided` row of its transaction has `refused` too. The
// `transaction:begun` row links the two: its `session` and `sequence` are the operation's `process` and `sequence`.
import { readFileSync } from 'node:fs';

const rows = readFileSync('run.ndjson', 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
const next = (from, matches) => rows.slice(rows.indexOf(from) + 1).find(matches);
const show = (name, from, until) => console.log(`${name} ${(until.timeUs - from.timeUs) / 1000} ms`);

const crash = rows.find((row) => row.kind === 'crash');
const election = next(crash, (row) => row.kind === 'role' && row.role === 'leader');
show(
  'detection-time',
  crash,
  next(crash, (row) => row.kind === 'suspect' && row.suspect === crash.node),
);
show('failover-time', crash, election);

// The service has recovered when it answers a write that was invoked after the crash.
const isAnswer = (row) => row.kind === 'ok' || (row.kind === 'fail' && row.refused);
const requestOf = ({ process, sequence }) =>
  rows.find((row) => row.kind === 'invoke' && row.process === process && row.sequence === sequence);
const isNewWrite = (request) => request.f !== 'read' && request.timeUs >= crash.timeUs;
show(
  'recovery-time',
  crash,
  next(crash, (row) => isAnswer(row) && isNewWrite(requestOf(row))),
);

// All three clients are waiting when the leader crashes in this seed. The stall ends when a second one is answered.
const firstAnswer = next(election, isAnswer);
show(
  'unavailability',
  crash,
  next(firstAnswer, (row) => isAnswer(row) && row.node !== firstAnswer.node),
);

// The old leader has caught up when the last entry that was committed before its restart is on its disk.
const restart = next(crash, (row) => row.kind === 'restart');
const commits = rows.filter((row) => row.kind === 'commit' && row.timeUs <= restart.timeUs);
const committed = Math.max(...commits.map((row) => row.index));
const append = next(restart, (row) => row.kind === 'append' && row.node === crash.node && row.index === committed);
show(
  'catch-up-time',
  restart,
  next(append, (row) => row.kind === 'durable' && row.node === crash.node),
);
