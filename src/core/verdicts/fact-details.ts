// The values that a fact can have in its fields, besides its kind. Stored reports contain them.

/** The ways in which a service can stop. */
export const SYMPTOMS = ['unconfirmed', 'rejected', 'no-result', 'stopped', 'silent-server'] as const;
export type Symptom = (typeof SYMPTOMS)[number];

/** The type of thing that a fact names in its field `property`. */
export const SUBJECTS = [
  'property',
  'callback',
  'fault',
  'node',
  'role',
  'excuse',
  'metric',
  'run',
  'comparison',
  'lasting',
] as const;
export type FactSubject = (typeof SUBJECTS)[number];
