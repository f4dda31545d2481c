import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { chooseRun } from '../../src/operations/load/failing-seed.ts';
import { pageOrder } from '../../src/operations/load/page-request.ts';
import { artifactOf } from '../../src/operations/store/formats/artifact-document.ts';
import { recordingOf } from '../../src/operations/store/formats/recording.ts';
import { scheduledScenario } from '../../src/tools/explore/explored-scenario.ts';
import { recordChosen } from '../../src/tools/replay/node/index.ts';
import { requestUpTo } from '../../web/branch/request.ts';
import { orderOf } from '../../web/player/order.ts';
import { playRecording, unpackRecording } from '../../web/simulation/recorded.ts';
import { recordSchedule } from '../../web/simulation/scheduled.ts';
import { steer } from '../../web/simulation/steer.ts';
import { temporaryDirectory } from '../cli/binary.ts';
import { sized } from '../size.ts';
import { explore } from '../tools/explore/explore.ts';
import { FIGURE_8, FIGURE_8_COMMANDS } from '../tools/explore/figure-8.ts';

function savedByHand(bug: string | null): string {
  const order = { ...orderOf(FIGURE_8, 1), bug };
  const [scenario] = loadScenarios({ ...order, registry: defaultRegistry() }).scenarios;
  const { artifact } = steer(scenario!, {
    order,
    from: { atUs: 0, events: 0 },
    setup: [],
    commands: FIGURE_8_COMMANDS,
  });
  const file = join(temporaryDirectory(), 'by hand.json');
  writeFileSync(file, artifact!);
  return file;
}

function savedByExplore(): string {
  const source = { file: 'a.yaml', text: '{ scenario: a, protocol: raft, nodes: 3 }' };
  const [scenario] = loadScenarios({ ...source, bug: 'vote-not-persisted', registry: defaultRegistry() }).scenarios;
  const { schedule, played } = explore(scenario!).found!;
  const file = join(temporaryDirectory(), 'explored.json');
  writeFileSync(
    file,
    JSON.stringify({ ...artifactOf(scenario!, source, played.result, true), kind: 'schedule', schedule }),
  );
  return file;
}

/** Returns what the page shows if it executes the schedule, and if it plays a recording of it. */
async function viewed(file: string) {
  const chosen = await chooseRun(file, {}, 'view');
  const { scenario } = chosen.subject;
  const ran = (await recordChosen(chosen, {})).ran!;
  const schedule = { ...chosen.artifact!.schedule!, file };
  const order = JSON.parse(JSON.stringify(await pageOrder(chosen.subject, { ...chosen, schedule }, async () => ran)));
  const { run, rows } = await unpackRecording(
    recordingOf(scheduledScenario(scenario, schedule), ran, chosen.strict, schedule),
  );
  const [loaded] = loadScenarios({ ...order, registry: defaultRegistry() }).scenarios;
  return [recordSchedule(loaded!, order.schedule).animation, playRecording(run, rows, chosen.seed).animation];
}

