import type { ComponentChildren } from 'preact';
import type { FailurePage } from '../../src/report/page/failure-page.ts';
import { Preformatted } from '../preformatted.tsx';
import { SpaceTime } from './space-time.tsx';

/**
 * Shows how a seed failed. If only the sweep missed an expectation, the seed is an example and is not marked as failed.
 * The children are the buttons that open the player.
 */
export function Failure({
  failure,
  children,
}: {
  readonly failure: FailurePage;
  readonly children: ComponentChildren;
}) {
  const { violation, diagram, commands } = failure;
  if (violation === null && diagram === null && commands === '') return children;
  return (
    <section class={violation === null ? 'panel' : 'panel violation'}>
      {violation === null ? (
        <h2>An example from the sweep</h2>
      ) : (
        <>
          <h2>
            How seed {violation.seed} failed: <span class="fail">{violation.property}</span>
          </h2>
          <p class="statement">{violation.message}</p>
        </>
      )}
      <Explanation {...failure} />
      {children}
      {commands !== '' && <Preformatted class="commands">{commands}</Preformatted>}
    </section>
  );
}

/** The causes of a failure, and the events that lead to it. */
export function Explanation({ assumption, causes, diagram, further }: FailurePage) {
  return (
    <>
      {assumption !== '' && <p class="assumption">{assumption}</p>}
      {causes.map((cause) => (
        <p key={cause}>{cause}</p>
      ))}
      {diagram !== null && <SpaceTime {...diagram} />}
      {further !== '' && <Preformatted>{further}</Preformatted>}
    </>
  );
}
