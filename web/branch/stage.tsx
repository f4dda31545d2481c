import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { valueAt } from '../animation.ts';
import { Cluster } from '../cluster/cluster.tsx';
import type { Hands, Subject } from '../cluster/target.ts';
import * as state from '../player/state.ts';
import { isTouchScreen } from '../player/viewport.ts';
import { act, canAct, isPuzzle, refusal } from './branch.ts';
import { Menu, menu, openMenu } from './menu.tsx';

/** True if a plain click opens the menu, for screens on which there is no other kind of click. */
export const clickOpensMenu = signal(false);

/** Returns the command that a click plays, or null if the click opens the menu. */
function commandFor(subject: Subject): string | null {
  if (clickOpensMenu.value || isPuzzle()) return null;
  if ('message' in subject) return `drop ${subject.message}`;
  const { isServer, up } = state.animation.value!.actors.find(({ name }) => name === subject.node)!;
  if (!isServer) return null;
  return `${valueAt(up, state.moment.value.row) === 'down' ? 'restart' : 'crash'} ${subject.node}`;
}

function nameOf(subject: Subject): string {
  if ('node' in subject) return subject.node;
  const [from, to, type] = subject.message.split(' ');
  return `${type} from ${from} to ${to}`;
}

const steering: Hands = {
  describe(subject) {
    const [verb] = commandFor(subject)?.split(' ') ?? ['act on'];
    return `${verb![0]!.toUpperCase()}${verb!.slice(1)} ${nameOf(subject)}`;
  },
  select(subject, element) {
    const command = commandFor(subject);
    if (command === null) openMenu(subject, element);
    else act(command);
  },
  offer: openMenu,
};

function inspect(subject: Subject): void {
  const { actors } = state.animation.value!;
  const index = actors.findIndex(({ name, isServer }) => isServer && name === nameOf(subject));
  state.showsPanels.value = true;
  state.tab.value = index < 0 ? 'Timeline' : 'State';
  if (index >= 0) state.node.value = index;
}

const inspecting: Hands = { describe: (subject) => `Inspect ${nameOf(subject)}`, select: inspect, offer: inspect };

/** Returns why the user cannot act on this run, or null if they can. */
function whyFixed(): string | null {
  if (state.order.value?.recording !== undefined) return 'This run is a recording, so you cannot change it.';
  const isImpossible = state.animation.value?.violations.some(({ property }) => property === 'given');
  return isImpossible ? 'No run can begin from this state.' : null;
}

function invitation(): string {
  if (clickOpensMenu.value || isPuzzle()) return 'Select a node or a message to act on it.';
  if (isTouchScreen()) return 'Tap to crash a server or drop a message.';
  return 'Click to crash a server or drop a message. Right-click for more.';
}

/** The cluster, on which the user can act. */
export function Stage() {
  const obstacle = whyFixed();
  const isFixed = obstacle !== null;
  useLayoutEffect(() => {
    canAct.value = !isFixed;
    return () => {
      canAct.value = false;
      menu.value = null;
    };
  }, [isFixed]);
  return (
    <section class="stage" aria-label="Stage">
      <Cluster hands={isFixed ? inspecting : steering} />
      {menu.value !== null && <Menu />}
      <p class={refusal.value === null ? 'hint' : 'hint fail'} role="status">
        {refusal.value ?? obstacle ?? invitation()}
      </p>
      {state.animation.value?.picture?.errors.map((error) => (
        <p key={error} class="picture-error" role="status">
          {error}
        </p>
      ))}
    </section>
  );
}
