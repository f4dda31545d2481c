import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { useSharedCluster } from '../programs/native/initdb.ts';
import { find, isSupported } from '../programs/native/scenarios.ts';
import { sampled } from '../size.ts';

const read = (...path: readonly string[]) => readFileSync(join(root, ...path), 'utf8');
const guide = read('docs/real-software/applications.md');
const OPERATIONS = ['etcd/replace-member.yaml', 'postgres/switchover.yaml'];

it('the guide shows the files of its example', () => {
  for (const name of ['load.py', 'power-cut.yaml']) expect(guide).toContain(read('examples/python-service', name));
});

describe.runIf(isSupported)('the guide', () => {
  useSharedCluster();

  const hasPostgres = ['/usr/lib/postgresql', '/usr/lib/python3/dist-packages/psycopg2'].every((path) =>
    existsSync(path),
  );

  it.runIf(process.env.CI || hasPostgres)(
    'to testing an application gives a counterexample and a recovery time',
    () => {
      const directory = temporaryDirectory();
      cpSync(join(root, 'examples/python-service'), directory, { recursive: true });
      // Debian installs psycopg2 only for its own Python.
      const options = { directory, environment: { PATH: `/usr/bin:${process.env.PATH}` } };
      const [broken, fixed] = [...guide.matchAll(/^ {4}npx splitbrain (.*)$/gm)].map(([, line]) => line!.split(' '));

      const failure = splitbrain([...broken!, '--jobs', '1'], options);
      expect(failure.stdout).toMatch(/linearizable +load1's read of k\d returned/);
      expect(failure.stdout).toContain('db1 crashes');
      expect(failure.code).toBe(1);

      const pass = splitbrain([...fixed!, '--seeds', '1'], options);
      expect(pass.stdout).toMatch(/recovery-time +service up and stable +\d/);
      expect(pass.code).toBe(0);
    },
  );

  it.runIf(find('patronictl') && find('etcdctl')).each(sampled(OPERATIONS, 2))(
    'to operations has a passing example %s',
    (name) => {
      const { code, stdout } = splitbrain(['run', join(root, 'examples', name), '--seeds', '1'], {
        directory: temporaryDirectory(),
      });
      expect(code, stdout).toBe(0);
    },
  );
});
