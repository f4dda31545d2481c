/** The protocol option in which a scenario's settings for processes reach the nodes. Programs do not see it. */
export const PROCESS_OPTION = '$process';

export interface ProcessOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** `serial` accepts that a database runs one transaction at a time. */
  readonly transactions?: 'serial';
}
