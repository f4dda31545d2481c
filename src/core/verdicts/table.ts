// The kinds of fact and their severities. A rule in runner/diagnostics may define further kinds that only it reports.
// Together they generate the tables of docs/reference/diagnostics.md.

export type Severity = 'fail' | 'inconclusive' | 'warning' | 'note';

export type DiagnosticCode =
  | 'lost-seeds'
  | 'nondeterminism'
  | 'short-timeout'
  | 'seeds-not-run'
  | 'real-time'
  | 'never-fired'
  | 'no-effect'
  | 'undecided'
  | 'known-finding'
  | 'nothing-checked'
  | 'protocol'
  | 'scenario';

/** How much of a scenario a result covers. */
export type Scope = 'whole' | 'selected-seed' | 'part' | 'regression' | 'out-of-time';

export interface Row {
  /** Phrases of the reports' messages, under which `explain` and the manual list the fact. */
  readonly says?: readonly string[];
  /** The fact, as a sentence for the manual. */
  readonly when: string;
  readonly severity: Severity;
  /** True for a note that the default report leaves out, because it shows nothing unchecked and needs no action. */
  readonly isDetail?: true;
  /** The scopes in which the severity differs. */
  readonly except?: Readonly<Partial<Record<Scope, Severity>>>;
  /** The code of the diagnostic in reports. The default is `scenario`. */
  readonly code?: DiagnosticCode;
}

/** Other seeds may supply the evidence, and a regression needs none once its bug is fixed. */
const NOTE_IN_PARTS = { 'selected-seed': 'note', part: 'note', regression: 'note' } as const;
/** A pass of a selected seed must still mean that something was checked. */
const NOTE_IN_SHARDS = { part: 'note', regression: 'note' } as const;

const safety = {
  violated: {
    says: ['violated in'],
    when: "A seed violates a property, reaches a mark in `never`, throws an exception, fails a test's assertion, or deadlocks an async program.",
    severity: 'fail',
  },
  'not-seen': {
    says: ['in none of'],
    when: 'No seed reaches a mark in `sometimes`, or violates a property in `violated`.',
    severity: 'fail',
    except: { 'selected-seed': 'note', part: 'note', 'out-of-time': 'inconclusive' },
  },
  'violated-when-shifted': {
    says: ['is violated if the faults start'],
    when: 'The scenario holds as written, but a [rerun with later faults](metrics.md#reruns-with-later-faults) violates a safety property, throws, or exceeds a bound on the longest time.',
    severity: 'fail',
    code: 'protocol',
  },
  'known-finding': {
    says: ['known finding', 'known to fail'],
    when: 'A failure is listed in `expect.known`, or a listed one does not occur.',
    severity: 'note',
    code: 'known-finding',
  },
  restarted: {
    says: ['its restart policy started it again'],
    when: 'A program exits, and its `restart` policy starts it again.',
    severity: 'note',
  },
  'excused-exit': {
    says: ['an exit after a disk error'],
    when: 'A program exits after a disk error with `may-exit`.',
    severity: 'note',
  },
  'beside-failure': {
    says: ['had no contact with the node that failed', 'ended undetected'],
    when: 'A seed or a bound fails, and a circumstance may explain it, such as a fault that was too brief to be detected. The failure stands.',
    severity: 'note',
  },
  'gap-near-failure': {
    says: ['the feature that is not simulated'],
    when: 'A seed fails, but the failing node, or one that is connected to it, used something that is not simulated.',
    severity: 'inconclusive',
    code: 'undecided',
  },
} as const;

