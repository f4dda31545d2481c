import { changedAt, latestFields, valueAt } from '../animation.ts';
import { inWords, span } from '../words.ts';
import * as state from './state.ts';

const { animation, moment, node } = state;

/** The number of stored values to show, starting with the one that was written last. */
const STORED_FIELDS = 50;

export function Inspector() {
  const shown = animation.value!;
  const { row, timeUs } = moment.value;
  const index = node.value ?? 0;
  const actor = shown.actors[index]!;
  const step = state.stepOf(row);
  const since = step <= 0 ? 0 : shown.steps[step - 1]!;
  const isDown = valueAt(actor.up, row) === 'down';
  const fields = [
    ...Object.entries(actor.status).filter(([, track]) => valueAt(track, row) !== undefined),
    ...latestFields(actor.stored, row)
      .slice(0, STORED_FIELDS)
      .map(([name, track]) => [`disk: ${name}`, track] as const),
  ];
  const timers = Object.entries(actor.timers).flatMap(([name, track]) => {
    const deadline = valueAt(track, row);
    return deadline == null || deadline < timeUs ? [] : [{ name, left: deadline - timeUs }];
  });
  const atRisk = valueAt(actor.atRisk, row) ?? [];
  return (
    <section class="inspector" aria-label="Node">
      <nav aria-label="Nodes">
        {shown.actors.map(
          ({ name, isServer }, each) =>
            isServer &&
            (shown.actors.length < 24 || each === index) && (
              <button
                type="button"
                key={name}
                class={each === index ? 'on' : ''}
                aria-pressed={each === index}
                onClick={() => {
                  node.value = each;
                }}
              >
                {name}
              </button>
            ),
        )}
      </nav>
      {isDown ? (
        <p class="bad">{actor.name} is down. It will restart with only the state on its disk.</p>
      ) : (
        <dl>
          {fields.map(([name, track]) => (
            <div key={name} class={changedAt(track, row) > since ? 'changed' : ''}>
              <dt>{name}</dt>
              <dd>{inWords(valueAt(track, row))}</dd>
            </div>
          ))}
          {timers.map(({ name, left }) => (
            <div key={name}>
              <dt>◷ {name}</dt>
              <dd>in {span(left)}</dd>
            </div>
          ))}
          <div class={changedAt(actor.atRisk, row) > since ? 'changed' : ''}>
            <dt>lost in a crash</dt>
            <dd>
              {atRisk.length === 0 ? 'nothing (all writes are synced)' : atRisk.map((lost) => <p key={lost}>{lost}</p>)}
            </dd>
          </div>
        </dl>
      )}
      {state.details.value.length > 0 && (
        <ul class="details">
          {state.details.value.slice(0, 12).map((line, each) => (
            <li key={each}>
              <b>{line.node}</b> {line.text} <small>{line.note}</small>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
