import { expect } from 'vitest';
import type { Experiment } from '../law.ts';
import { distinct } from '../model/collections.ts';
import { linkName, oneWay } from '../model/link-names.ts';
import type { Fields } from '../model/scenario.ts';
import { SERVERS } from '../probes/constants.ts';
import { meshWith, simulate } from '../simulate.ts';
import { labelOf, timesOf } from './readings.ts';

export const deploymentLaws: readonly Experiment[] = [
  {
    name: 'rolls-out-one-by-one',
    statement:
      'Nodes are upgraded and rolled back at the interval `every`, but the settle phase rolls back all at once.',
    covers: ['deploy.every'],
    test() {
      const run = simulate({ faults: [{ at: '10ms', deploy: 'all', every: '20ms', for: '80ms' }] });
      const restarts = run.events('restart');
      expect(restarts.map(({ node }) => node)).toEqual([...SERVERS, ...SERVERS]);
      expect(timesOf(restarts)).toEqual([10_000, 30_000, 50_000, 90_000, 100_000, 100_000]);
    },
  },
  {
    name: 'wrong-release-ends-with-deployment',
    statement: 'A deployed bug, name or address applies to the target node, and only until the rollback.',
    covers: ['deploy.bug', 'deploy.name', 'deploy.addresses'],
    test() {
      const cases: [release: Fields, linksOfN1: string[]][] = [
        [{ bug: 'mute' }, []],
        [{ addresses: { n2: 'n3' } }, ['n1>n3']],
        [{ name: 'n2' }, ['n1>n1', 'n1>n3']],
      ];
      for (const [release, linksOfN1] of cases) {
        const faults = [{ at: '15ms', deploy: 'n1', for: '40ms', ...release }];
        const sends = simulate({ protocol: meshWith({ beat: '10ms' }), faults }).events('send');
        const during = sends.filter(({ timeUs }) => timeUs >= 15_000 && timeUs < 55_000).map(linkName);
        const after = sends.filter(({ timeUs }) => timeUs >= 55_000).map(linkName);
        expect(distinct(during), labelOf(release)).toEqual([...linksOfN1, ...oneWay(['n2', 'n3'], SERVERS)]);
        expect(distinct(after), labelOf(release)).toEqual(oneWay(SERVERS, SERVERS));
      }
    },
  },
];
