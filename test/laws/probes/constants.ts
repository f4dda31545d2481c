export const PROBE = './probe.js';
export const CONNECTED_PROBE = './connected-probe.js';
/** This probe has no `onCorruption`. */
export const FRAGILE_PROBE = './fragile-probe.js';
export const MESH = './mesh.js';

export const SERVERS = ['n1', 'n2', 'n3'];
export const LIES = ['equivocate', 'lie', 'forge'];

// These durations are primes, so that the probe's events rarely coincide with each other or with a timed fault.
export const TICK_US = 10_007;
export const ALARM_US = 70_001;
export const JOB_US = 9_001;

/** How long after its start n2 becomes the leader of a mesh that has `leaders: late`. */
export const LATE_LEADER_US = 50_000;

/** The requests of a flood have sessions from this number on. */
export const FIRST_FLOOD_SESSION = 1e9;
