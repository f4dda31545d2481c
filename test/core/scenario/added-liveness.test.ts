import { expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { swim } from '../../../src/protocols/detection/swim/index.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';

const monitor = { about: 'Nothing is due.', create: () => ({ begin() {}, end: () => ({ kind: 'met', tookUs: 0 }) }) };
const mine = defineProtocol({
  ...swim,
  name: 'mine',
  liveness: [...swim.liveness, 'own'],
  monitors: { own: monitor },
} as never);

it('a liveness property that a derived protocol adds is checked', () => {
  const input = { file: 'a.yaml', text: 'scenario: a\nprotocol: mine', registry: registryWith([mine]) };
  expect(loadScenarios(input).scenarios[0]!.expect.eventually.map(({ property }) => property)).toContain('own');
});
