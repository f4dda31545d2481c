const OPERATIONS = 150_000;
const CLIENTS = 5;
const KEYS = 10;

/** Each write is followed by a read of its value. */
function operations(duration: number) {
  return Array.from({ length: OPERATIONS }, (_, index) => {
    const value = Math.floor(index / 2);
    const start = 1_772_442_000_000 + 2 * index;
    const f = index % 2 === 0 ? 'write' : 'read';
    return { process: index % CLIENTS, f, key: `x${value % KEYS}`, value, start, end: start + duration };
  });
}

function events(): string {
  const all = operations(1).flatMap(({ start, end, ...operation }) => [
    { ...operation, type: 'invoke', time: start },
    { ...operation, type: 'ok', time: end },
  ]);
  return all.map((event) => JSON.stringify(event)).join('\n');
}

function table(duration: number): string {
  const rows = operations(duration).map((operation) => Object.values(operation).join(','));
  return ['client,op,key,value,start,end', ...rows].join('\n');
}

/** Linearizable histories of 300,000 events. One with ties in its clock is checked in two orders. */
export const histories: Readonly<Record<string, () => string>> = {
  JSON: events,
  EDN: () => events().replace(/"(\w+)":?/g, ':$1 '),
  CSV: () => table(1),
  'CSV with ties': () => table(2),
};
