import { explore } from 'splitbrain/node';

const scenario = {
  scenario: 'who-can-lead',
  protocol: { use: 'raft', textbook: true },
  nodes: 3,
  given: { n1: { log: [1, 1, 3], down: true }, n2: { log: [1, 1, 3] }, n3: { log: [1, 1, 2, 2] } },
};
const { outcomes, impossible } = await explore(scenario, { outcomes: true, timeBudget: '10m' });
console.log('possible', outcomes.map(({ outcome }) => outcome).join(', '));
console.log('impossible', impossible.join(', '));
