import { describe, expect, it } from 'vitest';
import { type Host, type NodeId, protocols } from '../../src/api/index.js';
import { catalogue } from '../../src/cli/catalogue.js';
import type { NodeClass } from '../../src/protocols/kit/definition.js';
import { uniqueOperationIds } from '../../src/protocols/replication/quorum-replication/properties/unique-operation-ids.js';
import { scenarioDocument } from '../../src/report/reporters/json-report.js';
import { junitReport } from '../../src/report/reporters/junit.js';
import { runSeed } from '../../src/runner/run.js';
import { Sweep } from '../../src/runner/sweep/sweep.js';
import { DISPLAY_NAMES } from '../../src/text/names.js';
import { scenarioOf, scenariosOf } from '../runner/scenario-of.js';

const quorum = protocols.find(({ name }) => name === 'quorum-replication')!;

describe('display names', () => {
  it('belong to existing keys and collide with none', () => {
    const keys = new Set(catalogue().map(({ name }) => name));
    expect([...DISPLAY_NAMES].filter(([key, name]) => !keys.has(key) || keys.has(name))).toEqual([]);
  });

  it.each([
    ['left-alone', 'aftermath'],
    ['no-traffic-to-excluded', 'goodput-recovery-time'],
  ])('%s and %s resolve to the released keys', (property, metric) => {
    const expectations = `expect: { always: [${property}], metrics: { ${metric}.max: {} } }`;
    const [scenario] = scenariosOf(`scenario: test\nprotocol: load-balancer\nclients: { count: 1 }\n${expectations}`);
    expect(scenario!.expect.always).toMatchObject([{ property: 'left-alone', isJudged: true }]);
    expect(scenario!.expect.metrics).toMatchObject([{ name: 'aftermath.max', metric: 'aftermath' }]);
  });
});

describe('implementation assertions', () => {
  const subclass = { ...quorum, node: class extends (quorum.node as new (host: Host) => object) {} as NodeClass };
  const checked = ({ expect }: ReturnType<typeof scenarioOf>) => expect.always.map(({ property }) => property);

  it('apply to the built-in nodes, and to a subclass only by name', () => {
    expect(checked(scenarioOf('', quorum))).toContain('new-number-per-operation');
    expect(checked(scenarioOf('', subclass))).toContain('versions-only-grow');
    expect(checked(scenarioOf('', subclass))).not.toContain('new-number-per-operation');
    const named = scenarioOf('expect: { always: [all, unique-operation-ids] }', subclass);
    expect(checked(named)).toContain('new-number-per-operation');
  });

  it('are labelled in JSON and JUnit reports', () => {
    const scenario = scenarioOf('run: { for: 100ms, settle: 0s, seed: 1 }', quorum);
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    const run = runSeed(scenario, 1).result;
    const inconclusive = ['new-number-per-operation', 'versions-only-grow'].map((property) => ({ property, why: 'x' }));
    sweep.add({ ...run, inconclusive });
    const result = sweep.finish();
    const json = JSON.stringify(scenarioDocument(result));
    expect(json).toMatch(/"name":"new-number-per-operation"[^}]*"assertion":true/);
    expect(json).not.toMatch(/"name":"versions-only-grow"[^}]*"assertion"/);
    expect(junitReport([result])).toContain('always new-number-per-operation: implementation assertion: ');
    expect(junitReport([result])).not.toContain('always versions-only-grow: implementation');
  });

  it('are labelled in the catalogue', () => {
    const about = (key: string) => catalogue().find(({ name }) => name === key)!.about;
    expect(about('as-the-policy-says')).toMatch(/^Implementation assertion: /);
    expect(about('log-matching')).not.toContain('assertion');
  });
});

it('no source is a file of this repository', () => {
  expect(catalogue().filter(({ source }) => /^(src|docs)\//.test(source ?? ''))).toEqual([]);
});

it('unique-operation-ids allows numbers that count down, but no reuse after a crash', () => {
  const violations: string[] = [];
  const world = { servers: [0], now: () => 0, nameOf: () => 'n1' };
  const context = { world, violate: (_: unknown, message: string) => violations.push(message) };
  const property = uniqueOperationIds.create(context as never) as {
    onSend(from: NodeId, to: NodeId, message: object): void;
    onCrash(node: NodeId): void;
  };
  const node = 0 as NodeId;
  for (const operation of [9, 8, 9]) {
    property.onSend(node, node, { type: 'Query', operation });
    property.onCrash(node);
  }
  expect(violations).toEqual([expect.stringContaining('reuses operation number 9')]);
});
