// A stored diagnostic names a silent server only in its message, so one file both writes and reads that phrase.

const IS_SILENT = ' is running but does not ';

/** @param duty what the server fails to do, such as `respond to clients` */
export function describeSilentServer(name: string, duty: string): string {
  return `${name}${IS_SILENT}${duty}`;
}

/** Returns the server's name, or null if the message reports another kind of stop. */
export function silentServerIn(message: string): string | null {
  return message.match(`(\\S+)${IS_SILENT}`)?.[1] ?? null;
}
