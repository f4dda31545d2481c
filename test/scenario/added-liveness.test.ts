import { expect, it } from 'vitest';
import { swim } from '../../src/protocols/detection/swim/index.js';
import { defineProtocol } from '../../src/protocols/kit/define.js';
import { loadScenarios } from '../../src/scenario/load.js';
import { registryWith } from '../../src/scenario/registry-with.js';

const monitor = { about: 'Nothing is due.', create: () => ({ begin() {}, end: () => ({ kind: 'met', tookUs: 0 }) }) };
const mine = defineProtocol({
  ...swim,
  name: 'mine',
  liveness: [...swim.liveness, 'own'],
  monitors: { own: monitor },
} as never);

it.each([
  [undefined, true],
  ['1.4.0', true],
  ['1.3.0', false],
  ['1.0.0', false],
  ['0.4.0', false],
])('the runs of release %s include an added liveness property: %s', (release, isIncluded) => {
  const input = { file: 'a.yaml', text: 'scenario: a\nprotocol: mine', registry: registryWith([mine]), release };
  const { eventually } = loadScenarios(input).scenarios[0]!.expect;
  expect(eventually.some(({ property }) => property === 'own')).toBe(isIncluded);
});
