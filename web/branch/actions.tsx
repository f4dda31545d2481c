import type { ComponentChildren } from 'preact';
import type { PendingMessage } from '../../src/tools/explore/interactive/position.ts';
import { messageText } from '../animation.ts';
import { act } from './branch.ts';
import type { Steered } from './steered.ts';

interface ActionProps {
  readonly command: string;
  readonly title?: string;
  /** The accessible name, if the visible text does not identify the action. */
  readonly label?: string;
  readonly disabled?: boolean;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** A button that plays one command. */
export function Action({ command, label, children, ...props }: ActionProps) {
  return (
    <button type="button" aria-label={label} data-command={command} onClick={() => act(command)} {...props}>
      {children}
    </button>
  );
}

/** Lists messages in flight, each with its actions. */
export function Messages({
  steered,
  shows = () => true,
}: {
  readonly steered: Steered;
  readonly shows?: (message: PendingMessage) => boolean;
}) {
  const { messages, nodes, faults } = steered.position;
  return (
    <ul class="messages">
      {messages.map((message, index) => {
        const { id, from, to, type, canDeliver, canDuplicate } = message;
        if (!shows(message)) return null;
        const label = steered.labels[index]!;
        const isDown = nodes.some(({ name, isDown }) => name === to && isDown);
        const isCut = faults.some(({ cut }) => cut.some(([a, b]) => a === from && b === to));
        const name = `${type} from ${from} to ${to}`;
        return (
          <li key={id}>
            <p>
              <b class={label.answer}>{messageText(label, type)}</b> {from} → {to}{' '}
              {(isDown || isCut) && <em>{isDown ? `${to} is down` : 'the link is cut'}</em>}
            </p>
            <small>{label.fields}</small>
            <div>
              <Action
                command={`deliver ${id}`}
                class="primary"
                label={`Deliver ${name}`}
                disabled={!canDeliver}
                title={canDeliver ? '' : 'This link keeps messages in order'}
              >
                Deliver
              </Action>
              <Action command={`drop ${id}`} label={`Drop ${name}`}>
                Drop
              </Action>
              <Action
                command={`duplicate ${id}`}
                label={`Duplicate ${name}`}
                disabled={!canDuplicate}
                title="Deliver the message and keep a copy in flight"
              >
                Duplicate
              </Action>
            </div>
          </li>
        );
      })}
    </ul>
  );
}

/** Lists active faults, each with a button that ends it. */
export function Faults({ steered, node }: { readonly steered: Steered; readonly node?: string }) {
  return (
    <>
      {steered.position.faults.map(({ id, nodes, cut }, index) => {
        const isShown = node === undefined || nodes.includes(node) || cut.some((pair) => pair.includes(node));
        return (
          isShown && (
            <Action key={id} command={`end ${id}`}>
              {cut.length > 0 ? 'Heal' : 'End'} {steered.faults[index]}
            </Action>
          )
        );
      })}
    </>
  );
}
