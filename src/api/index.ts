/**
 * The public API for writing protocols and running scenarios from a program.
 *
 *     import { defineProtocol, Node } from 'splitbrain';
 */
import * as registries from '../operations/default-registry.ts';
import { checked, kinds } from './checked.ts';

export { protocols } from '../protocols/registry.ts';
export * from './core.ts';

/** Returns the registry of all built-in definitions, plus an optional custom protocol. */
export const defaultRegistry = checked('defaultRegistry', registries.defaultRegistry, { custom: kinds.recordOrNone });
