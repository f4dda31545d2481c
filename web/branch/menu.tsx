import { signal, useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { progressAt } from '../../src/report/player/tracks.ts';
import type { Position } from '../../src/tools/explore/interactive/position.ts';
import type { Subject } from '../cluster/target.ts';
import * as state from '../player/state.ts';
import { inWords, span } from '../words.ts';
import { Action, Faults, Messages } from './actions.tsx';
import { useChoices } from './preview.ts';
import type { Steered } from './steered.ts';

/** The node or message whose menu is open, and its place in the picture. */
export const menu = signal<{ readonly subject: Subject; readonly opener: Element } | null>(null);

export function openMenu(subject: Subject, opener: Element): void {
  const { actors } = state.animation.value!;
  const server = actors.findIndex(({ name, isServer }) => isServer && 'node' in subject && name === subject.node);
  // The details of a large cluster have no button for each server.
  if (server >= 0) state.node.value = server;
  state.playing.value = false;
  menu.value = menu.value?.opener === opener ? null : { subject, opener };
}

export function closeMenu(): void {
  // Only a user of the keyboard needs the focus back.
  if (document.querySelector('.menu :focus-visible') !== null) (menu.value?.opener as SVGElement | undefined)?.focus();
  menu.value = null;
}

/** The distance of a menu from its opener and from the edges of the window. */
const MARGIN = 8;

/** Keeps a menu within the cluster's column if possible, so that it does not cover the logs. */
function placeBeside(box: HTMLElement, opener: Element): void {
  const { width, height } = box.getBoundingClientRect();
  const { left, right, top } = opener.getBoundingClientRect();
  const fitsRight = right + MARGIN + width <= box.parentElement!.getBoundingClientRect().right;
  const x = fitsRight ? right + MARGIN : left - MARGIN - width;
  const y = Math.min(top, innerHeight - height) - MARGIN;
  box.style.left = `${Math.max(MARGIN, x)}px`;
  box.style.top = `${Math.max(MARGIN, y)}px`;
}

/** The actions of a node or a message, next to its place in the picture. It closes when the moment changes. */
export function Menu() {
  const element = useRef<HTMLDivElement>(null);
  const openedAt = useRef(state.moment.value);
  const steered = useChoices();
  const { subject, opener } = menu.value!;
  useLayoutEffect(() => {
    if (openedAt.current !== state.moment.value) closeMenu();
  });
  useLayoutEffect(() => {
    const box = element.current;
    if (box === null || menu.value === null) return;
    placeBeside(box, opener);
    box.querySelector<HTMLElement>('button:enabled')?.focus({ preventScroll: true });
    const closeOutside = ({ target }: Event) => {
      if (!box.contains(target as Node) && !opener.contains(target as Node)) menu.value = null;
    };
    addEventListener('pointerdown', closeOutside);
    addEventListener('focusin', closeOutside);
    return () => {
      removeEventListener('pointerdown', closeOutside);
      removeEventListener('focusin', closeOutside);
    };
  }, [opener, steered]);
  if (steered === null) return null;
  if ('node' in subject) {
    return (
      <div class="menu" role="dialog" aria-label={subject.node} ref={element}>
        <NodeMenu key={subject.node} steered={steered} name={subject.node} />
      </div>
    );
  }
  const [sender, receiver] = subject.message.split(' ');
  return (
    <div class="menu" role="dialog" aria-label={`${sender} → ${receiver}`} ref={element}>
      <Messages steered={steered} shows={({ from, to }) => from === sender && to === receiver} />
      <Action command={`flush ${sender} ${receiver}`}>
        Deliver all between {sender} and {receiver}
      </Action>
    </div>
  );
}

function NodeMenu({ steered, name }: { readonly steered: Steered; readonly name: string }) {
  const { nodes, events, faults, requests, nowUs } = steered.position;
  const { isServer, isDown, status } = nodes.find((node) => node.name === name)!;
  const isCut = (a: string, b: string) => faults.some(({ cut }) => cut.some(([from, to]) => from === a && to === b));
  const peers = nodes.filter(
    (peer) => peer.isServer && peer.name !== name && !(isCut(name, peer.name) && isCut(peer.name, name)),
  );
  const own = events.filter(({ node }) => node === name);
  const progress = progressAt(steered.animation.actors.find((actor) => actor.name === name)!, state.moment.value.row);
  return (
    <>
      <h2>
        {name} {isDown && <em>is down</em>}
      </h2>
      {requests.clients.some((client) => client.name === name) && <Request requests={requests} client={name} />}
      {own.length > 0 && (
        <div class="row">
          {own.map(({ command, timer, text, dueUs }) => (
            <Action key={command} command={command}>
              {timer === null ? text : `Fire ${timer}`}{' '}
              <small>{dueUs > nowUs ? `in ${span(dueUs - nowUs)}` : 'due'}</small>
            </Action>
          ))}
        </div>
      )}
      {isServer && (
        <div class="row">
          {!isDown && <Action command={`crash ${name}`}>Crash</Action>}
          <Action command={`restart ${name}`}>{isDown ? 'Restart' : 'Crash and restart'}</Action>
        </div>
      )}
      <div class="row">
        {peers.length > 0 && <span>Cut link to</span>}
        {peers.map((peer) => (
          <Action key={peer.name} command={`cut ${name} ${peer.name}`} label={`Cut link to ${peer.name}`}>
            {peer.name}
          </Action>
        ))}
        {peers.length > 1 && (
          <Action command={`cut ${name}`} label="Cut link to all servers">
            all servers
          </Action>
        )}
        <Faults steered={steered} node={name} />
      </div>
      {status !== null && (
        <dl>
          {Object.entries(status).map(([field, value]) => (
            <div key={field}>
              <dt>{field}</dt>
              <dd>{inWords(value)}</dd>
            </div>
          ))}
          {progress.length > 0 &&
            (['nextIndex', 'matchIndex'] as const).map((field) => (
              <div key={field}>
                <dt>{field}</dt>
                <dd>{progress.map((each) => `${each.follower}:\u00a0${each[field]}`).join(', ')}</dd>
              </div>
            ))}
        </dl>
      )}
    </>
  );
}

function Request({ requests, client }: { readonly requests: Position['requests']; readonly client: string }) {
  const { clients, operations, keys } = requests;
  const key = useSignal(keys[0] ?? '');
  const { servers } = clients.find(({ name }) => name === client)!;
  return (
    <>
      {operations.map((operation) => (
        <div key={operation} class="row">
          <span>Send {operation} to</span>
          {servers.map((server) => (
            <Action
              key={server}
              command={`request ${client} ${server} ${operation}${keys.length > 1 ? ` ${key.value}` : ''}`}
              label={`Send ${operation} to ${server}`}
            >
              {server}
            </Action>
          ))}
        </div>
      ))}
      {keys.length > 1 && (
        <label class="row">
          Key
          <select
            value={key.value}
            onChange={({ currentTarget }) => {
              key.value = currentTarget.value;
            }}
          >
            {keys.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </label>
      )}
    </>
  );
}
