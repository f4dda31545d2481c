import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { userCode } from '../../../src/io/process-state.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { uncheckedWarning } from '../../../src/tools/hunt/generate/programs/coverage.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { probeCacheOf } from '../../../src/tools/hunt/node/probe-cache.ts';
import { library } from '../../api/built.ts';
import { load, project } from '../async/simulate.ts';
import { compiled, find, isSupported, scenario, shell } from './scenarios.ts';

it.runIf(isSupported)('hunts programs that report their own operations, and never restarts a test', async () => {
  const report = (type: string) => `echo '{"process":0,"type":"${type}","f":"write","value":1}' >> $SPLITBRAIN_EVENTS`;
  const load = ['mkdir started || exit 1', 'sync', report('invoke'), report('ok'), 'sleep 1'].join('\n');
  const fields = {
    nodes: { load: 1, server: 1 },
    clients: { from: 'load', workload: 'lin-kv' },
    run: { for: '2s', settle: '2s', tests: ['load'] },
  };
  const target = scenario({ load: shell(load), server: shell('sleep 100000') }, fields);
  const { failures, evidence } = await library.hunt(target, { seeds: 8, jobs: 1, bail: true });
  expect(failures).toEqual({});
  expect(evidence!.operations).toEqual({ invoked: 8, succeeded: 8 });
  expect(evidence!.faults.crash).toBeGreaterThan(0);
});

it.runIf(isSupported && find('gcc'))('names the window of a kill, with the native stack', async () => {
  const source = `#include <fcntl.h>
    void replace() { rename("data", "old"); creat("data", 0600); }
    int main() { if (access("old", 0) == 0) return access("data", 0) != 0; creat("data", 0600); replace(); }`;
  const file = compiled(source, { faults: [{ when: { rename: 'old' }, kill: 'n1', for: '20ms' }] });
  const { text } = (await library.shrink(file, { seed: 1, maxRuns: 2 })).shrunk!;
  expect(text).toMatch(/killed after renaming \S+data to \S+old, before creating \S+data\.\n# +at replace /);
});

describe.runIf(isSupported)('a hunt of servers that report observations', () => {
  const report = (fields: string) => `echo '{"observe":${fields}}' >> $SPLITBRAIN_EVENTS`;
  const hunted = (script: string, seeds: number) => {
    const fields = { protocol: { events: true }, nodes: 2, run: { tests: [] } };
    return library.hunt(scenario(shell(`${script}; exec sleep 100000`), fields as never), {
      seeds,
      jobs: 1,
      bail: true,
    });
  };

  it('says what its seeds have covered', async () => {
    const leads = `[ $HOSTNAME = n1 ] && ${report('"role","role":"leader","epoch":1')}`;
    const { verdict, text } = await hunted(`${leads}; ${report('"apply","index":1,"command":1')}`, 1);
    expect(verdict).toBe('pass');
    expect(text).toMatch(/covered .*elections 1/);
  });

  it('generates a valid scenario for each aim', async () => {
    const protocol = { speaks: 'sockets', run: 'sleep 1000', events: true };
    const { subjects } = await load(project({}), { protocol, nodes: 3, run: undefined });
    const observed = ['role', 'vote', 'apply', 'paxos:vote'];
    const profile = {
      ...DEFAULT_PROFILE,
      hasLeader: true,
      programs: { writers: [], files: [], links: [], eventsPerSecond: 1, observed },
    };
    const generator = new ScenarioGenerator(BaseScenario.of(subjects[0]!), { name: 'test', profile });
    const kinds = [1, 3, 5, 7, 9, 11].map((seed) => generator.of(seed).kind);
    expect(kinds).toEqual([
      'deposed-writer',
      'repaired-logs',
      'contested-votes',
      'resent-entries',
      'snapshots',
      'reported-steps',
    ]);
  });

  it('finds a replica that is stuck', async () => {
    const { failures } = await hunted(`[ $HOSTNAME = n1 ] && ${report('"apply","index":1,"command":1')}`, 1);
    expect(failures).toEqual({ converged: 1 });
  });
});

describe.runIf(isSupported)('a hunt of a server', () => {
  const protocol = { speaks: 'sockets', run: shell('. ./library.sh; exec sleep 100000'), survives: ['crash'] };
  const writing = (file: string) => `echo 1 > /tmp/${file}`;
  const subjectIn = async (directory: string, fields: object = {}) =>
    (await load(directory, { protocol, run: { tests: [] }, ...fields })).subjects[0]!;

  it('reuses a probe until a file that the server read has changed', async () => {
    const directory = project({ 'library.sh': writing('old') });
    let probes = 0;
    const filesSeen = async () => {
      const subject = await subjectIn(directory);
      const counted = () => {
        probes += 1;
        return probe(BaseScenario.of(subject));
      };
      return withoutPause((await probeCacheOf(subject))!(counted)).programs!.files;
    };
    expect([await filesSeen(), await filesSeen(), probes]).toEqual([['/tmp/old'], ['/tmp/old'], 1]);
    writeFileSync(join(directory, 'library.sh'), writing('newer'));
    expect(await filesSeen()).toEqual(['/tmp/newer']);
  });

  it.each([
    ['requires', "require('./name.json')"],
    ['reads', "JSON.parse(fs.readFileSync('name.json'))"],
  ])('reuses a probe until a file that an async program beside it %s has changed', async (_, name) => {
    const store = `const fs = require('fs'); setInterval(() => fs.writeFileSync(${name}, 'x', { flush: true }), 200);`;
    const directory = project({ 'store.js': store, 'name.json': '"old.log"' });
    const mixed = { speaks: 'sockets', run: { helper: ['sleep', '9999'], store: './store.js' } };
    let probes = 0;
    const filesSeen = async () => {
      userCode.revision += 1;
      const subject = await subjectIn(directory, { protocol: mixed, nodes: undefined });
      const counted = () => {
        probes += 1;
        return probe(BaseScenario.of(subject));
      };
      return withoutPause((await probeCacheOf(subject))!(counted)).programs!.files.join();
    };
    await filesSeen();
    expect([await filesSeen(), probes]).toEqual([expect.stringContaining('old.log'), 1]);
    writeFileSync(join(directory, 'name.json'), '"new.log"');
    expect(await filesSeen()).toContain('new.log');
  });

  it('limits the length and the crashes of a seed, although every start triggers a crash', async () => {
    const base = BaseScenario.of(await subjectIn(project({ 'library.sh': writing('log') })));
    const profile = withoutPause(probe(base));
    const programs = { ...profile.programs!, eventsPerSecond: 1e6 };
    const generator = new ScenarioGenerator(base, {
      name: 'test',
      profile: { ...profile, programs },
    });
    const all = Array.from({ length: 30 }, (_, index) => generator.of(index + 1));
    const restarts = all.filter(({ kind }) => kind === 'restarts');
    expect(restarts.length).toBeGreaterThan(2);
    for (const { scenario } of restarts) {
      expect(scenario.run.forUs).toBeLessThan(20 * DEFAULT_PROFILE.timeoutUs);
      expect(runSeed(scenario, 1).result.faults.length).toBeLessThan(40);
    }
  });

  it('warns beforehand if nothing would be checked, unless that is intended', async () => {
    const directory = project({});
    expect(uncheckedWarning((await subjectIn(directory)).scenario)).toContain('no safety property');
    expect(uncheckedWarning((await subjectIn(directory, { expect: { always: [] } })).scenario)).toBeNull();
  });
});
