// Simulated programs see Node 20, and the tests compare them with Node 26. These cases give different results. A listed
// case fails its test if the results become equal.

/** Node joins the writes of one tick into one HTTP chunk, and the simulator sends a chunk for each write. */
const JOINED_CHUNKS = ['a response', 'a request on a new socket', 'a request on a reused socket'].flatMap((message) =>
  ['write, end', 'write, write, tick', 'write, destroy in the next tick, write, tick', 'write, write, uncork'].map(
    (calls) => `sending: ${message}: ${calls}`,
  ),
);

/** The first response's callback destroys the socket. By then the simulator has sent the second response, and Node has not. */
const PIPELINED = ['end', 'write', 'cork, write, uncork', 'flushHeaders', 'length, cork, write, end'].map(
  (calls) => `sending: a pipelined response: ${calls}`,
);

export const KNOWN_DIFFERENCES: Readonly<Record<string, readonly string[]>> = {
  parity: [
    ...JOINED_CHUNKS,
    ...PIPELINED,
    // Node writes the data, and the simulator leaves the file empty.
    'fs: a write that is aborted just after the call',
    // Node closes the connection, and the simulator leaves it open.
    'http: close waits for a connection without a request',
    // Node accepts a value of `Connection` that the simulator rejects.
    'http: the headers that fetch rejects',
    // Node rejects the option `recursive`, and the simulator reports ENOTDIR.
    'fsArguments: rmdir of a file, recursively',
  ],
  // Node does not resume a paused emitter once the iteration has ended, and the simulator does.
  builtins: ['on'],
};