const liveness = {
  late: {
    says: ['not within'],
    when: 'A liveness property misses the limit that you wrote in `within`, or it misses a default limit and never recovers.',
    severity: 'fail',
  },
  'slow-recovery': {
    says: ['the default limit is only an estimate'],
    when: 'A liveness property recovers, but only after its [default limit](liveness.md#the-default-limit).',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'may-stop': {
    says: [
      'was not checked',
      'exceed what the protocol tolerates',
      'a permanent outage is allowed',
      'allowed outage found',
    ],
    when: 'Something is not checked, because `mayStop` covers it, its node is permanently down or cut off, or the permanent faults exceed what the protocol tolerates.',
    severity: 'note',
  },
  'waived-deadline': {
    says: ['another fault interrupted it', 'had not held yet when the run ended'],
    when: 'A deadline is not met, but another fault started before it. Or a late request or a recurring fault has put it after the end of the run.',
    severity: 'note',
  },
  'unreached-deadline': {
    says: ['had not held yet when the run ended'],
    when: 'A deadline that the scenario lists lies after the end of the run, and is not met by then.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'nothing-checked',
  },
  'unjudged-deadlines': {
    says: ['waived', 'not reached'],
    when: 'A check missed no deadline, but some were [waived or not reached](liveness.md#deadlines-that-are-not-judged). The line gives the counts.',
    severity: 'note',
    code: 'undecided',
  },
  'deadline-in-steps': {
    says: ['was not checked on time'],
    when: 'A deadline falls within `steps`, which do not pause for it.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
  },
  'undecided-deadline': {
    says: ['other faults interrupted its deadlines'],
    when: 'Other faults interrupt every deadline of a listed property, and not all of those deadlines are met.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'nothing-checked',
  },
  'same-in-control': {
    says: ['never serves clients even without the faults'],
    when: 'A running server does not respond to clients, and some server neither serves nor answers them in the same seed without faults.',
    severity: 'note',
  },
  'stopped-working': {
    says: ['stopped working', 'get no result', 'is running but does not'],
    when: 'Something stops for good or a test hangs, and neither `mayStop` nor a permanent fault allows that.',
    severity: 'fail',
  },
  'undeclared-stop': {
    says: ['stopped for good', 'not everything works again', 'a server stopped responding', 'are all rejected'],
    when: 'A part of the service stops, but nothing shows that it should work. Examples are the keys of a server that is lost for good, a server that the others hide, and an operation that fails even without faults.',
    severity: 'warning',
    code: 'protocol',
  },
  'test-unfinished': {
    says: ['tests did not finish', 'finished in other seeds'],
    when: 'A test does not finish in the extra time, and that is no failure, for example because a fault keeps it down.',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'test-in-doubt': {
    says: ['had process.exitCode', 'one of its threads had died', 'its callback never ran'],
    when: 'After the extra time, a program that may be a test has a nonzero `process.exitCode`, a thread that died of an exception, a timeout that has not fired, or a request without a response.',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'needed-more-time': {
    says: ['given extra time'],
    when: 'A test finishes, an operation works again, a leader returns, or the replicas of a hunt converge, only well into the extra time after the run.',
    severity: 'note',
  },
} as const;

const evidence = {
  undecided: {
    says: ['not decided', 'cannot be checked for'],
    when: 'A check cannot be completed in some seed, for example because its budget runs out or no final read succeeds.',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'idle-in-seed': {
    when: 'A check examines nothing in one seed. The JSON report lists it under `idle`.',
    severity: 'note',
    isDetail: true,
  },
  'idle-check': {
    says: ['nothing to check', 'examined nothing', 'no samples', 'too little was checked'],
    when: 'A check that the scenario lists or that you wrote examines nothing, a bound has no samples, `progress` sees no operation, or a callback of a test gets its response in no seed.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'nothing-checked',
  },
  'idle-own-check': {
    says: ['examined nothing', 'Correct the name, or remove it'],
    when: 'One callback of a property that you wrote is never called. Or a name in `mayStop` matches no operation. Or no operation succeeds, and no check needs one.',
    severity: 'warning',
    except: NOTE_IN_PARTS,
    code: 'nothing-checked',
  },
  'not-covered': {
    says: ['could not have failed', 'lost over', 'checked once for them all', 'the replicas differed'],
    when: 'A check leaves something out or could not have failed, acknowledged writes are lost without a bound, or a named nemesis spares a role.',
    severity: 'note',
    code: 'nothing-checked',
  },
  'not-checked': {
    says: ['not checked'],
    when: 'A check that the scenario would usually have [gets no verdict](../scenarios/verdicts.md#what-a-pass-has-checked).',
    severity: 'note',
    code: 'nothing-checked',
  },
  'nothing-checked': {
    says: ['no property examined anything', 'nothing was checked', 'too little was checked'],
    when: 'No check examines anything and no test finishes, and the scenario does not set `always: []`.',
    severity: 'inconclusive',
    except: NOTE_IN_SHARDS,
    code: 'nothing-checked',
  },
  'no-success': {
    says: ['provides no evidence of correctness', 'too little was checked'],
    when: 'Safety is checked, but no update succeeds, or a type other than `cas` is invoked ten times and never succeeds.',
    severity: 'inconclusive',
    except: NOTE_IN_SHARDS,
    code: 'nothing-checked',
  },
  'silent-client': {
    says: ["remove the role from 'clients.from'"],
    when: 'A role in `clients.from` reports no operation in any seed.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'nothing-checked',
  },
  'preset-differs': {
    says: ['which can decide a failover in this scenario', 'is wrong if most disks'],
    when: 'The faults exercise a [setting that a preset does not model](../scenarios/presets.md#settings-that-are-not-modelled), or its figures for them are known to be wrong.',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'unread-assertions': {
    says: ['its assertions are not checked'],
    when: 'A program uses an Antithesis SDK, but `env` sends its records to a file that is not read.',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'silent-sdk': {
    says: ['has written no record'],
    when: 'A running program has an Antithesis SDK, but has written no record.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'nothing-checked',
  },
  'never-served': {
    says: ['no update succeeded in'],
    when: 'In most seeds of a hunt, no update succeeds.',
    severity: 'inconclusive',
    code: 'nothing-checked',
  },
  'not-calibrated': {
    says: ['The hunt therefore assumed a timeout'],
    when: 'In the probe of a hunt without clients, no node becomes leader, replaces a crashed leader or suspects a crashed peer.',
    severity: 'inconclusive',
    code: 'nothing-checked',
  },
  'hardly-served': {
    says: ['of the operations got a response'],
    when: 'In most seeds of a hunt, fewer than 20 % of the operations get a response.',
    severity: 'warning',
    code: 'nothing-checked',
  },
  'short-timeout': {
    says: ['arrived after its timeout'],
    when: "A client's first ten responses all arrive after its timeout.",
    severity: 'warning',
    code: 'short-timeout',
  },
  'only-known-findings': {
    says: ['every seed ended at a known finding'],
    when: 'Every seed ends early at a known finding.',
    severity: 'inconclusive',
    except: { part: 'note' },
    code: 'known-finding',
  },
  'maybe-test': {
    says: ['is meant to run for ever'],
    when: 'No property is checked, and a program that may be a test neither listens nor finishes.',
    severity: 'inconclusive',
    except: NOTE_IN_SHARDS,
    code: 'nothing-checked',
  },
  'idle-fault': {
    says: ['never fired', 'had no effect', 'not every fault fired'],
    when: 'A fault, or a kind of fault in the nemesis, never fires or has no effect in any seed.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'no-effect',
  },
  'empty-fault': {
    says: ['Increase the value, or remove the fault'],
    when: 'The size or the duration of a fault is 0.',
    severity: 'inconclusive',
  },
  'control-fault': {
    when: 'A fault has no effect in this variant, which is the control for the variants in which it has one.',
    severity: 'note',
    isDetail: true,
  },
  'empty-nemesis': {
    says: ['tolerates none of its faults'],
    when: 'The protocol tolerates none of the faults of a named nemesis.',
    severity: 'inconclusive',
    except: { 'selected-seed': 'note', regression: 'note' },
    code: 'never-fired',
  },
  'idle-by-chance': {
    says: ['To test this kind of fault, run more seeds'],
    when: 'A part of the nemesis has no effect in fewer than ten seeds.',
    severity: 'note',
    code: 'no-effect',
  },
  'weak-nemesis': {
    says: ['makes no node lie', 'lets no node fail'],
    when: 'A named nemesis cannot stop a node or makes none lie, or one of several entries of a kind has no effect.',
    severity: 'warning',
    except: NOTE_IN_PARTS,
    code: 'never-fired',
  },
  'untested-faults': {
    says: ['after every test had finished'],
    when: 'Every fault starts after the tests have finished, no property is checked, and no node restarts.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'no-effect',
  },
  'late-fault': {
    says: ['started after the decision', 'after every test had finished'],
    when: 'Some fault starts after the tests have finished, or after the only decision of a run. A restart after the decision gets only a note.',
    severity: 'warning',
    except: NOTE_IN_PARTS,
    code: 'no-effect',
  },
  'probable-mistake': {
    says: ['no seed exercised', 'still wrong long after the run'],
    when: 'The scenario or the code has a probable mistake, such as an unused setting, an exception in a thread of a server, or a detector that errs only in a [guessed quiet time](properties.md#liveness).',
    severity: 'warning',
    code: 'protocol',
  },
} as const;

const scope = {
  'seeds-not-run': {
    says: ['did not run'],
    when: 'Some seeds did not run, or their worker died.',
    severity: 'inconclusive',
    code: 'seeds-not-run',
  },
  'budget-spent': {
    says: ['did not run'],
    when: 'Some seeds ran, and `--time-budget` left no time for the others.',
    severity: 'note',
    code: 'seeds-not-run',
  },
  'points-not-tried': {
    says: ['the search did not finish'],
    when: '`hunt --crash-points` finds no file operation, cannot check some point, or ends before it has finished a point of each kind.',
    severity: 'inconclusive',
    code: 'seeds-not-run',
  },
  'not-reproducible': {
    says: ['was not reproducible', 'it ran differently the second time'],
    when: 'Two runs of one seed differ, with `--check-determinism` or in an external program. That seed also fails.',
    severity: 'inconclusive',
    code: 'nondeterminism',
  },
  'spot-check-differs': {
    says: ['the run is not deterministic'],
    when: 'Two runs of the first seed differ in the [default check](node-api.md#determinism) of any other code.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
    code: 'protocol',
  },
  'search-answer': {
    says: ['that passes is', 'that were tried passes', 'the search has no answer'],
    when: 'A search with `find` has confirmed a value, or has found none that passes.',
    severity: 'note',
    isDetail: true,
  },
  'not-monotonic': {
    says: ['the results are not monotonic'],
    when: 'In a search with `find`, some values beyond the one that it found fail.',
    severity: 'note',
  },
  'fails-with-longer-faults': {
    says: ['the failure returns with longer faults'],
    when: 'A saved regression passes, but its check fails again if the faults last longer.',
    severity: 'inconclusive',
    code: 'undecided',
  },
  'other-seeds-tried': {
    says: ['saved this regression', 'the saved seed'],
    when: 'The seed of a saved regression does not fail, so other seeds were tried.',
    severity: 'note',
  },
  'ignored-setting': {
    says: ['no effect on the workload'],
    when: 'A built-in workload does not use `clients.keys`, or its `skew`.',
    severity: 'note',
  },
  redirected: {
    says: ['clients began their operations at a server'],
    when: 'After a redirect, clients begin their operations at a server that `clients.ask` does not list.',
    severity: 'note',
  },
} as const;

const bounds = {
  'sample-out-of-bounds': {
    says: ['beyond a bound'],
    when: 'A sample misses a bound on every sample, or on the worst one.',
    severity: 'fail',
  },
  'statistic-out-of-bounds': {
    says: ['beyond a bound', 'can be checked only over all seeds'],
    when: 'A mean or a percentile misses its bound.',
    severity: 'fail',
    except: { 'selected-seed': 'inconclusive', part: 'note', 'out-of-time': 'inconclusive' },
  },
  'no-bound': {
    when: 'A metric is listed without a bound, so its figure is only shown, or an expectation applies only to other drills.',
    severity: 'note',
    isDetail: true,
  },
  'sample-cut-off': {
    says: ['the observed part meets the bound'],
    when: 'A sample is a [lower limit](metrics.md#lower-limits) or partly [unobserved](metrics.md#unobserved-time), and may meet its bound.',
    severity: 'inconclusive',
  },
  'statistic-cut-off': {
    says: ['the observed part meets the bound', 'samples are unfinished'],
    when: '[Such samples](metrics.md#lower-limits) may meet a bound on a mean or a percentile.',
    severity: 'inconclusive',
    except: { part: 'note' },
  },
  'percentile-uncertain': {
    says: ['seeds are too few for'],
    when: 'The [interval of a percentile](metrics.md#confidence-in-a-percentile) has values on both sides of its bound, and no seed fails.',
    severity: 'note',
  },
  'confidence-not-reached': {
    says: ['seeds are too few for'],
    when: 'The interval of a percentile has values on both sides of a bound that sets `confidence`.',
    severity: 'inconclusive',
    except: NOTE_IN_PARTS,
  },
  'bound-in-doubt': {
    says: ['meets its bound only because', 'misses it in reruns'],
    when: 'A bound holds only because of a settle phase that splitbrain added, something unobserved, or events that its metric omits. Or reruns with later faults miss a bound that the seeds meet.',
    severity: 'inconclusive',
  },
  'bound-misleads': {
    says: ['meets its bound'],
    when: 'A bound holds, but its metric may not be the one that you mean: it pools several faults, counts aborts as responses, or counts operations instead of time.',
    severity: 'warning',
  },
  'bound-untested': {
    says: ['meets its bound'],
    when: 'A bound holds, but the run ended before it could have been broken, or no fault met the moment that the metric measures.',
    severity: 'inconclusive',
  },
  'figure-misleads': {
    says: ['is not the whole answer', 'depends on the fixed time', 'before the cluster had formed'],
    when: 'A metric without a bound leaves out or includes something that the message names. Or a bound relies on a settle phase that you set, or a run with `--seed` raises a doubt that needs more seeds.',
    severity: 'note',
  },
} as const;

const tools = {
  regression: {
    says: ['regressed'],
    when: '`compare` finds a new failure, or a metric that is significantly worse.',
    severity: 'fail',
  },
  'not-compared': {
    says: ['not compared', 'missing from the new report'],
    when: '`compare` lacks a scenario, a check, a metric or enough seeds, or the new result is inconclusive.',
    severity: 'inconclusive',
  },
  'undecided-change': {
    says: ['probably worse than the tolerance allows', 'needs more seeds'],
    when: 'An important figure is [probably worse](baselines.md#figures-in-doubt) than in the baseline, but the change is not significant.',
    severity: 'inconclusive',
  },
  'not-in-baseline': {
    says: ['is not in the baseline'],
    when: '`run` or `merge` covers every scenario of its baseline, and also a scenario that the baseline lacks.',
    severity: 'warning',
  },
  'failed-before': {
    says: ['also failed in the baseline'],
    when: '`compare` finds only failures that the baseline has too.',
    severity: 'note',
  },
  'slower-seed': {
    says: ['much worse than any seed'],
    when: '`compare` finds seeds that are much slower than any in the baseline, but too few for significance.',
    severity: 'warning',
  },
  'worse-seed': {
    says: ['much worse than any seed'],
    when: '`compare` finds a seed that is much worse in a count or a rate, or within the tolerance.',
    severity: 'note',
  },
  'no-longer-fails': {
    says: ['no longer fails'],
    when: '`compare` finds that a scenario failed only in the baseline.',
    severity: 'note',
  },
  'scenario-changed': {
    says: ['changed since the baseline'],
    when: '`compare` finds that a scenario or its flags differ from those of the baseline.',
    severity: 'note',
  },
  'comparison-skipped': {
    says: ['skipped, because', 'but each seed has the same metrics'],
    when: '`compare` leaves out metrics whose comparison the verdict does not need, such as those of a new scenario.',
    severity: 'note',
  },
  'faults-omitted': {
    says: [
      'the hunt generated no disk errors',
      'the nemesis was turned off',
      'no point was tried',
      'no generated fault fitted it',
    ],
    when: 'A hunt leaves out some faults, because of what the scenario sets or because it fails without them.',
    severity: 'note',
  },
  'expectation-omitted': {
    says: [
      'not applied to generated scenarios',
      'was removed together with its permanent faults',
      'which is forbidden by the scenario',
    ],
    when: 'A hunt does not apply a part of `expect` to its generated scenarios.',
    severity: 'note',
  },
  'intended-in-probe': {
    when: 'The probe of a hunt misses a leader or a suspicion, and the scenario does not require one.',
    severity: 'note',
  },
  'known-points': {
    says: ['To accept only some of them'],
    when: '`hunt --crash-points` lists the points whose faults lead to a known finding.',
    severity: 'note',
  },
  unreachable: { when: '`explore` visits every state, and none has the mark that it looks for.', severity: 'fail' },
  'search-incomplete': {
    when: '`explore` stops before its goal or bound, cannot check a property, or cannot confirm a violation.',
    severity: 'inconclusive',
  },
} as const;

export const table = { ...safety, ...liveness, ...evidence, ...scope, ...bounds, ...tools } satisfies Record<
  string,
  Row
>;

export type FactKind = keyof typeof table;

/** The notes that waive a failure, or may hide one. Every command shows them, even if it omits other notes. */
export const WAIVERS: readonly FactKind[] = [
  'may-stop',
  'same-in-control',
  'restarted',
  'excused-exit',
  'waived-deadline',
  'unjudged-deadlines',
  'not-checked',
  'not-covered',
  'idle-own-check',
  'ignored-setting',
];

/** Whether a diagnostic is a note on the text of a file, which says nothing about a run, and which variants repeat. */
export function isNoteOnFile({ kind }: { readonly kind?: string }): boolean {
  return kind === 'ignored-setting';
}

/** The facts about something that has stopped for good without failing its seed, the most severe first. */
export const STOPS: readonly FactKind[] = ['undeclared-stop', 'same-in-control', 'may-stop'];

export function severityOf(kind: FactKind, covered: Scope = 'whole'): Severity {
  return severityIn(table[kind], covered);
}

export function severityIn({ severity, except }: Row, covered: Scope): Severity {
  return except?.[covered] ?? severity;
}
