/** The protocol option that passes a scenario's process settings to the nodes. Programs do not see it. */
export const PROCESS_OPTION = '$process';

export interface ProcessOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** `serial` means that the scenario allows a database to run only one transaction at a time. */
  readonly transactions?: 'serial';
}
