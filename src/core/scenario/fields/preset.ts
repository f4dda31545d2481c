import type { Shapes } from './shape.ts';

export const CONFIG_FIELD = {
  kind: 'special',
  special: 'config',
  about: "the product's own configuration file, for a system or a preset",
  default: 'none',
} as const;

export const PRESET_FIELDS = {
  preset: {
    kind: 'special',
    special: 'product',
    about: 'a product whose settings configure a built-in protocol',
    default: null,
    required: true,
  },
  config: CONFIG_FIELD,
} as const satisfies Shapes;
