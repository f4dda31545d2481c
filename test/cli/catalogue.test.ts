import { describe, expect, it } from 'vitest';
import { catalogue } from '../../src/cli/commands/explain/catalogue.ts';
import { protocols } from '../../src/protocols/registry.ts';

const entries = catalogue();

function linesOf(protocol: string, title: string): readonly string[] {
  const entry = entries.find(({ kind, name }) => kind === 'protocols' && name === protocol)!;
  return entry.details.find((section) => section.title === title)?.lines ?? [];
}

const lineOf = (protocol: string, title: string, name: string) =>
  linesOf(protocol, title).find((line) => line.startsWith(`${name}: `));

// The manual has no tables for the further protocols, so `explain` is their reference.
describe.each(protocols)('explain $name', (protocol) => {
  const { name } = protocol;

  it('gives the default of each option', () => {
    for (const [option, field] of Object.entries(protocol.options)) {
      expect(lineOf(name, 'Options', option)).toContain(field.default === null ? option : `Default ${field.default}.`);
    }
  });

  it('names the property that catches each bug', () => {
    for (const bug of protocol.bugs) expect(lineOf(name, 'Bugs', bug.name)).toContain(`Caught by ${bug.caughtBy}.`);
  });

  it('lists the names that a scenario can use', () => {
    const listed = (title: string) => linesOf(name, title).flatMap((line) => line.split(', '));
    expect(listed('Tolerated faults')).toEqual(protocol.survives);
    expect(listed('Messages')).toEqual(Object.keys(protocol.receives));
    expect(listed('Timers')).toEqual(Object.keys(protocol.timers));
    expect(listed('Persistent state')).toEqual(protocol.disk);
  });
});

it('explain says which setting an option requires', () => {
  expect(lineOf('load-balancer', 'Options', 'weight')).toContain('Default 1. Requires `policy: weighted`.');
});
