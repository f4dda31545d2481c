// The names of everything that needs a law, from the simulator's registries.
import { groupShapes } from '../../../src/core/faults/groups.ts';
import { faults } from '../../../src/core/faults/registry.ts';
import { CLOCK_FIELDS, NETWORK_FIELDS, RULE_FIELDS } from '../../../src/core/scenario/fields/table.ts';
import {
  NEMESIS_FIELDS,
  NEMESIS_NETWORK_FIELDS,
  TIMING_FIELDS,
  TRIGGER_EVENTS,
  TRIGGER_FIELDS,
} from '../../../src/core/scenario/sections/faults/fault-table.ts';

export const VERBS = faults.map(({ verb }) => verb);
export const EVENTS = Object.keys(TRIGGER_EVENTS);
export const SHAPES = Object.keys(groupShapes);

export const FAULT_FEATURES = faults.flatMap(({ verb, modifiers }) => [verb, ...fieldsOf(verb, modifiers)]);

export const FEATURES = [
  ...FAULT_FEATURES,
  ...fieldsOf('network', NETWORK_FIELDS),
  ...fieldsOf('network.links', RULE_FIELDS),
  ...fieldsOf('clocks', CLOCK_FIELDS),
  ...fieldsOf('faults', TIMING_FIELDS),
  ...fieldsOf('when', { ...TRIGGER_EVENTS, ...TRIGGER_FIELDS }),
  ...fieldsOf('nemesis', NEMESIS_FIELDS),
  ...fieldsOf('nemesis.network', NEMESIS_NETWORK_FIELDS),
];

export function fieldsOf(section: string, fields: object): string[] {
  return Object.keys(fields).map((field) => `${section}.${field}`);
}
