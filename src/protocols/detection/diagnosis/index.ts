import { eventualStrongAccuracy } from '../../../core/checkers/liveness/eventual-strong-accuracy.ts';
import { strongCompleteness } from '../../../core/checkers/liveness/strong-completeness.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { trustedAgain } from '../shared/suspicions.ts';
import { diagnosisBugs } from './bugs.ts';
import { diagnosisLies } from './lies.ts';
import type { DiagnosisMessage } from './messages.ts';
import { rounds } from './metrics.ts';
import { type DiagnosisOptions, diagnosisOptions, diagnosisTiming, roundLength } from './options.ts';
import { diagnosisPicture } from './picture.ts';
import { complete, correct } from './properties.ts';
import { minorityOf } from './syndrome.ts';
import { Unit } from './unit.ts';

function warningsFor(options: Readonly<Record<string, unknown>>, { nodes, latency, isLossy }: Surroundings) {
  const { wait, testers } = options as DiagnosisOptions;
  const warnings: string[] = [];
  if (nodes !== null && testers !== null && testers > minorityOf(nodes)) {
    warnings.push(
      `at most ${minorityOf(nodes)} of ${nodes} nodes may be faulty, so a higher value of 'testers' does not help`,
    );
  }
  if (wait < 2 * latency.maxUs)
    warnings.push("'wait' is below the maximum round-trip time, so healthy nodes may fail their tests");
  if (isLossy) warnings.push('the network loses messages, so healthy nodes may be diagnosed as faulty');
  return warnings;
}

export const diagnosis = defineBuiltInProtocol<DiagnosisMessage, 'Round' | 'Findings' | 'Verdict' | 'Answer'>({
  name: 'diagnosis',
  about: 'Nodes test each other, and all healthy nodes identify the same faulty nodes even if those nodes lie.',
  source:
    'Preparata, Metze & Chien, "On the Connection Assignment Problem of Diagnosable Systems", 1967; Malek 1980; Bianchini & Buskens 1992',
  node: Unit,
  nodes: 5,
  options: diagnosisOptions,
  timing: diagnosisTiming,
  warnings: warningsFor,
  receives: { Test: true, Answer: true, Findings: true },
  timers: { Round: true, Findings: true, Verdict: true, Answer: true },
  period: (options) => roundLength(options as DiagnosisOptions),
  followsClock: true,
  isDetector: true,
  isHeartbeat: () => true,
  idleMessages: ({ round }, nodes) => (2 * nodes * (nodes - 1) * 1_000_000) / (round as number),
  marks: {
    ...trustedAgain,
    unexplained:
      'a node received test results that could only be explained by more faulty nodes than the protocol tolerates',
  },
  nodeFields: ['named', 'passed', 'failed'],
  properties: [correct, complete],
  liveness: [strongCompleteness, eventualStrongAccuracy],
  metrics: [rounds],
  lies: diagnosisLies,
  tolerates: (nodes, options) => {
    const { model, testers } = options as DiagnosisOptions;
    return model === 'pmc' && testers !== null ? Math.min(testers, minorityOf(nodes)) : minorityOf(nodes);
  },
  survives: ['crash', 'restart', 'pause', 'byzantine'],
  picture: diagnosisPicture,
  bugs: diagnosisBugs,
});
