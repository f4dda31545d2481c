// The address has the logs that the user is typing, so that reloading the page keeps them.
import { link } from '../player/link.ts';
import { draft } from './draft.ts';
import { type DraftServer, MOST_ENTRIES, MOST_SERVERS } from './draft-server.ts';

const PARAMETER = 'draft';
/** One server, such as `1.1.2_3_n2_down`: the terms of its entries, its current term, its vote, and whether it is down. */
const SERVER = /^([\d.]*)_(\d*)(?:_(n\d|none))?(_down)?$/;

/** Returns the end of a fragment that describes the open editor, or an empty string while the editor is closed. */
export function draftSuffix(): string {
  return (draft.value ?? []).map((server) => `&${PARAMETER}=${textOf(server)}`).join('');
}

function textOf({ cells, term, votedFor, isDown }: DraftServer): string {
  return [cells.join('.'), term, votedFor ?? [], isDown ? 'down' : []].flat().join('_');
}

/** Returns the logs in the address, or null if it has none or they are damaged. */
export function linkedDraft(): readonly DraftServer[] | null {
  const servers: DraftServer[] = [];
  for (const text of link().getAll(PARAMETER).slice(0, MOST_SERVERS)) {
    const match = SERVER.exec(text);
    if (match === null) return null;
    const [, cells = '', term = '', votedFor, down] = match;
    servers.push({ cells: cells.split('.').slice(0, MOST_ENTRIES), term, votedFor, isDown: down !== undefined });
  }
  return servers.length === 0 ? null : servers;
}
