import { PRESET_FIELDS } from '../../src/core/scenario/fields/preset.js';
import {
  ASYNC_FIELDS,
  LOG_PATTERN_FIELDS,
  ROLE_FIELDS,
  SERVER_FIELDS,
  SYSTEM_FIELDS,
} from '../../src/programs/scenario/fields.js';
import { EXTERNAL_FIELDS } from './program-schema.js';
import { fieldTable } from './reference.js';

/** Generates the tables of docs/reference/programs.md from the validator's fields, by the name of their marker. */
export function programBlocks(): Readonly<Record<string, string>> {
  return {
    servers: fieldTable({ ...SERVER_FIELDS, after: ROLE_FIELDS.after }),
    logs: fieldTable(LOG_PATTERN_FIELDS),
    products: fieldTable({ ...SYSTEM_FIELDS, ...PRESET_FIELDS }),
    async: fieldTable(ASYNC_FIELDS, SERVER_FIELDS),
    external: fieldTable(EXTERNAL_FIELDS, SERVER_FIELDS),
  };
}