describe('the page of a schedule', () => {
  it.each([
    ['a hands-on session', 'pass', () => savedByHand(null)],
    ['a hands-on session with a bug', 'fail', () => savedByHand('commits-earlier-terms')],
    ['an exploration', 'fail', savedByExplore],
  ])('plays %s with the saved hash', async (_, verdict, save) => {
    const file = save();
    const { hash } = JSON.parse(readFileSync(file, 'utf8'));
    for (const animation of await viewed(file)) {
      expect(animation).toMatchObject({ hash, verdict, command: expect.stringMatching(/replay .*\.json["']?$/) });
    }
  });

  it('gets the log index of a violation as data', async () => {
    for (const { violations, chapters } of await viewed(savedByHand('commits-earlier-terms'))) {
      // In Figure 8 of the Raft paper, the entry at index 2 is committed and then overwritten.
      const indexes = Object.fromEntries(violations.map(({ property, logIndex }) => [property, logIndex]));
      expect(indexes).toMatchObject({ 'state-machine-safety': 2, 'committed-is-durable': 2 });
      expect(chapters.find(({ text }) => text.includes('overwrites'))?.logIndex).toBe(2);
    }
  });
});

describe.each([
  ['a hands-on session', () => savedByHand('commits-earlier-terms'), ['request c1 n1 write']],
  ['an exploration', savedByExplore, []],
])('taking over the schedule of %s', (_, save, requests) => {
  async function opened() {
    const file = save();
    const { subject, artifact } = await chooseRun(file, {}, 'view');
    const schedule = { ...artifact!.schedule!, file };
    const order = { ...orderOf(subject.source.text, 1), schedule };
    const { animation } = recordSchedule(subject.scenario, schedule);
    const branch = (rows: number, commands: readonly string[]) =>
      steer(subject.scenario, { order, from: { rows, atUs: animation.time[rows - 1] ?? 0 }, setup: [], commands });
    return { animation, branch };
  }

  it('keeps the run up to any step, and has the violation only if that precedes the step', async () => {
    const { animation, branch } = await opened();
    const stride = sized(Math.ceil(animation.steps.length / 8), 1);
    for (const rows of animation.steps.filter((_, step) => step % stride === 0)) {
      const { animation: branched, position } = branch(rows, []);
      expect(branched.time.slice(0, rows)).toEqual(animation.time.slice(0, rows));
      expect(position.nowUs).toBe(animation.time[rows - 1] ?? 0);
      if (position.nowUs < animation.violations[0]!.timeUs) expect(branched.violations).toEqual([]);
    }
    expect(branch(animation.time.length, []).animation).toMatchObject({ hash: animation.hash, verdict: 'fail' });
  });

  it('continues past the end of the original, and saves a schedule that replays', async () => {
    const { animation, branch } = await opened();
    const commands = ['flush', 'restart n2', 'cut n3', 'wait 2s', 'heal', ...requests, 'play 200ms'];
    const { played, position, artifact, animation: branched } = branch(animation.steps[3]!, commands);
    expect(played).toEqual(commands);
    expect(position.nowUs).toBeGreaterThan(2_200_000);
    expect(position.requests.clients.length > 0).toBe(requests.length > 0);
    const file = join(temporaryDirectory(), 'branch.json');
    writeFileSync(file, artifact!);
    for (const replayed of await viewed(file)) expect(replayed.hash).toBe(branched.hash);
  });
});

describe('acting in a branch', () => {
  it.each([
    ['while the cluster runs by itself', 'protocol: raft, nodes: 3', ['restart n1']],
    ['between events of one instant', 'protocol: raft, nodes: 3, network: { latency: 5ms }, disk: { sync: 0 }', []],
    ['within a command', 'protocol: paxos, nodes: 3', ['fire n1 Propose', 'flush', 'restart n2', 'wait 50ms']],
  ])('%s keeps everything that the user has seen', (_, fields, commands) => {
    const order = orderOf(`{ scenario: a, ${fields}, run: { for: 50ms, settle: 0 } }`, 1);
    const [scenario] = loadScenarios({ ...order, registry: defaultRegistry() }).scenarios;
    const request = { order, from: { atUs: 0, events: 0 }, setup: [], commands, aheadMs: 400 };
    const { kept, ...steered } = steer(scenario!, request);
    const { steps, time, untilUs } = steered.animation;
    expect(steered.played).toEqual(commands);
    // The cluster keeps working after the time at which the scenario would have ended.
    expect(untilUs).toBeGreaterThan(50_000);
    const stride = sized(Math.ceil(steps.length / 12), 1);
    for (const rows of steps.filter((each, step) => step % stride === 0 && each > 0)) {
      const upTo = requestUpTo(order, { request, steered }, { rows, atUs: time[rows - 1]! });
      const again = steer(scenario!, { ...upTo, action: 'crash n3' });
      expect(again.refusal).toBeNull();
      expect(again.kept.rows.slice(0, rows)).toEqual(kept.rows.slice(0, rows));
      // A restart is one command, so it cannot be interrupted.
      if (commands.length === 0) expect(again.kept.rows[rows]).toMatchObject({ kind: 'crash', node: 'n3' });
      expect(again.position.syncsAutomatically).toBe(true);
    }
  });
});

it('view chooses the first seed and variant, but replay does not', async () => {
  const file = join(temporaryDirectory(), 'a.yaml');
  writeFileSync(file, '{ scenario: a, protocol: raft, run: { seeds: 7..9 }, matrix: { nodes: [3, 5] } }');
  expect(await chooseRun(file, {}, 'view')).toMatchObject({ seed: 7, subject: { scenario: { variant: 'nodes=3' } } });
  await expect(chooseRun(file, {}, 'replay')).rejects.toThrow('takes one scenario');
});
