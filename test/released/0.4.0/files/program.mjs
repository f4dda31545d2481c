import { run } from 'splitbrain/node';

for (const GREETING of ['hello', 'goodbye']) {
  const scenario = {
    scenario: 'greeting',
    protocol: { main: { service: './service.mjs', visitor: './visitor.mjs' }, env: { GREETING } },
    run: { for: '1s', settle: 0 },
  };
  console.log(GREETING, (await run(scenario, { seeds: 1, jobs: 1 })).verdict);
}
