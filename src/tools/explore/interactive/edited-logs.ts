import type { Scenario } from '../../../core/scenario/scenario.ts';
import { type Document, writeDocument } from '../../../core/scenario/text/document.ts';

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
 * @param original the scenario whose logs were edited, from which only the protocol, its options and its planted bug are kept
 */
export function scenarioWithLogs(original: Document, servers: readonly EditedServer[]): string {
  const { protocol, bug } = original;
  const given = servers.map(({ log, term, votedFor, isDown }, index) => {
    const fields = [
      ...(term === null ? [] : [`term: ${term}`]),
      ...(votedFor === null ? [] : [`votedFor: ${votedFor}`]),
      `log: [${log.join(', ')}]`,
      ...(isDown ? ['down: true'] : []),
    ];
    return `  n${index + 1}: { ${fields.join(', ')} }\n`;
  });
  const options = servers
    .map((_, index) => `n${index + 1}`)
    .map((name) => [name, ownOptionsOf(name, original)] as const)
    .filter(([, own]) => Object.keys(own).length > 0);
  const head = {
    scenario: 'edited-logs',
    protocol,
    ...(bug != null && { bug }),
    nodes: servers.length,
    ...(options.length > 0 && { options: Object.fromEntries(options) }),
  };
  return `${writeDocument(head, ['Saved in the player.'])}given:\n${given.join('')}`;
}

/** The new scenario has no regions, so a server takes over the options of its region. */
function ownOptionsOf(name: string, { options, regions }: Document): object {
  const byKey: Readonly<Record<string, object>> = Object(options);
  const ownRegions = Object.entries(Object(regions)).filter(([, members]) => [members].flat().includes(name));
  return Object.assign({}, ...ownRegions.map(([region]) => byKey[region]), byKey[name]);
}
