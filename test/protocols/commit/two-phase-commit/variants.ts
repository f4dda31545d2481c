import type { NodeClass } from '../../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { TwoPhaseCoordinator } from '../../../../src/protocols/commit/two-phase-commit/coordinator.ts';
import { twoPhaseCommit } from '../../../../src/protocols/commit/two-phase-commit/index.ts';
import { TwoPhaseParticipant } from '../../../../src/protocols/commit/two-phase-commit/participant.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

interface Variant {
  readonly coordinator?: NodeClass;
  readonly participant?: NodeClass;
  /** The protocol's options, in YAML. */
  readonly options?: string;
}

const SEEDS = 10;

/** Runs two-phase commit with other node classes under crashes, loss and duplication. Returns what any seed violates. */
export function violatedBy({
  coordinator = TwoPhaseCoordinator,
  participant = TwoPhaseParticipant,
  options = '',
}: Variant): readonly string[] {
  const text = `
scenario: variant
protocol: { use: ./test.js, decisionTimeout: 40ms, ${options} }
clients: { count: 2, workload: bank, rate: 20/s }
network: { latency: 2..30ms, loss: 2%, duplicate: 10% }
run: { for: 3s, settle: 3s }
nemesis:
  - { crash: participant, every: 400ms, for: 20ms..100ms }
  - { crash: coordinator, every: 1s, for: 20ms..100ms }
`;
  const scenario = scenariosOf(text, { ...twoPhaseCommit, node: { coordinator, participant } })[0]!;
  const violations = Array.from({ length: SEEDS }, (_, index) => runSeed(scenario, index + 1).result.violations);
  return [...new Set(violations.flat().map(({ property }) => property))];
}
