import { describe, expect, it } from 'vitest';
import { defaultRegistry, loadScenarios } from '../../../src/api/index.ts';

const RAFT = 'scenario: a\nprotocol: raft\n';

/** Returns the notes of a valid file, each followed by its remedy. */
function notesOf(own: string, { base, set = {} }: { base?: string; set?: Record<string, string> } = {}) {
  const files = { bases: base === undefined ? [] : [{ path: 'base.yaml', text: base }], configs: [] };
  const overrides = Object.entries(set).map(([path, value]) => ({ path, value }));
  const { problems, warnings } = loadScenarios({
    file: 'a.yaml',
    text: own,
    files,
    registry: defaultRegistry(),
    overrides,
  });
  expect(problems).toEqual([]);
  const ignored = warnings.filter(({ code }) => code === 'ignored-setting');
  expect(ignored.filter(({ isNote }) => !isNote)).toEqual([]);
  return ignored.map(({ message, suggestion }) => `${message}. ${suggestion}`);
}

describe('a key setting', () => {
  it('is named once for all the variants of a workload without keys', () => {
    expect(notesOf(`${RAFT}clients: { workload: counter }\nmatrix: { clients.keys: [1, 1000] }`)).toEqual([
      expect.stringContaining("'clients.keys' has no effect on the workload 'counter'"),
    ]);
  });

  it('gets no note if it is inherited, unless the workload is inherited too', () => {
    const child = 'scenario: child\nextends: base.yaml\n';
    const base = (workload: string) => ({ base: `protocol: raft\nclients: { workload: ${workload}, keys: 5 }` });
    expect(notesOf(`${child}clients: { workload: counter }`, base('register'))).toEqual([]);
    expect(notesOf(child, base('counter'))).toHaveLength(1);
  });

  it('gets no note if the workload of another variant uses it', () => {
    expect(notesOf(`${RAFT}clients: { keys: 3 }\nmatrix: { clients.workload: [counter, register] }`)).toEqual([]);
  });
});
