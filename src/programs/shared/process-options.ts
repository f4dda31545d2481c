import type { Durability } from '../os/fs/durability.ts';

/** The protocol option that passes a scenario's process settings to the nodes. Programs do not see it. */
export const PROCESS_OPTION = '$process';

export interface ProcessOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** The date on which the run starts, in microseconds since 1970, if other programs of the scenario determine it. */
  readonly epochUs?: number;
  readonly fileSystem?: Durability;
  /** `serial` means that the scenario allows a database to run only one transaction at a time. */
  readonly transactions?: 'serial';
}
