import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { copyOfStage } from '../../web/editor/stage-copy.ts';
import { orderOf } from '../../web/player/order.ts';
import { answer } from '../../web/simulation/answer.ts';
import { record } from '../../web/simulation/record.ts';

const MOMENTS = 12;
const registry = defaultRegistry();
const silent = { onProgress() {}, onGlimpse() {}, patienceMs: Number.POSITIVE_INFINITY };

it.each(['learner', 'witness-ahead', 'leader-crash'])('the editor never rules out a state of raft/%s', (name) => {
  const text = readFileSync(new URL(`../../scenarios/raft/${name}.yaml`, import.meta.url), 'utf8');
  const scenario = loadScenarios({ file: 'a.yaml', text, registry }).scenarios[0]!;
  const order = { ...orderOf(text, 1), variant: scenario.variant };
  const { animation } = record(scenario, { seed: 1, strict: false }, silent);
  for (let moment = 1; moment <= MOMENTS; moment += 1) {
    const row = animation.steps[Math.floor((moment * (animation.steps.length - 1)) / MOMENTS)]!;
    const servers = copyOfStage(animation, row).servers.map(({ cells, term, isDown }) => ({
      log: cells.map(Number),
      term: term === '' ? null : Number(term),
      votedFor: null,
      isDown,
    }));
    const answered = answer({ order, servers, asked: 'occurs' }, registry);
    expect(answered.text).not.toBeNull();
    expect(answered.answer.kind).not.toBe('no');
  }
});
