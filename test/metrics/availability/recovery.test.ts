// The expected values are calculated by hand from the rules of docs/reference/metrics.md.
import { describe, expect, it } from 'vitest';
import { outages, recovery } from '../../../src/metrics/availability/outage-metrics.js';
import { impactsOf, unownedOutages } from '../../../src/metrics/availability/recovery.js';
import { fault, runOf, samplesOf } from './measured.js';

const harmless = { disrupts: false };

describe('the impact of a fault from 200 to 600', () => {
  it.each([
    ['190-205, 200-210', 210, 10, true],
    ['100-110', undefined, 0, true],
    ['200-210 read, 300-320', 320, 20, true],
    ['200-210 read, 301-320', 210, 10, true],
    ['100-110, 200-210 read', 210, 10, true],
    ['200-210 read, 200-230', 230, 30, true],
    ['200-500', 500, 300, true],
    ['200-501', 501, 301, false],
    ['150-500, 500-510', 510, 300, true],
    ['200-210, 300-450, 500-650', 650, 150, true],
    ['200-210, 300-450, 500-651', 651, 151, false],
    ['200-210, 700-850', 850, 150, true],
    ['200-210, 701-850', 210, 10, true],
    ['200-210, 500-650 info', null, null, false],
  ])('on %s is a recovery at %s and a stall of %s', (operations, recoveredUs, stalledUs, isTolerated) => {
    expect(impactsOf(runOf(operations, [fault(200, 600)]))).toMatchObject([{ recoveredUs, stalledUs, isTolerated }]);
  });

  it.each([
    ['300-', 800, 700],
    ['300-350 info', 150, 50],
    ['200-210, 500-650 info', 450, 150],
  ])('on %s is observed for %i, with a stall of %i', (operations, recoveryUs, stallUs) => {
    expect(impactsOf(runOf(operations, [fault(200, 600)]))[0]!.observed).toEqual({ recoveryUs, stallUs });
  });

  it.each([
    ['500-510', 400],
    ['300-510', 300],
    ['150-510', 200],
    ['450-600', 400],
    ['90-200, 500-510', 400],
  ])('on %s, if it disables the leader at 400, is measured from %i', (operations, onsetUs) => {
    expect(impactsOf(runOf(operations, [fault(200, 600, { hitUs: 400 })]))).toMatchObject([{ onsetUs }]);
  });
});

it.each([
  ['the latest fault', [fault(100, 900), fault(200, 900)], [0, 200]],
  ['two simultaneous faults', [fault(200, 900), fault(200, null)], [200, 200]],
  ['the latest disruptive fault too', [fault(100, 900), fault(200, 900, harmless)], [200, 200]],
  ['only a fault within the deadline', [fault(100, 900), fault(500, 900)], [0, 100]],
  ['a later fault too', [fault(100, 900), fault(501, 900)], [200, 99]],
  ['a fault at its very start', [fault(400, 900, harmless), fault(450, 900)], [200, 150]],
  ['a short fault at its very start', [fault(400, 401), fault(450, 900)], [200, 150]],
  ['no fault after its end', [fault(600, 900, harmless)], []],
  ['a harmless fault that has just ended', [fault(100, 300, harmless)], [200]],
  ['no fault that ended earlier', [fault(100, 299, harmless)], []],
  ['another fault than the one that it begins in', [fault(100, 400, harmless), fault(200, 900)], [0, 200]],
])('an outage from 400 to 600 belongs to %s', (_, faults, stalls) => {
  expect(impactsOf(runOf('250-250, 400-600', faults)).map(({ stalledUs }) => stalledUs)).toEqual(stalls);
});

it("a fault is not measured from another fault's outage", () => {
  const faults = [fault(100, 900, { hitUs: 700 }), fault(200, 300)];
  expect(impactsOf(runOf('200-400', faults)).map(({ onsetUs }) => onsetUs)).toEqual([700, 200]);
});

it.each([
  ['190-199 info', true, []],
  ['190-200 info', true, [410]],
  ['210-220, 300-310 info', true, [410]],
  ['301-310 info', true, []],
  ['300-350 info', true, []],
  ['300-310 fail', true, []],
  ['300-310 info', false, []],
])(
  'a command at 200, before a fault at 350, with the operations %s (may disrupt: %s)',
  (operations, mayDisrupt, expected) => {
    const faults = [fault(200, 200, { ...harmless, mayDisrupt }), fault(350, 360, harmless)];
    expect(impactsOf(runOf(`${operations}, 400-410`, faults)).map(({ recoveredUs }) => recoveredUs)).toEqual(expected);
  },
);

it('an outage has no owner if it begins long after a fault', () => {
  const operations = '0-110, 300-450, 700-850';
  expect(unownedOutages(runOf(operations, [fault(300, 400)]))).toMatchObject([{ fromUs: 700 }]);
  expect(unownedOutages(runOf(operations, [fault(290, 400)]))).toMatchObject([{ fromUs: 700 }]);
  expect(unownedOutages(runOf(operations))).toEqual([]);
});

