// Supplies the fields that early releases did not write. `merge` of 2.0.0 copied those gaps into reports of format
// version 2, so the version does not tell whether a report has them.
import { isStored, type Stored, withEach } from './stored.ts';

export function withoutGaps(report: Stored): Stored {
  const { shard, hunt } = report;
  return {
    // The report of a hunt has its result at the top level.
    ...withEach(completeHunt(report), 'scenarios', completeScenario),
    ...(isStored(shard) && { shard: withPaths(shard) }),
    ...(isStored(hunt) && { hunt: completeHunt(hunt) }),
  };
}

function completeHunt(hunt: Stored): Stored {
  return withEach(withDiagnosticKinds(hunt), 'configurations', withDiagnosticKinds);
}

function completeScenario(scenario: Stored): Stored {
  const withRuns = withEach(scenario, 'runs', withCountsByType);
  return withEach(withDiagnosticKinds(withRuns), 'unchecked', withRemedyInReason);
}

/** Up to 0.8.0, a diagnostic had no kind. */
function withDiagnosticKinds(result: Stored): Stored {
  return withEach(result, 'diagnostics', (diagnostic) => ({ kind: 'unknown', ...diagnostic }));
}

/** Up to 1.0.0, a shard did not record its command's arguments. Its files select the same scenarios. */
function withPaths(shard: Stored): Stored {
  const { sources } = shard;
  return Array.isArray(sources) ? { paths: sources.map((source) => source?.file), ...shard } : shard;
}

/** Up to 0.3.0, a run did not count its operations by type. */
function withCountsByType(run: Stored): Stored {
  if (run.invoked !== undefined || !isStored(run.operations)) return run;
  const { ok, fail, info } = run.operations as Readonly<Record<'ok' | 'fail' | 'info', number>>;
  return { ...run, invoked: { operation: ok + fail + info }, succeeded: { operation: ok } };
}

/** Some releases of 1.x suggested how to restore a check. */
function withRemedyInReason({ remedy, ...entry }: Stored): Stored {
  return typeof remedy === 'string' ? { ...entry, reason: `${entry.reason}. ${remedy}` } : entry;
}
