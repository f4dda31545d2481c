// Async and external programs report through a `node` library, whose `becomes` and `applied` promise less than `report`.
import { electionSafety } from '../../../core/checkers/election-safety.ts';
import type { Window } from '../../../core/checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../../../core/checkers/liveness/property.ts';
import { builtIn } from '../../../core/checkers/property.ts';
import { isReported, KIND_NAMES } from './kinds.ts';
import { electionSafetyOf, reportedLiveness, reportedSafety } from './properties.ts';

/** A program that calls only `node.applied` does not report its snapshots, so its replicas would seem stuck. */
function afterFirstReport(property: LivenessProperty): LivenessProperty {
  return {
    ...property,
    create(context) {
      const monitor = property.create(context);
      const end = monitor.end.bind(monitor);
      let hasReported = false;
      monitor.onObservation = (_node, observation) => {
        hasReported ||= isReported(observation);
      };
      monitor.end = (window: Window) => (hasReported ? end(window) : { kind: 'idle' });
      return monitor;
    },
  };
}

/** In `node.becomes`, the epoch is 0 by default. */
const elections = electionSafetyOf(({ lacksEpoch, epoch }) => !lacksEpoch || epoch === 0);
const optional = reportedSafety.filter(({ name }) => name !== electionSafety.name);
const liveness = builtIn(reportedLiveness.map(afterFirstReport));

/** The fields of a protocol definition that check whatever its programs report. */
export const checksOfReports = {
  observes: KIND_NAMES,
  properties: builtIn([elections, ...optional]),
  checkedIfReported: optional.map(({ name }) => name),
  monitors: Object.fromEntries(liveness.map((property) => [property.name, property])),
};
