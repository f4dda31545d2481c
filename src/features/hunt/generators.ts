/** What one value of `--generator` does. A released generator keeps its scenarios, so a change needs a new row. */
export interface GeneratorVersion {
  /** Completes the phrase "generator 2 …". */
  readonly about: string;
  /** It probes the protocol, and derives recurring faults from the profile. */
  readonly probes: boolean;
  /** It inserts the scenarios of `strategies/workload.ts` into the rotation. */
  readonly variesWorkload: boolean;
  /** It applies the rules in `programs/`, and never stops a test. */
  readonly fitsPrograms: boolean;
  /** Its own faults replace a named nemesis in the scenario. */
  readonly replacesNamedNemesis: boolean;
  /** It aims faults at what servers report, with the strategies in `programs/reported.ts`. */
  readonly usesObservations: boolean;
  /** It measures what the nodes cost, and gives costly ones a lighter load; see `programs/cost.ts`. */
  readonly fitsCost: boolean;
  /** Its probe waits until every kind of operation works again, and compares an outage with the nodes' timers. */
  readonly confirmsRecovery: boolean;
  /** It aims no fault at a message or a stored value that the definition omits, because such a scenario is invalid. */
  readonly needsDeclaredNames: boolean;
  /** It gives some turns to replicas that differ in distance and disk speed. */
  readonly variesReplicas: boolean;
  /** It stays within the limits that the scenario's own faults set; see `written-faults.ts`. */
  readonly fitsWrittenFaults: boolean;
}

const ONE: GeneratorVersion = {
  about: 'has one-off faults',
  probes: false,
  variesWorkload: false,
  fitsPrograms: false,
  replacesNamedNemesis: false,
  usesObservations: false,
  fitsCost: false,
  confirmsRecovery: false,
  needsDeclaredNames: false,
  variesReplicas: false,
  fitsWrittenFaults: false,
};
const TWO: GeneratorVersion = { ...ONE, about: 'adds recurring faults', probes: true };
const THREE: GeneratorVersion = {
  ...TWO,
  about: 'adds workload phases',
  variesWorkload: true,
  fitsPrograms: true,
  replacesNamedNemesis: true,
};
const FOUR: GeneratorVersion = { ...THREE, about: "aims at servers' observations", usesObservations: true };
const FIVE: GeneratorVersion = { ...FOUR, about: 'lightens the load on costly libraries', fitsCost: true };
const SIX: GeneratorVersion = {
  ...FIVE,
  about: 'adds unequal replicas',
  confirmsRecovery: true,
  needsDeclaredNames: true,
  variesReplicas: true,
};
const SEVEN: GeneratorVersion = { ...SIX, about: "fits the scenario's own faults", fitsWrittenFaults: true };

export const GENERATORS: Readonly<Record<number, GeneratorVersion>> = {
  1: ONE,
  2: TWO,
  3: THREE,
  4: FOUR,
  5: FIVE,
  6: SIX,
  7: SEVEN,
};

export const DEFAULT_GENERATOR = 7;
