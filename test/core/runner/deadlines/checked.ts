import { swept } from '../../../report/swept.ts';

/** Sweeps a scenario, and picks out its first liveness check and its diagnostics of one kind. */
export function checked(lines: readonly string[], seeds: readonly number[] = [1]) {
  const result = swept(lines.join('\n'), seeds);
  return {
    ...result,
    check: result.expectations.find(({ kind }) => kind === 'eventually')!,
    ofKind: (kind: string) => result.diagnostics.filter((each) => each.kind === kind),
  };
}

export const RAFT = ['protocol: raft', 'nodes: 3', 'clients: { count: 1, rate: 20/s }'];

export const faults = (...entries: readonly string[]) => `faults: [${entries.join(', ')}]`;

export const eventually = (...entries: readonly string[]) => `expect: { eventually: [${entries.join(', ')}] }`;
