import {
  ASYNC_FIELDS,
  LOG_PATTERN_FIELDS,
  NODE_FIELDS,
  ROLE_FIELDS,
  SERVER_FIELDS,
  SYSTEM_FIELDS,
} from '../../src/programs/scenario/fields.js';
import { PRESET_FIELDS } from '../../src/scenario/fields/preset.js';
import { EXTERNAL_FIELDS } from './program-schema.js';
import { fieldTable } from './reference.js';

/** Generates the reference page of program fields, in Markdown, from the validator's field tables. */
export function programReference(): string {
  const sharedFields = Object.keys(NODE_FIELDS).map((name) => `\`${name}\``);
  const blocks = [
    '# Program fields',
    'This page lists the fields of `protocol` for each [kind of node](../real-software/nodes.md) that runs a program. Durations and other [values](scenario.md#values) are written as elsewhere in a scenario.',
    '## Native programs and Go servers',
    "These fields apply with `speaks: sockets`. In arguments, variables and files, `{name}` and `{ip}` stand for the node's name and address. " +
      '[Commands and roles](roles.md) explains shell syntax, the start order and restarts.',
    fieldTable(SERVER_FIELDS),
    '### Roles',
    `A role in \`run\` is a command, a system, or a map with its own ${sharedFields.join(', ')}. ` +
      'Its maps and lists are added to those of `protocol`, and its other values replace them. ' +
      'The `driver` and `ready` of `protocol` belong to the first role. One field exists only for roles:',
    fieldTable({ after: ROLE_FIELDS.after }),
    '### Log patterns',
    'Each entry of `logs` has these fields:',
    fieldTable(LOG_PATTERN_FIELDS),
    '## Systems',
    'A [system](../real-software/systems.md) supplies `speaks`, `run`, `prepare`, `ready` and `driver`, and accepts the other fields above. ' +
      'Any further key is a setting of that system, or an input such as `init`. `splitbrain explain NAME` lists the common ones.',
    fieldTable(SYSTEM_FIELDS),
    '## Async programs',
    'See [Async programs](../real-software/async.md).',
    fieldTable(ASYNC_FIELDS, SERVER_FIELDS),
    '## External programs',
    'These fields apply with [`speaks: maelstrom`](../real-software/maelstrom.md).',
    fieldTable(EXTERNAL_FIELDS, SERVER_FIELDS),
    '## Presets',
    'A [preset](../scenarios/presets.md) runs no program. Any further key is a setting of the system that it models, such as etcd, or an option of the underlying protocol.',
    fieldTable(PRESET_FIELDS, SYSTEM_FIELDS),
  ];
  return `${blocks.join('\n\n')}\n`;
}
