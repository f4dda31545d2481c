import { PRESET_FIELDS } from '../../src/core/scenario/fields/preset.ts';
import {
  ASYNC_FIELDS,
  LOG_PATTERN_FIELDS,
  ROLE_FIELDS,
  SERVER_FIELDS,
  SYSTEM_FIELDS,
} from '../../src/programs/scenario/fields.ts';
import { EXTERNAL_FIELDS } from './program-schema.ts';
import { fieldTable } from './reference.ts';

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
