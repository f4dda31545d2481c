import type { NodeId } from '../../sim/message.js';
import { Draws } from '../../sim/random/draws.js';
import { randomStream } from '../../sim/random/random.js';
import type { ClientCommand } from '../../workloads/client.js';
import type { Continuation } from './continuation.js';

/** An operation to try. Whatever is left open is chosen at random for each attempt. */
export interface Retry {
  readonly types: readonly string[];
  readonly key?: string;
  readonly client?: NodeId;
  readonly server?: NodeId;
}

/** Whether the clients can be told what to try. Programs and Maelstrom's clients choose their own operations. */
export function canRetry({ contacts }: Continuation): boolean {
  return contacts.servers.size > 0;
}

/** Returns a function that makes one client try an operation as soon as it is free. */
export function retrying(run: Continuation, { types, key, client, server }: Retry): () => void {
  const { simulation, observers, seed } = run;
  let draws: Draws | undefined;
  return () => {
    const clients = client === undefined ? observers.remaining.clients : [client];
    if (!canRetry(run) || clients.length === 0) return;
    draws ??= new Draws(randomStream(String(seed), `retries ${simulation.now()}`));
    const command: ClientCommand = { f: draws.pick(types), key, server };
    run.tell(draws.pick(clients), 'onRetry', command);
  };
}
