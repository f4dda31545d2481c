import * as state from '../player/state.ts';
import { Action, Faults, Messages } from './actions.tsx';
import { act, isPuzzle } from './branch.ts';
import { useChoices } from './preview.ts';
import { clickOpensMenu } from './stage.tsx';
import type { Steered } from './steered.ts';

/** Lists the messages in flight with their contents, the commands that act on the whole cluster, and the user's steps. */
export function SteeringPanel() {
  const steered = useChoices();
  const isAutomatic = state.branch.value?.steered.position.syncsAutomatically ?? true;
  return (
    <section class="steering" aria-label="Steering">
      <div class="row tools">
        <Action command="next" title={steered?.position.next ?? 'Process the event that is due first'}>
          Next event
        </Action>
        <Action command="flush" title="Deliver messages, including new ones, until none is in flight (a)">
          Deliver all
        </Action>
        <Action command="drop">Drop all</Action>
        <Action command="wait 100ms" title="Run all events that are due within 100 ms, in their usual order">
          Run 100 ms
        </Action>
        {steered !== null && <Faults steered={steered} />}
      </div>
      {steered === null ? <p class="empty">Pause to act on single messages.</p> : <InFlight steered={steered} />}
      <Steps />
      <label title="If this is on, a write is durable only after you complete the sync in the node's menu">
        <input
          type="checkbox"
          checked={!isAutomatic}
          onChange={() => act(isAutomatic ? 'disks manual' : 'disks auto')}
        />
        Manual disk syncs
      </label>
      {!isPuzzle() && (
        <label>
          <input
            type="checkbox"
            checked={clickOpensMenu.value}
            onChange={() => {
              clickOpensMenu.value = !clickOpensMenu.value;
            }}
          />
          A click opens the menu
        </label>
      )}
      {steered?.position.caveats.map((caveat) => (
        <p key={caveat} class="empty">
          {caveat}
        </p>
      ))}
    </section>
  );
}

function InFlight({ steered }: { readonly steered: Steered }) {
  const { inFlight, messages } = steered.position;
  return (
    <div class="in-flight">
      <h2>
        In flight <small>{inFlight > messages.length ? `the first ${messages.length} of ${inFlight}` : inFlight}</small>
      </h2>
      <Messages steered={steered} />
    </div>
  );
}

/** Lists the commands of the branch. Selecting one shows the state after it. */
function Steps() {
  const { played = [], ends = [] } = state.branch.value?.steered ?? {};
  if (played.length === 0) return null;
  const goTo = (index: number) => {
    state.playing.value = false;
    state.moment.value = { timeUs: ends[index]!.atUs, row: ends[index]!.rows };
  };
  return (
    <div class="steps">
      <h2>
        Your steps <small>{played.length}</small>
      </h2>
      <ol>
        {played.map((command, index) => (
          <li key={index}>
            <button type="button" onClick={() => goTo(index)}>
              {command}
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}
