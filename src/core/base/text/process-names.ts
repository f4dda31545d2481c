/** A source of process names, such as a history whose file names its clients. */
interface Namer {
  nameOf?(process: number): string | null;
}

/** Returns the display name of a process, such as `alice` or `process 3`. */
export function whoIs(namer: Namer, process: number): string {
  return namer.nameOf?.(process) ?? `process ${process}`;
}
