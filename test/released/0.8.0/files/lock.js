// lock.js
import { defineProtocol } from 'splitbrain';
import { Client } from './client.js';
import { mutualExclusion } from './mutual-exclusion.js';
import { ForgetfulServer, RepeatingServer, Server } from './server.js';

export default defineProtocol({
  name: 'lock',
  about: 'One server grants a lease on one lock, with fencing tokens.',
  node: { server: Server, client: Client },
  roles: { server: 1, client: 3 },
  countedRole: 'client', // `nodes: 5` in a scenario means five clients.
  nodes: 3,
  heldRoles: ['idle', 'holder'],
  receives: { Acquire: true, Granted: true, Release: true },
  timers: { Lease: true, Retry: true, Work: true },
  options: {
    lease: { kind: 'duration', about: 'The lease duration.', default: '200ms' },
    retry: { kind: 'duration', about: 'The retry timeout.', default: '50ms' },
    work: { kind: 'durations', about: 'How long a client needs the lock.', default: '20..250ms' },
    rest: { kind: 'durations', about: 'The delay before the next request.', default: '0..20ms' },
  },
  marks: {
    'lease-expired': 'The server revoked an expired lease.',
    'gave-up': 'A holder stopped because its lease expired.',
  },
  disk: ['granted'],
  nodeFields: ['holder'], // Reports show this field as a node name.
  properties: [mutualExclusion],
  survives: ['crash', 'restart', 'partition', 'isolate', 'block'],
  bugs: [
    {
      name: 'forgets-the-lock',
      about: 'The server does not persist its grants.',
      source: 'server.js',
      caughtBy: 'mutual-exclusion',
      node: { server: ForgetfulServer },
    },
    {
      name: 'repeats-the-token',
      about: 'The server reuses the token when a client retries.',
      source: 'server.js',
      caughtBy: 'mutual-exclusion',
      node: { server: RepeatingServer },
    },
  ],
});
