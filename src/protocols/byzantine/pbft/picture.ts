import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { COMMAND_LEGEND, entryOfCommand } from '../../../core/protocol/picture-labels.ts';
import type { Order } from './messages.ts';

type State = { readonly view: number; readonly isEntered: boolean; readonly executed: number };

/** Adds 1 to the view number, because views are numbered from 0 and the player draws colour 0 in grey. */
const colourOfView = (view: number) => view + 1;

export const pbftPicture: PictureDefinition<State> = {
  epochName: 'view',
  timers: ['Patience'],
  node({ role, status }) {
    const { view, isEntered } = status!;
    return { text: isEntered ? `${role} · view ${view}` : `changing to view ${view}`, colour: colourOfView(view) };
  },
  message(message) {
    const signed = (message.statement ?? message.change ?? message.opening) as { readonly content: object } | undefined;
    const { view } = (signed?.content ?? message) as { readonly view?: unknown };
    return Number.isInteger(view) ? { colour: colourOfView(view as number) } : {};
  },
  log: {
    legend: COMMAND_LEGEND,
    entry: ({ order }: { readonly order: Order | null }) => entryOfCommand(order?.request ?? null),
    // A replica logs a request when it executes it, which happens only after the request is committed.
    committed: ({ executed }) => executed,
  },
};