it('each fault has the samples that the run could observe', () => {
  const faults = [
    fault(100, 150, { disablesLeader: true }),
    fault(200, 250),
    fault(300, 350, harmless),
    fault(900, null),
  ];
  expect(samplesOf(recovery, runOf('100-110, 200-220', faults, { caughtUp: new Map([[0, 170]]) }))).toMatchObject({
    'recovery-time.leader': [{ fault: 0, value: 10 }],
    'recovery-time.other': [{ fault: 1, value: 20 }],
    'redundancy-time': [
      { fault: 0, value: 70 },
      { fault: 1, value: null, observedUs: 800 },
    ],
  });
  expect(samplesOf(outages, runOf(''))).toEqual({});
  expect(impactsOf(runOf('', faults))).toEqual([]);
});

describe('the outages', () => {
  it.each([
    ['200-300', []],
    ['200-301', ['200-301']],
    ['200-400, 400-600', ['200-400', '400-600']],
    ['200-400, 300-600 c2', ['200-600']],
    ['200-400, 290-300 c2', []],
    ['200-400, 200-400 c3, 290-300 c2', ['200-400']],
    ['200-400, 290-300 read', ['200-400']],
    ['200-400, 290-300', []],
    ['200-250 info, 400-450 info', ['200-450']],
    ['200-250 info, 400-500', ['200-350']],
    ['200-250 info, 400-501', ['200-501']],
    ['200-600, 250-260 info, 260-270 read', ['200-600']],
    ['200-400, 290-300 fail c2', ['200-400']],
    ['200-250 info, 960-', []],
  ])('of %s are %j', (operations, expected) => {
    expect(runOf(operations).outages.periods.map(({ fromUs, untilUs }) => `${fromUs}-${untilUs}`)).toEqual(expected);
  });

  it.each([
    ['0-100', [], 10],
    ['0-101', [], 101],
    ['0-100', [fault(100, 200), fault(700, 800)], 100],
    ['0-100', [fault(101, 200)], 10],
    ['0-100', [fault(50, 200, harmless)], 10],
  ])('include the start-up %s only if it is slow or disturbed (%#)', (first, faults, longest) => {
    expect(runOf(`${first}, 500-510`, faults).outages.longest).toBe(longest);
  });

  it('are censored by an unfinished outage, and observed for as long as the longest', () => {
    expect(runOf('200-600, 800-').outages).toMatchObject({
      longest: null,
      observed: { longest: 400, longestByClient: [400] },
      reported: [{ client: null, fromUs: 800, lengthUs: 200, goesOn: true }],
    });
    expect(runOf('200-250').outages.observed.longest).toBe(50);
  });

  it.each([
    ['800-900 read', []],
    ['800-901 read', [{ client: 1, operation: 'read', fromUs: 800, lengthUs: 101, goesOn: false }]],
    ['800- read', [{ client: 1, operation: 'read', fromUs: 800, lengthUs: 200, goesOn: true }]],
  ])('name a client that waits for %s while another is served', (wait, expected) => {
    const run = runOf(`10-20, 780-790, ${wait}, 840-850 c2, 910-920 c2, 990-1000 c2`);
    expect(run.outages.reported).toEqual(expected);
  });

  it.each([
    [249, true, 1],
    [250, true, 0],
    [249, false, 0],
  ])('list a short stall until 250 after a fault at %i (of the leader: %s)', (startUs, disablesLeader, count) => {
    const faults = [fault(startUs, 300, { disablesLeader }), fault(900, 950)];
    expect(runOf('200-250', faults).outages.listed).toHaveLength(count);
  });

  it("that explain a missed bound are the service's, or also the clients'", () => {
    const shownFor = (name: string) => [null, 'c1'].map((client) => outages.metrics[name]!.outages!({ client }));
    expect([shownFor('longest-outage'), shownFor('client-outage')]).toEqual([
      [true, false],
      [true, true],
    ]);
  });

  it('keep the fields that earlier releases gave to custom metrics', () => {
    const { downtime, toTell, periods, reported } = runOf('200-400').outages;
    expect([downtime, toTell]).toEqual([{ periods, stallUs: 100, retryUs: 100 }, reported]);
  });
});

describe('the deprecated methods of a service', () => {
  it.each([
    ['200-250', true],
    ['200-251', false],
    ['100-199, 200-210', true],
    ['100-200, 200-210', false],
    ['200-210, 210-', false],
    ['200-210, 211-', true],
  ])('find %s undisturbed from 200, with a limit of 50: %s', (operations, expected) => {
    expect(runOf(operations).service.isUndisturbed(200, 50)).toBe(expected);
  });

  it.each([
    ['0-100, 0-110, 0-130', 100, 105, 100, 20],
    ['0-100, 0-110, 0-130', 105, 110, 20, 15],
    ['0-100, 0-110, 0-130', 120, 130, 20, 10],
    ['0-100, 0-110, 0-130', 110, 131, null, 15],
    ['0-890, 0-900', 950, 960, 100, 10],
    ['0-1000', 950, 1001, null, null],
  ])(
    'find in %s, with a fault from %i to %i, a longest gap of %s and a mean of %s',
    (operations, from, until, ...expected) => {
      const { service } = runOf(operations);
      expect([service.longestGapTouching(fault(from, until)), service.meanGap([fault(from, until)])]).toEqual(expected);
    },
  );

  it('leave the gaps of every fault out of the mean', () => {
    expect(runOf('0-100, 0-110, 0-130').service.meanGap([fault(120, 125), fault(500, 600)])).toBe(10);
  });

  it('count ten mean gaps as available', () => {
    expect(runOf('0-100, 0-110').service.availableShare([])).toBeCloseTo(0.11);
  });
});
