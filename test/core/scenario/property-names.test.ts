import { describe, expect, it } from 'vitest';
import { type Host, type NodeId, protocols } from '../../../src/api/index.ts';
import { catalogue } from '../../../src/cli/commands/explain/catalogue.ts';
import type { NodeClass } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { uniqueOperationIds } from '../../../src/protocols/replication/quorum-replication/properties/unique-operation-ids.ts';
import { scenarioDocument } from '../../../src/report/reporters/json-report.ts';
import { junitReport } from '../../../src/report/reporters/junit.ts';
import { scenarioOf, scenariosOf } from '../runner/scenario-of.ts';

const quorum = protocols.find(({ name }) => name === 'quorum-replication')!;

describe('a misnamed property or metric', () => {
  it.each([
    ['always: [left-alone]', 'no-traffic-to-excluded'],
    ['violated: [left-alone]', 'no-traffic-to-excluded'],
    ['metrics: { aftermath.max: {} }', 'goodput-recovery-time'],
  ])('is an error that suggests the name: %s', (field, name) => {
    const text = `scenario: test\nprotocol: load-balancer\nclients: { count: 1 }\nexpect: { ${field} }`;
    expect(() => scenariosOf(text)).toThrow(new RegExp(`unknown (property|metric).*Did you mean '${name}`, 's'));
  });
});

describe('implementation assertions', () => {
  const subclass = { ...quorum, node: class extends (quorum.node as new (host: Host) => object) {} as NodeClass };
  const checked = ({ expect }: ReturnType<typeof scenarioOf>) => expect.always.map(({ property }) => property);

  it('apply to the built-in nodes, and to a subclass only by name', () => {
    expect(checked(scenarioOf('', quorum))).toContain('unique-operation-ids');
    expect(checked(scenarioOf('', subclass))).toContain('versions-only-grow');
    expect(checked(scenarioOf('', subclass))).not.toContain('unique-operation-ids');
    const named = scenarioOf('expect: { always: [all, unique-operation-ids] }', subclass);
    expect(checked(named)).toContain('unique-operation-ids');
  });

  it('are labelled in JSON and JUnit reports', () => {
    const scenario = scenarioOf('run: { for: 100ms, settle: 0s, seed: 1 }', quorum);
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    const run = runSeed(scenario, 1).result;
    const inconclusive = ['unique-operation-ids', 'versions-only-grow'].map((property) => ({ property, why: 'x' }));
    sweep.add({ ...run, inconclusive });
    const result = sweep.finish();
    const json = JSON.stringify(scenarioDocument(result));
    expect(json).toMatch(/"name":"unique-operation-ids"[^}]*"assertion":true/);
    expect(json).not.toMatch(/"name":"versions-only-grow"[^}]*"assertion"/);
    expect(junitReport([result])).toContain('always unique-operation-ids: implementation assertion: ');
    expect(junitReport([result])).not.toContain('always versions-only-grow: implementation');
  });

  it('are labelled in the catalogue', () => {
    const about = (key: string) => catalogue().find(({ name }) => name === key)!.about;
    expect(about('policy-conformance')).toMatch(/^Implementation assertion: /);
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
