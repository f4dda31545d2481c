import type { Scenario } from '../../../scenario/scenario.js';
import { type Document, writeDocument } from '../../../scenario/text/document.js';

/** One server in the player's editor of logs. */
export interface EditedServer {
  /** The terms of its entries. */
  readonly log: readonly number[];
  /** Null if the user leaves the term open. */
  readonly term: number | null;
  /** A server's name or `none`, or null if the user leaves the vote open. */
  readonly votedFor: string | null;
  readonly isDown: boolean;
}

/** Returns true if the protocol's `given` describes a server by a term and the terms of its entries. */
export function hasEditableLogs({ protocol }: Scenario): boolean {
  const fields = protocol.examples?.given?.fields(null);
  return fields?.log === 'terms' && fields.term === 'number';
}

/**
 * Writes a scenario that starts from the edited logs.
 *
 * @param original the scenario whose logs were edited, from which only the protocol and its planted bug are kept
 */
export function scenarioWithLogs({ protocol, bug }: Document, servers: readonly EditedServer[]): string {
  const given = servers.map(({ log, term, votedFor, isDown }, index) => {
    const fields = [
      ...(term === null ? [] : [`term: ${term}`]),
      ...(votedFor === null ? [] : [`votedFor: ${votedFor}`]),
      `log: [${log.join(', ')}]`,
      ...(isDown ? ['down: true'] : []),
    ];
    return `  n${index + 1}: { ${fields.join(', ')} }\n`;
  });
  const head = { scenario: 'edited-logs', protocol, ...(bug != null && { bug }), nodes: servers.length };
  return `${writeDocument(head, ['Saved in the player.'])}given:\n${given.join('')}`;
}
