// An async program whose runs must be equal on every platform.
import { setTimeout } from 'node:timers/promises';

const LONGEST_PAUSE_MS = 20;

export default (node) => {
  node.serve(async ({ f, key, value }) => {
    await setTimeout(Math.random() * LONGEST_PAUSE_MS);
    if (f === 'read') return { outcome: 'ok', value: node.disk.get(key) ?? null };
    await node.disk.set(key, value);
    return { outcome: 'ok', value: null };
  });
};
