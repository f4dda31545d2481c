import { describe, expect, it } from 'vitest';
import type { RunResult, TraceRow } from '../../../../src/core/runner/scenario-result.ts';
import type { Transfer } from '../../../../src/protocols/replication/primary-backup/messages.ts';
import { hardCase } from '../../../core/runner/scenario-of.ts';

const longestOutage = ({ metrics }: RunResult) =>
  Math.max(...(metrics['longest-outage'] ?? []).map(({ value }) => value ?? Number.POSITIVE_INFINITY));

/** Returns the Transfer messages sent to a node after the given time. */
const transfersTo = (trace: readonly TraceRow[], node: string, afterUs: number) =>
  trace.flatMap(({ kind, to, timeUs, message }) => {
    const isPart = kind === 'send' && to === node && timeUs > afterUs && (message as Transfer).type === 'Transfer';
    return isPart ? [message as Transfer] : [];
  });

describe('a primary', () => {
  it('does not treat a reply from before its restart as covering all acknowledged updates', () => {
    const view6 = 'write: view, node: view1, nth: 6';
    const { result } = hardCase(
      1,
      'protocol: { use: primary-backup, batch: 1 }',
      'nodes: 3',
      'clients: { count: 4, workload: counter, rate: 20/s }',
      'network: { latency: 2ms }',
      'run: { for: 4s, settle: 2s }',
      'faults:',
      '  - { at: 300ms, crash: n3, for: 300ms }',
      '  - { at: 590ms, link: { from: view1, to: [n1, n2] }, delay: 60ms, for: 1s }',
      `  - { when: { ${view6} }, restart: n1 }`,
      `  - { when: { ${view6} }, block: { from: n1, to: n3 }, for: 64ms }`,
      `  - { when: { ${view6}, delay: 60ms }, link: { from: n3, to: n1 }, delay: 100ms, for: 200ms }`,
      `  - { when: { ${view6}, delay: 88ms }, block: { from: n1, to: n3 }, for: 2s }`,
      `  - { when: { ${view6}, delay: 89ms }, restart: n1 }`,
      `  - { when: { ${view6}, delay: 700ms }, crash: [n1, n2], for: 2s }`,
    );
    expect(result.violations).toEqual([]);
  });

  it.each([1, 2, 3])('continues without a backup that crashed before the view was acknowledged (seed %i)', (seed) => {
    const { result } = hardCase(
      seed,
      'protocol: primary-backup',
      'nodes: 3',
      'clients: { count: 6, rate: 100/s, keys: 3 }',
      'network: { latency: 5..10ms }',
      'run: { for: 2s, settle: 2s }',
      'faults: [{ at: 40ms..90ms, crash: n2, for: forever }]',
    );
    expect(result.violations).toEqual([]);
  });

  it('does not treat a rejection from an earlier view as a gap', () => {
    const { trace } = hardCase(
      1,
      'protocol: { use: primary-backup, batch: 4 }',
      'nodes: 3',
      'clients: { count: 8, workload: kv, rate: 40/s, keys: 10 }',
      'network: { latency: 2..10ms }',
      'run: { for: 7s, settle: 1s }',
      'faults: [{ at: 6s, crash: n3, for: forever }]',
    );
    expect(trace.some(({ kind, name }) => kind === 'mark' && name === 'fenced-off')).toBe(true);
    expect(transfersTo(trace, 'n2', 6_000_000)).toEqual([]);
  });
});

describe('a state transfer', () => {
  it('does not resend the whole log, which would block clients, after a brief restart of the primary', () => {
    const { result } = hardCase(
      8,
      'protocol: { use: primary-backup, batch: 4 }',
      'nodes: 3',
      'clients: { count: 10, workload: counter, rate: 100/s }',
      'network: { latency: 1..5ms }',
      'run: { for: 5s, settle: 1s }',
      'faults: [{ at: 4s, crash: n1, for: 30ms }]',
    );
    expect(longestOutage(result)).toBeLessThan(200_000);
  });

  it('is not restarted if its last reply is delayed', () => {
    const { trace } = hardCase(
      5,
      'protocol: primary-backup',
      'nodes: 3',
      'clients: { count: 8, workload: kv, rate: 100/s, keys: 10 }',
      'network: { latency: 10..80ms }',
      'run: { for: 8s, settle: 1s, timeScale: 1x }',
      'faults: [{ at: 6s, crash: n3, for: 300ms }]',
    );
    const parts = transfersTo(trace, 'n3', 6_000_000);
    const begun = parts.filter(({ previous }) => previous.length === parts[0]!.previous.length);
    expect(new Set(begun.map(({ exchange }) => exchange)).size).toBe(1);
  });
});

describe('the view service', () => {
  it('does not stall a healthy service during failback because of an unreachable replica', () => {
    const { result } = hardCase(
      1,
      'protocol: { use: primary-backup, failback: true }',
      'nodes: 3',
      'clients: { count: 3, rate: 40/s, keys: 3 }',
      'network: { latency: 1..5ms }',
      'run: { for: 6s, settle: 2s }',
      'faults: [{ at: 1s, crash: n1, for: 400ms }, { at: 1s, block: { from: view1, to: n3 }, for: 4s }]',
    );
    expect(longestOutage(result)).toBeLessThan(1_000_000);
  });

  it('does not count its own pause against the target of an indirect ping', () => {
    const { trace } = hardCase(
      1,
      'protocol: { use: primary-backup, detector: swim }',
      'nodes: 3',
      'clients: { count: 3, rate: 40/s, keys: 3 }',
      'network: { latency: 1..5ms }',
      'run: { for: 3s, settle: 1s }',
      'faults: [{ at: 2s, pause: n1, for: 130ms }, { at: 2115ms, pause: view-service, for: 500ms }]',
    );
    expect(trace.filter(({ kind }) => kind === 'suspect')).toEqual([]);
  });
});

describe('a view service with the phi-accrual detector', () => {
  it('does not sample its own pause as an interval', () => {
    const { result } = hardCase(
      1,
      'protocol: { use: primary-backup, detector: phi-accrual, pingInterval: 100ms }',
      'run: { for: 7s, settle: 3s }',
      'faults:',
      '  - { at: 1000500us, pause: view1, for: 4s }',
      '  - { at: 6900ms, crash: primary, for: forever }',
    );
    expect(result.violations).toEqual([]);
  });
});
