import { execFileSync } from 'node:child_process';
import { chownSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, vi } from 'vitest';
import { sized } from '../../size.ts';
import { find, isSupported } from './scenarios.ts';

/** The arguments in the `prepare` of the bundled systems. Any others go to the real initdb. */
const ARGUMENTS = ['--username=postgres', '--auth=trust', '--no-sync'];
const NOBODY = 65534;

/** Runs the real initdb, and returns the path of an archive of the cluster. */
function archivedCluster(initdb: string, directory: string): string {
  const data = mkdtempSync(join(tmpdir(), 'splitbrain-cluster-'));
  const archive = join(directory, 'cluster.tar');
  // initdb refuses to run as root.
  const user = process.getuid!() === 0 ? { uid: NOBODY, gid: NOBODY } : undefined;
  try {
    if (user !== undefined) chownSync(data, user.uid, user.gid);
    execFileSync(initdb, [...ARGUMENTS, data], { ...user, cwd: data, env: { LANG: 'C.UTF-8', TZ: 'UTC' } });
    execFileSync('tar', ['--create', '--sort=name', `--file=${archive}`, '.'], { cwd: data });
    return archive;
  } finally {
    rmSync(data, { recursive: true, force: true });
  }
}

/**
 * Each node and variant of a scenario prepares its own PostgreSQL cluster, which takes seconds in the simulator. At the
 * small size, the enclosing file or suite gets an initdb that unpacks one cluster instead.
 * test/docs/async.programs.test.ts runs the real initdb in the simulator at both sizes.
 */
export function useSharedCluster(): void {
  const found = find('initdb');
  if (!isSupported || found === undefined || sized(false, true)) return;
  beforeAll(() => {
    const initdb = realpathSync(found);
    // Programs can read the parent of a directory in PATH if that directory is called bin.
    const directory = mkdtempSync(join(tmpdir(), 'splitbrain-initdb-'));
    const bin = join(directory, 'bin');
    const script = `#!/bin/sh -e
[ "$*" = '${ARGUMENTS.join(' ')}' ] || exec '${initdb}' "$@"
mkdir -p "$PGDATA"
exec tar --extract --touch --no-same-owner --record-size=1M --file='${archivedCluster(initdb, directory)}' -C "$PGDATA"
`;
    mkdirSync(bin);
    writeFileSync(join(bin, 'initdb'), script, { mode: 0o755 });
    // A system would put PostgreSQL's own directory first if PATH lacked it.
    vi.stubEnv('PATH', `${bin}:${dirname(initdb)}:${process.env.PATH}`);
    return () => {
      vi.unstubAllEnvs();
      rmSync(directory, { recursive: true, force: true });
    };
  });
}
