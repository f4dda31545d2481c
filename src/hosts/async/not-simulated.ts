/** A program used a feature that the simulator lacks. The run ends as inconclusive. */
export class NotSimulatedError extends Error {}

/**
 * The property name that reports use when a program calls an unsimulated feature. It applies even if the scenario
 * checks no properties.
 */
export const NOT_SIMULATED = 'program';
