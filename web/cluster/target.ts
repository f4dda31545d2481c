import type { SVGAttributes } from 'preact';

/** A node, or a message in flight with the words that identify it in a command. */
export type Subject = { readonly node: string } | { readonly message: string };

/** What the page does when the user selects a part of the cluster. */
export interface Hands {
  /** Names the action of a click, such as `Crash n1`. */
  describe(subject: Subject): string;
  select(subject: Subject, element: Element): void;
  /** Opens the subject's other actions. */
  offer(subject: Subject, element: Element): void;
}

/**
 * Returns the attributes that make a part of the picture a button.
 *
 * @param visible the text in that part, by which users of voice control name it
 */
export function targetOf(hands: Hands | undefined, subject: Subject, visible: string): SVGAttributes<SVGGElement> {
  if (hands === undefined) return {};
  const use = ({ shiftKey, currentTarget }: { readonly shiftKey: boolean; readonly currentTarget: Element }) =>
    hands[shiftKey ? 'offer' : 'select'](subject, currentTarget);
  const action = hands.describe(subject);
  const saysVisible = visible === '' || `${action} `.includes(` ${visible} `);
  return {
    role: 'button',
    tabindex: 0,
    'aria-label': saysVisible ? action : `${action}: ${visible}`,
    // The second click of a double click would restart the server that the first has crashed.
    onClick(event) {
      if (event.detail <= 1) use(event);
    },
    onContextMenu(event) {
      event.preventDefault();
      hands.offer(subject, event.currentTarget);
    },
    onKeyDown(event) {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      event.stopPropagation();
      use(event);
    },
    // If a click left the focus on a server, the space bar would restart that server instead of playing the run.
    onMouseDown(event) {
      event.preventDefault();
      (document.activeElement as HTMLElement | null)?.blur();
    },
  };
}
