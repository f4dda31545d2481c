// A register store on one server. Its mistake takes effect after a restart, and lasts for good.
export const LATE_MS = 700;

/** Decides what the server does with a request. The server with `late` is correct, but slow. */
export function treatmentOf(mistake, { f, key }, isFromFirstClient) {
  const isIgnored = { key: key === 'x1', type: f === 'write', thread: isFromFirstClient, everything: true };
  return {
    isIgnored: isIgnored[mistake] === true,
    isLate: f === 'write' && ['late', 'acknowledgement'].includes(mistake),
    isStored: f === 'write' && mistake !== 'acknowledgement',
  };
}
