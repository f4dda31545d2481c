/**
 * A trace keeps at most this many bytes of standard error per event, so that a program that logs in a loop cannot fill
 * the memory.
 */
export const STDERR_BYTES_PER_EVENT = 64 * 1024;

/**
 * Splits what a program wrote to standard error during one event into lines for the trace.
 *
 * @param omittedBytes the number of further bytes that were written but not read
 */
export function stderrLines(text: string, omittedBytes = 0): readonly string[] {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== '');
  return omittedBytes === 0 ? lines : [...lines, `… ${omittedBytes} more bytes of standard error omitted`];
}
