import { setTimeout } from 'node:timers/promises';
import { LATE_MS, treatmentOf } from './store.mjs';

export default (node) => {
  const mistake = node.incarnation > 1 ? process.env.MISTAKE : 'none';
  let synced = Promise.resolve();
  node.serve(async (operation, id) => {
    const { f, key, value } = operation;
    // The two clients take their session numbers in turn.
    const isFromFirstClient = Number.parseInt(id, 10) % 2 === 0;
    const { isIgnored, isLate, isStored } = treatmentOf(mistake, operation, isFromFirstClient);
    if (isIgnored) await new Promise(() => {});
    if (isStored) synced = node.disk.set(key, value);
    const result = { outcome: 'ok', value: f === 'read' ? (node.disk.get(key) ?? null) : null };
    await synced;
    if (isLate) await setTimeout(LATE_MS);
    return result;
  });
};
