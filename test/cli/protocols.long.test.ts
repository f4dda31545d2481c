import { expect, it } from 'vitest';
import { protocolsNamedIn } from '../../src/operations/load/protocols.ts';
import { protocols } from '../../src/protocols/registry.ts';

it.each(protocols.map((protocol) => [protocol.name, protocol] as const))(
  'loads %s by its name',
  async (name, protocol) => {
    expect(await protocolsNamedIn([`protocol: ${name}`])).toContain(protocol);
  },
);

it('loads no protocol that is not named', async () => {
  expect(await protocolsNamedIn(['scenario: mine', 'protocol: ./mine.js'])).toEqual([]);
});
