import { describe, expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { run } from '../../src/operations/run.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { sampled, sized } from '../size.ts';

/** The protocol's default durations, multiplied by a factor. */
function timersOf({ options }: ProtocolDefinition, factor: number): Readonly<Record<string, string>> {
  const scaled = Object.entries(options).flatMap(([name, field]) => {
    const isTime = field.kind === 'duration' || field.kind === 'durations';
    // The time that a server needs for a request is no timer.
    if (!isTime || field.default === null || name === 'service') return [];
    const conditions = Object.entries(field.onlyWith ?? {});
    if (!conditions.every(([other, values]) => values.some((value) => value === options[other]!.default))) return [];
    return [[name, field.default.replace(/\d+/g, (digits) => String(factor * Number(digits)))]];
  });
  return Object.fromEntries(scaled);
}

function faultsOf(protocol: ProtocolDefinition): Readonly<Record<string, readonly object[]>> {
  if (!protocol.survives.includes('crash')) return { 'no fault': [] };
  const crash = protocol.leaderRole ?? 'any';
  return {
    'no fault': [],
    'a late crash': [{ at: '9..9.9s', crash, ...(protocol.isDetector && { for: 'forever' }) }],
    'a long fault': [{ at: '2..3s', crash, for: '60s' }],
  };
}

describe.each(protocols)('$name without a run section', (protocol) => {
  const cells = [1, 10, 100].flatMap((factor) =>
    Object.entries(faultsOf(protocol)).map(([what, faults]) => ({ factor, what, faults })),
  );

  // The small size tries every second cell, and the next protocol tries the others.
  it.each(sampled(cells, 2, protocols.indexOf(protocol)))(
    'passes without warnings at $factor times its timers, with $what',
    async ({ factor, faults }) => {
      const text = JSON.stringify({
        scenario: 'defaults',
        protocol: { use: protocol.name, ...timersOf(protocol, factor) },
        ...(protocol.workloads.length > 0 && { clients: { count: 2, rate: '5/s' } }),
        faults,
      });
      const { scenarios } = await run({ file: 'defaults.yaml', text }, { seeds: sized(1, 10), jobs: 1 });
      const { verdict, diagnostics, expectations } = scenarios[0]!;
      const problems = diagnostics.filter(({ severity }) => severity !== 'note');
      expect(expectations.filter((each) => each.verdict === 'fail').map(({ name }) => name)).toEqual([]);
      expect(problems.map(({ message }) => message)).toEqual([]);
      expect(verdict).toBe('pass');
    },
  );
});
