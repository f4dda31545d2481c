/**
 * Words every waiver of a liveness check, as in "converged was not checked for n3, because …".
 *
 * @param part the nodes or operations that were left out, unless the whole property was
 */
export function notChecked(property: string, why: string, part?: string): string {
  return `${property} was not checked${part === undefined ? '' : ` for ${part}`}, because ${why}`;
}

/** @param excess what the permanent faults have taken, as in "no coordinator is left" */
export function beyondTolerance(excess: string): string {
  return `the permanent faults exceed what the protocol tolerates: ${excess}`;
}
