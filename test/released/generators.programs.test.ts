// A stored position of a hunt, and a seed in a report, are only valid while their generator keeps its scenarios.
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { BaseScenario } from '../../src/features/hunt/generate/base-scenario.js';
import { DEFAULT_PROFILE, type Profile } from '../../src/features/hunt/generate/profile.js';
import { seedsPerScenario } from '../../src/features/hunt/generate/result.js';
import { ScenarioGenerator } from '../../src/features/hunt/generate/scenario-generator.js';
import { load, project } from '../programs/async/simulate.js';

const SCENARIOS = 500;

const RAFT: Profile = {
  ...DEFAULT_PROFILE,
  hasLeader: true,
  messages: { frequent: ['AppendEntries', 'AppendEntriesReply'], rare: ['RequestVote', 'RequestVoteReply'] },
  votes: ['RequestVoteReply'],
  writes: { frequent: ['log'], rare: ['currentTerm', 'votedFor'] },
  replicatesToAll: true,
  progressDespite: ['minority-down', 'link-cut'],
};
const SERVER: Profile = {
  ...RAFT,
  messages: { frequent: ['TcpData'], rare: ['TcpSyn'] },
  votes: [],
  writes: { frequent: ['files'], rare: [] },
};
const PROGRAMS = { writers: ['n1', 'n2', 'n3'], files: ['/home/log'], links: [], eventsPerSecond: 2000 };

async function hashesOf(fields: object, profiles: readonly (Profile | null)[]): Promise<readonly string[]> {
  const directory = project({ 'driver.mjs': 'export default () => {};' });
  const { subjects } = await load(directory, { run: undefined, nodes: undefined, ...fields });
  return profiles.map((profile, index) => {
    const version = index + 1;
    const base = BaseScenario.of(subjects[0]!, version);
    const generator = new ScenarioGenerator(base, { name: '1', profile });
    const seeds = seedsPerScenario(base.scenario.protocol, { profile });
    const hash = createHash('sha256');
    for (let scenario = 0; scenario < SCENARIOS; scenario += 1) {
      // The expectations do not affect the run, and a release may correct them.
      const { expect: _expect, ...rest } = generator.of(1 + scenario * seeds).document;
      hash.update(JSON.stringify(rest));
    }
    return hash.digest('hex').slice(0, 16);
  });
}

it('keeps the scenarios of each generator for a node class', async () => {
  expect(await hashesOf({ protocol: { use: 'raft' } }, [null, RAFT, RAFT])).toMatchInlineSnapshot(`
    [
      "8f40058f456ad971",
      "82f399394ee65eb1",
      "d976d183bd465ce1",
    ]
  `);
});

it.runIf(process.platform === 'linux' && process.arch === 'x64')('keeps them for a server', async () => {
  const logs = [{ match: 'became (?<role>\\w+) (?<epoch>\\d+)' }];
  const protocol = { speaks: 'sockets', run: 'sleep 1000', driver: './driver.mjs', logs };
  const profiles = [
    null,
    SERVER,
    { ...SERVER, programs: PROGRAMS },
    { ...SERVER, programs: { ...PROGRAMS, observed: ['role', 'vote', 'apply'] } },
  ];
  expect(await hashesOf({ protocol, nodes: 3, clients: { workload: 'kv' } }, profiles)).toMatchInlineSnapshot(`
    [
      "c094f815f6faeedb",
      "7323aa8a3cc70327",
      "c88d9975557144b6",
      "a4ad637701780c15",
    ]
  `);
});
