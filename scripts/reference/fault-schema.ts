import { sentence } from '../../src/core/base/text/display.ts';
import type { FaultDefinition } from '../../src/core/faults/definition.ts';
import { groupShapes } from '../../src/core/faults/groups.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { DURATION } from '../../src/core/scenario/fields/quantity.ts';
import type { Shapes } from '../../src/core/scenario/fields/shape.ts';
import type { Registry } from '../../src/core/scenario/registry.ts';
import {
  MATCH_FIELDS,
  NEMESIS_FIELDS,
  NEMESIS_NETWORK_FIELDS,
  TIMING_FIELDS,
  TRIGGER_EVENTS,
  TRIGGER_FIELDS,
} from '../../src/core/scenario/sections/faults/fault-table.ts';
import { mixes } from '../../src/core/scenario/sections/faults/mixes.ts';
import { SELECTOR_NAMES } from '../../src/core/scenario/sections/faults/target.ts';
import { type JsonSchema, quantitySchema, reference, spreadSchema } from './leaf-schema.ts';
import { mapSchema, type SpecialSchemas } from './map-schema.ts';
import { PROGRAM_VALUES } from './program-schema.ts';

const WORSE = 'Degrades all links. For each seed, a value is chosen between zero and each of these limits.';
const NONE = { const: 'none' };
const TARGET = reference('target');
const SPECIALS: SpecialSchemas = {
  target: TARGET,
  trigger: reference('trigger'),
  options: { type: 'object' },
  bug: { type: 'string' },
  node: { type: 'string' },
  command: PROGRAM_VALUES.command.schema,
  process: { type: 'string' },
  addresses: { type: 'object', additionalProperties: { type: 'string' } },
  'message-fields': { type: 'object' },
  'for-or-forever': { anyOf: [spreadSchema(DURATION), { enum: ['settle', 'forever'] }] },
  between: { type: 'array', items: { anyOf: [quantitySchema(DURATION), { const: 'end' }] }, minItems: 2, maxItems: 2 },
};

/** Returns the shared definitions that the fault schemas refer to. */
export function faultDefinitions({ protocols }: Registry): JsonSchema {
  const fixed = protocols.flatMap(({ roles = {} }) => Object.keys(roles));
  const held = protocols.flatMap(({ heldRoles }) => heldRoles);
  return { target: targetSchema([...new Set([...held, ...fixed])]), trigger: triggerSchema() };
}

/** Returns the schemas for `faults` and `nemesis`, with one alternative per fault type. */
export function faultSchemas({ faults: verbs, protocols }: Registry): SpecialSchemas {
  const faults = verbs.map((fault) => (fault.lies === undefined ? fault : withLiesOf(protocols, fault)));
  const entries = (verbs: readonly FaultDefinition[], fields: Shapes): JsonSchema => ({
    type: 'array',
    items: { anyOf: [...verbs.map((fault) => entrySchema(fault, fields)), NONE] },
  });
  const random = { anyOf: [{ enum: Object.keys(mixes) }, entries(faults, NEMESIS_FIELDS)] };
  const about =
    'Each seed disables a random subset of the nemesis faults and scales the rates of the remaining faults.';
  const swarm = {
    type: 'object',
    properties: {
      swarm: { type: 'boolean', description: about },
      network: { description: WORSE, ...mapSchema(NEMESIS_NETWORK_FIELDS, SPECIALS) },
      faults: random,
    },
    minProperties: 1,
    additionalProperties: false,
  };
  const fields = { ...TIMING_FIELDS, ...MATCH_FIELDS };
  return {
    ...SPECIALS,
    faults: { anyOf: [entries(faults, fields), NONE] },
    nemesis: { anyOf: [...random.anyOf, swarm, NONE] },
  };
}

/** Adds protocol-specific Byzantine behaviours to the fault's modifiers. */
function withLiesOf(protocols: readonly ProtocolDefinition[], fault: FaultDefinition): FaultDefinition {
  const names = protocols.flatMap(({ lies = {} }) => Object.keys(lies));
  const own = names.map(
    (name) => [name, { kind: 'flag', about: 'a protocol-specific Byzantine behaviour', default: null }] as const,
  );
  return { ...fault, modifiers: { ...Object.fromEntries(own), ...fault.modifiers } };
}

function entrySchema(fault: FaultDefinition, timing: Shapes): JsonSchema {
  const { for: lasts, ...moments } = timing;
  const times = fault.momentary || lasts === undefined ? moments : timing;
  const { properties } = mapSchema({ ...times, ...fault.modifiers }, SPECIALS);
  const subject = { description: sentence(fault.about), examples: [fault.example], ...subjectSchema(fault) };
  return {
    title: fault.verb,
    type: 'object',
    properties: { [fault.verb]: subject, ...(properties as JsonSchema) },
    // A message fault needs a trigger to select the message.
    required: fault.intercept !== undefined ? [fault.verb, 'when'] : [fault.verb],
    additionalProperties: false,
  };
}

function subjectSchema({ subject }: FaultDefinition): JsonSchema {
  switch (subject) {
    case 'target':
      return TARGET;
    case 'groups':
      return { anyOf: [{ enum: Object.keys(groupShapes) }, { type: 'array', minItems: 2 }] };
    case 'link':
      return {
        type: 'object',
        properties: { from: TARGET, to: TARGET },
        required: ['from', 'to'],
        additionalProperties: false,
      };
    case 'membership': {
      const properties = Object.fromEntries(
        ['add', 'remove', 'transfer', 'addLearner', 'promote'].map((key) => [key, { type: 'string' }]),
      );
      return { type: 'object', properties, minProperties: 1, maxProperties: 1, additionalProperties: false };
    }
    case 'message': {
      const delay = { type: 'object', properties: { delay: spreadSchema(DURATION) }, required: ['delay'] };
      return { anyOf: [{ enum: ['drop', 'duplicate', 'hold'] }, delay] };
    }
    case 'all':
      return { const: 'all' };
  }
}

function targetSchema(roles: readonly string[]): JsonSchema {
  const role = { anyOf: [{ enum: roles }, { type: 'string' }] };
  const some = {
    type: 'object',
    properties: { any: { type: 'integer', minimum: 1 }, of: role },
    required: ['any'],
    additionalProperties: false,
  };
  const region = { type: 'object', properties: { regionOf: {} }, required: ['regionOf'], additionalProperties: false };
  const every = { type: 'object', properties: { all: role }, required: ['all'], additionalProperties: false };
  return {
    anyOf: [
      { enum: [...SELECTOR_NAMES, ...roles] },
      { type: 'string' },
      some,
      every,
      region,
      { type: 'array', minItems: 1 },
    ],
  };
}

function triggerSchema(): JsonSchema {
  return {
    anyOf: Object.entries(TRIGGER_EVENTS).map(([event, { about, beside }]) => {
      const fields = Object.entries(TRIGGER_FIELDS).filter(
        ([name]) => Object.hasOwn(MATCH_FIELDS, name) || (beside as readonly string[]).includes(name),
      );
      const { properties } = mapSchema(Object.fromEntries(fields), SPECIALS);
      return {
        type: 'object',
        properties: { [event]: { type: 'string', description: sentence(about) }, ...(properties as JsonSchema) },
        required: [event],
        additionalProperties: false,
      };
    }),
  };
}
