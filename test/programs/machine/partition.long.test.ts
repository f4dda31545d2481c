import { expect, it } from 'vitest';
import { project, scenarioOf, simulate } from '../async/simulate.ts';

it('a partition that delays only the end of a stream has had an effect', async () => {
  const directory = project({
    'server.ts': `import net from 'node:net'; net.createServer().listen(7000);`,
    'client.ts': `import net from 'node:net'; net.connect(7000, 'server1').on('end', () => console.log('ended')).resume();`,
  });
  const faults = [
    { at: '90ms', isolate: 'server', for: '50ms' },
    { at: '100ms', kill: 'server' },
  ];
  const protocol = { main: { server: './server.ts', client: './client.ts' } };
  const { result, output } = simulate(await scenarioOf(directory, { protocol, faults }));
  expect(output).toEqual(['ended']);
  expect(result.faults.filter(({ noEffect }) => noEffect)).toEqual([]);
});
