import { readFileSync } from 'node:fs';
import seedrandom from 'seedrandom';
import { expect, it } from 'vitest';
import { eventsOf } from '../../src/tools/explore/interactive/steps-of-session.ts';
import { requestUpTo } from '../../web/branch/request.ts';
import type { Branch, Steered, TracePoint } from '../../web/branch/steered.ts';
import { orderOf } from '../../web/player/order.ts';
import { type Recorded, record } from '../../web/simulation/record.ts';
import { steer } from '../../web/simulation/steer.ts';
import { recorded, scenariosOf } from '../core/runner/scenario-of.ts';
import { sized } from '../size.ts';

const FIRST_PAGES = ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];
const SESSIONS = sized(4, 150);
const MOST_ACTIONS = 4;
const NO_AUDIENCE = { onProgress() {}, onGlimpse() {} };

function commandsAt({ position: { nodes, messages, events, faults, requests } }: Steered): readonly string[] {
  const servers = nodes.filter(({ isServer }) => isServer);
  return [
    ...['next', 'flush', 'drop', 'wait 100ms'],
    ...servers.flatMap(({ name }) => [`crash ${name}`, `restart ${name}`, `cut ${name}`]),
    ...messages.slice(0, 2).flatMap(({ id }) => [`deliver ${id}`, `drop ${id}`, `duplicate ${id}`]),
    ...events.slice(0, 2).map(({ command }) => command),
    ...faults.map(({ id }) => `end ${id}`),
    ...requests.clients.map(({ name, servers: [server] }) => `request ${name} ${server} ${requests.operations[0]}`),
  ];
}

it.each(FIRST_PAGES)('steps that are saved at any event of %s/intro give the events of the stage', (protocol) => {
  const text = readFileSync(`scenarios/${protocol}/intro.yaml`, 'utf8');
  const scenario = scenariosOf(text)[0]!;
  for (let seed = 1; seed <= SESSIONS; seed += 1) {
    const random = seedrandom(`${protocol} ${seed}`);
    const oneOf = <Item>(items: ArrayLike<Item>) => items[Math.floor(random() * items.length)]!;
    const order = orderOf(text, seed);
    let shown: Recorded = record(scenario, order, NO_AUDIENCE);
    let branch: Branch | null = null;
    const laterPoint = (): TracePoint => {
      const { steps, time } = shown.animation;
      const later = steps.filter((rows) => rows >= (branch?.steered.ends.at(-1)?.rows ?? 0));
      const rows = oneOf(random() < 0.5 ? later.slice(0, 10) : later);
      return { rows, atUs: time[rows - 1] ?? 0 };
    };
    for (let actions = 0; branch === null || actions <= seed % MOST_ACTIONS; actions += 1) {
      const point = laterPoint();
      const upTo = requestUpTo(order, branch, point);
      const request = { ...upTo, action: oneOf(commandsAt(steer(scenario, upTo))), aheadMs: 300 };
      const steered = steer(scenario, request);
      if (steered.refusal !== null) continue;
      expect(steered.kept.rows.slice(0, point.rows)).toEqual(shown.kept.rows.slice(0, point.rows));
      [shown, branch] = [steered, { request, steered }];
    }
    const point = laterPoint();
    const { saved } = steer(scenario, { ...requestUpTo(order, branch, point), isPreview: true, savesSteps: true });
    expect(saved, `seed ${seed}`).toEqual({ text: expect.any(String) });
    const { trace } = recorded(scenariosOf((saved as { text: string }).text)[0]!, seed);
    const watched = eventsOf(shown.kept.rows.slice(0, point.rows));
    expect(eventsOf(trace).slice(0, watched.length)).toEqual(watched);
  }
});

it.each([
  ['a cut that follows a crash ends by its own number', ['crash n1', 'cut n2', 'end 0', 'wait 300ms'], '- end 1\n'],
  ['a crash loses a write that is not synced yet', ['crash n1'], '- crash n1\n  - disks auto\n'],
  ['a flush completes the syncs in their usual order', ['flush'], '- disks auto\n  - flush\n'],
])('%s', (_, commands, steps) => {
  const text = readFileSync('scenarios/paxos/intro.yaml', 'utf8');
  const request = { order: orderOf(text, 1), from: { events: 2, atUs: 0 }, setup: [], commands, savesSteps: true };
  expect(steer(scenariosOf(text)[0]!, request).saved).toEqual({ text: expect.stringContaining(steps) });
});

it.each([
  ['local-reads', null],
  [null, 'local-reads'],
  [null, null],
])('a branch of a run with the bug %s begins at the same time with the bug %s', (before, after) => {
  const atUs = 1_300_000;
  const text = readFileSync(new URL('../../scenarios/raft/split-brain.yaml', import.meta.url), 'utf8');
  const scenarioWith = (bug: string | null) => scenariosOf(bug === null ? text : `${text}\nbug: ${bug}`)[0]!;
  const rowsWith = (bug: string | null) =>
    recorded(scenarioWith(bug)).trace.filter(({ timeUs }) => timeUs <= atUs).length;
  const request = { order: orderOf(text, 1), setup: [], commands: [] };
  const { takeover } = steer(scenarioWith(before), { ...request, from: { rows: rowsWith(before), atUs } });
  const moved = steer(scenarioWith(after), { ...request, from: takeover, isFromOtherRun: true });
  expect(moved.start).toEqual({ rows: rowsWith(after), atUs });
});
