// The grid over which the relations between figures are tested: protocols × kinds of fault × loads × scales of time.

type Fields = Readonly<Record<string, unknown>>;

interface Protocol {
  readonly leader: string;
  readonly follower: string;
  /** The default timers, written out so that they can be scaled. */
  readonly timers: Fields;
  /** Requests per client and second. A protocol without clients has the single rate 0. */
  readonly rates: readonly number[];
  /** When the first and the second fault start. */
  readonly at?: string;
  readonly later?: string;
}

export const RATES = { low: 2, high: 40 };
export const SCALES = [1, 10, 100];

const rates = Object.values(RATES);

export const PROTOCOLS: Readonly<Record<string, Protocol>> = {
  raft: { leader: 'leader', follower: 'follower', rates, timers: { electionTimeout: '150..300ms', heartbeat: '50ms' } },
  'multi-paxos': {
    leader: 'leader',
    follower: 'follower',
    rates,
    timers: { leaderTimeout: '150..300ms', heartbeat: '50ms' },
  },
  'primary-backup': {
    leader: 'primary',
    follower: 'backup',
    rates,
    timers: { pingInterval: '20ms', deadAfter: '100ms' },
  },
  'two-phase-commit': {
    leader: 'coordinator',
    follower: 'participant',
    rates,
    timers: { voteTimeout: '300ms', decisionTimeout: '300ms', lockTimeout: '100ms' },
  },
  paxos: {
    leader: 'n1',
    follower: 'n4',
    rates: [0],
    at: '0..10ms',
    later: '10..20ms',
    timers: { start: '0..20ms', timeout: '100ms', backoff: '10..100ms', learnTimeout: '200ms' },
  },
  heartbeat: { leader: 'n1', follower: 'n4', rates: [0], timers: { period: '100ms', shift: '100ms' } },
};

function faultsOf({ leader, follower, at = '1500..2000ms', later = '2500..3000ms' }: Protocol) {
  const all = 'all-servers';
  const everyLink = { from: all, to: all };
  const fromLeader = { from: leader, to: all };
  const one = (fault: Fields) => ({ faults: [{ at, ...fault, for: '3s' }] });
  const two = (first: Fields, second: Fields) => ({
    faults: [...one(first).faults, { at: later, ...second, for: '1500ms' }],
  });
  const repeated = (fault: Fields) => ({ faults: [{ at, repeatEvery: '1500ms', ...fault, for: '500ms' }] });
  return {
    healthy: { 'no fault': {} },
    clean: {
      'leader crashes': one({ crash: leader }),
      'follower crashes': one({ crash: follower }),
      'majority crashes': one({ crash: 'majority' }),
      'leader pauses': one({ pause: leader }),
      'follower pauses': one({ pause: follower }),
      'leader isolated': one({ isolate: leader }),
      'follower isolated': one({ isolate: follower }),
      'cut from leader': one({ block: fromLeader }),
      'cut to leader': one({ block: { from: all, to: leader } }),
      'leader in minority': one({ partition: [[leader, follower], [all]] }),
    },
    degraded: {
      'light loss': one({ link: everyLink, loss: '10%' }),
      'moderate loss': one({ link: everyLink, loss: '30%' }),
      'heavy loss': one({ link: everyLink, loss: '60%' }),
      'loss from leader': one({ link: fromLeader, loss: '50%' }),
      'slow link': one({ link: fromLeader, delay: '200ms' }),
      'slow disk': one({ disk: leader, slow: '50ms' }),
      'very slow disk': one({ disk: leader, slow: '400ms' }),
    },
    several: {
      'follower then leader': two({ crash: follower }, { crash: leader }),
      'leader then isolation': two({ crash: leader }, { isolate: 'any' }),
      'loss then leader': two({ link: everyLink, loss: '20%' }, { crash: leader }),
      'repeated crashes': repeated({ crash: leader }),
      'repeated pauses': repeated({ pause: leader }),
    },
    random: { 'default nemesis': { nemesis: 'default' }, 'hostile nemesis': { nemesis: 'hostile' } },
  };
}

export interface Cell {
  readonly name: string;
  readonly protocol: string;
  readonly family: string;
  readonly faults: Fields;
  readonly rate: number;
  readonly scale: number;
  /** True if the clients make only one attempt at each operation. */
  readonly givesUp?: true;
}

/** A named nemesis has durations of its own, which cannot be scaled. */
const scalesOf = (family: string) => (family === 'random' ? [1] : SCALES);

export const cells: readonly Cell[] = Object.entries(PROTOCOLS).flatMap(([protocol, settings]) =>
  Object.entries(faultsOf(settings)).flatMap(([family, kinds]) =>
    Object.entries<Fields>(kinds).flatMap(([kind, faults]) =>
      settings.rates.flatMap((rate) =>
        scalesOf(family).map((scale) => {
          return { name: `${protocol}, ${kind}, ${rate}/s, ×${scale}`, protocol, family, faults, rate, scale };
        }),
      ),
    ),
  ),
);

/** The second load is just under two requests a minute. */
const LIGHT_LOADS = [
  { rate: RATES.low, scale: 1 },
  { rate: 0.5, scale: 16 },
];

function lightCellsOf(cell: Pick<Cell, 'protocol' | 'family' | 'faults'>, name: string): readonly Cell[] {
  return LIGHT_LOADS.map(({ rate, scale }) => {
    return { ...cell, name: `${name}, ${rate}/s, ×${scale}, one attempt`, rate, scale, givesUp: true };
  });
}

/** Clients that rarely ask and give up at once observe only a small part of a run. */
export const lightCells: readonly Cell[] = cells
  .filter(({ rate, scale }) => rate === RATES.low && scale === 1)
  .flatMap((cell) => lightCellsOf(cell, cell.name.replace(/, [^,]+, ×1$/, '')));

/** The same clients, and two failovers with a healthy service in between. */
export const distantFaultCells: readonly Cell[] = Object.entries(PROTOCOLS)
  .filter(([, settings]) => settings.rates.includes(RATES.low))
  .flatMap(([protocol, { leader }]) => {
    const faults = ['1s', '4s'].map((at) => ({ at, crash: leader, for: '500ms' }));
    return lightCellsOf({ protocol, family: 'several', faults: { faults } }, `${protocol}, distant crashes`);
  });

/** Multiplies every duration by a factor, and divides every rate by it. */
export function scaled(fields: Fields, factor: number): Fields {
  return JSON.parse(JSON.stringify(fields), (_key, value) => {
    if (/^[\d.]+\/s$/.test(value)) return `${Number.parseFloat(value) / factor}/s`;
    return /^[\d.]+[um]?s$/.test(value) ? value.replace(/\d+/g, (digits: string) => Number(digits) * factor) : value;
  });
}

export function documentOf({ protocol, faults, rate, scale, givesUp }: Cell): Fields {
  const retry = givesUp ? { attempts: 1 } : { backoff: '10..50ms' };
  const clients = { rate: `${rate}/s`, timeout: '100ms', retry };
  const fields = {
    scenario: 'cell',
    protocol: { use: protocol, ...PROTOCOLS[protocol]!.timers },
    network: { latency: '1..5ms' },
    disk: { sync: '100..1000us' },
    run: { for: '6s', settle: '3s' },
    expect: { outageThreshold: '1s', always: [], eventually: [] },
    ...(rate > 0 && { clients }),
    ...faults,
  };
  return scaled(fields, scale);
}
