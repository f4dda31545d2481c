import { stopsNodes } from '../../../faults/traits.ts';
import type { Finding, Rule } from '../rule.ts';
import type { Firings } from './firings.ts';
import { firedNemesis, memberNames } from './nemesis.ts';

interface Found extends Finding<'not-covered'> {
  readonly neverStopped: readonly string[];
  readonly sparesLinks: boolean;
}

/** Reports what a named nemesis did not do to the servers outside the counted role. */
export const sparedServers: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word({ neverStopped, sparesLinks }, { scenario: { nemesis, protocol } }) {
    const omitted = [
      ...(neverStopped.length > 0 ? [`did not stop ${neverStopped.join(', ')}`] : []),
      ...(sparesLinks ? [`degrades only the links within the role ${protocol.countedRole}`] : []),
    ];
    return {
      message: `the nemesis '${nemesis!.mix}' ${omitted.join(', and ')}`,
      remedy: "To test the other nodes further, name them in 'faults'",
    };
  },
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, evidence } = firings;
  const nemesis = firedNemesis(firings);
  // Scheduled faults may already cover these servers.
  if (nemesis?.mix === undefined || scenario.faults.length > 0) return [];
  const members = memberNames(scenario);
  const others = scenario.nodes.filter(
    ({ name, role }) => !members.includes(name) && !scenario.run.tests?.includes(role!),
  );
  if (others.length === 0) return [];
  const stopping = nemesis.entries.filter(stopsNodes);
  const stoppedRoles = stopping
    .filter(({ path }) => evidence.fired.has(path))
    .flatMap(({ subject }) => (subject.kind === 'target' && subject.target.kind === 'role' ? subject.target.role : []));
  const running = stopping.length === 0 ? [] : others.filter(({ role }) => !stoppedRoles.includes(role!));
  const sparesLinks = nemesis.entries.some(({ subject }) => subject.kind === 'link');
  if (running.length === 0 && !sparesLinks) return [];
  return [{ kind: 'not-covered', code: 'never-fired', neverStopped: running.map(({ name }) => name), sparesLinks }];
}
