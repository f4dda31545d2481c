import type { Plugin } from '../../core/runner/plugin.ts';
import { namesProgram, readProgramOptions, readPrograms } from '../scenario/external.ts';
import { EXTERNAL_PROGRAMS } from '../shared/capabilities.ts';
import { checkedProgramsOf, forAllPrograms, UNCONFINED_PROGRAM } from './common.ts';

/** The plugin of `speaks: maelstrom`. It also reports a `speaks` that is missing or unknown. */
export const externalPlugin: Plugin = {
  ...EXTERNAL_PROGRAMS,
  ...forAllPrograms,
  isSelectedBy: ({ runsPrograms }) => Boolean(runsPrograms),
  isNamedIn: namesProgram,
  readProtocol: (protocol, _root, reading) => readPrograms(protocol, reading),
  readOptions: (options, topology, _servers, reading) => readProgramOptions(options, topology, reading),
  programsOf: checkedProgramsOf,
  causeOfDivergence: () => UNCONFINED_PROGRAM,
};
