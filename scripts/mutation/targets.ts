export interface Target {
  readonly sources: readonly string[];
  /** A test that starts the binary cannot catch a mutant, because dist/ is not mutated. */
  readonly tests: readonly string[];
}

/** The code in which a small mistake would give a wrong verdict. */
const verdicts: Target = {
  sources: [
    'src/core/verdicts/*.ts',
    'src/core/runner/facts/*.ts',
    'src/core/runner/extra-time/**/*.ts',
    'src/core/runner/reruns/*.ts',
    'src/core/runner/phases/give-extra-time.ts',
    'src/programs/checks/restarts.ts',
    'src/programs/checks/unfinished-tests.ts',
    'src/core/runner/checks/compare-with-bound.ts',
    'src/core/runner/checks/expectations.ts',
    'src/core/runner/checks/expectation-outcome.ts',
    'src/core/runner/checks/eventually.ts',
    'src/core/runner/liveness/{deadline,judge,ledger,ledger-totals}.ts',
    'src/tools/compare/*.ts',
    'src/report/baseline/dictated-time.ts',
    'src/core/metrics/availability/*.ts',
    'src/core/metrics/leadership/*.ts',
    'src/core/sim/disk/*.ts',
    'src/programs/os/fs/*.ts',
  ],
  tests: [
    'test/core/runner/**/*.test.ts',
    'test/core/metrics/**/!(*.isolated).test.ts',
    'test/programs/os/fs/*.test.ts',
    'test/core/sim/**/*.test.ts',
    'test/report/!(*.isolated).test.ts',
    'test/core/faults/{aimed,backup,deploy,disk-sync-time,injector,torn}.test.ts',
    'test/tools/compare/*.test.ts',
    'test/integration/{blind-spots,requests}.long.test.ts',
  ],
};

/** The properties of the main protocols. Their tests script the events, so a mutant takes milliseconds. */
const checkers: Target = {
  sources: [
    'src/protocols/consensus/{raft,shared,multi-paxos}/properties/*.ts',
    'src/protocols/commit/shared/properties/*.ts',
    'src/protocols/replication/primary-backup/properties/*.ts',
    'src/core/checkers/{election-safety,state-machine-safety,exactly-once}.ts',
    'src/core/checkers/liveness/{strong-completeness,eventual-strong-accuracy,suspicions,reported-suspicions,in-touch}.ts',
  ],
  tests: [
    'test/core/checkers/{detectors,generic-properties}.test.ts',
    'test/protocols/{consensus/raft,commit/shared}/properties/*.test.ts',
    'test/protocols/consensus/shared/properties.test.ts',
    'test/protocols/consensus/multi-paxos/{holes-filled,no-holes-applied,vote-retention}.test.ts',
    'test/protocols/commit/shared/lost-commits.test.ts',
    'test/protocols/replication/primary-backup/properties.test.ts',
  ],
};

/** The liveness properties that protocols share. Their tests script the events too. */
const liveness: Target = {
  sources: ['src/core/checkers/liveness/{progress,waits,one-leader,all-decided,some-decided}.ts'],
  tests: ['test/core/checkers/{liveness,progress*,one-leader,all-decided,some-decided}.test.ts'],
};

/** The linearizability checker, without the code that explains a violation after the verdict. */
const linearizability: Target = {
  sources: [
    'src/core/checkers/linearizable.ts',
    'src/core/checkers/linearizability/!(states-at-end).ts',
    'src/core/checkers/linearizability/{search,user-models}/*.ts',
    'src/core/checkers/linearizability/collections/!(conflict).ts',
  ],
  tests: ['test/core/checkers/linearizability/!(*.long).test.ts', 'test/core/checkers/user-models.test.ts'],
};

const PROTOCOL_FOLDERS = [
  'consensus/{raft,paxos,multi-paxos,shared}',
  'commit/{two-phase-commit,shared}',
  'replication/primary-backup',
  'detection/heartbeat',
];

/** The files of a protocol that declare, explain or deliberately break it. */
const NOT_RULES = 'index|options|messages|bugs|examples|given*|outage-causes|picture|narrator*|*reasons|interrupted';

/** The nodes of the main protocols. */
const protocols: Target = {
  sources: PROTOCOL_FOLDERS.map((folder) => `src/protocols/${folder}/!(${NOT_RULES}).ts`),
  tests: PROTOCOL_FOLDERS.map((folder) => `test/protocols/${folder}/*.test.ts`),
};

export const TARGETS = new Map(Object.entries({ verdicts, checkers, liveness, linearizability, protocols }));

export const DEFAULT_TARGET = verdicts;
