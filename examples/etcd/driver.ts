// Sends the operations of the lin-kv workload to the JSON gateway of the etcd server on the same node.
import type { AsyncNode } from 'splitbrain';

const encode = (value: unknown) => btoa(String(value));

async function call(method: string, request: object) {
  const response = await fetch(`http://localhost:2379/v3/kv/${method}`, {
    method: 'POST',
    body: JSON.stringify(request),
  });
  const body = await response.text();
  if (!response.ok) throw new Error(body);
  return JSON.parse(body);
}

export default function (node: AsyncNode) {
  node.serve(async ({ f, key: name, value }) => {
    const key = encode(name);
    try {
      if (f === 'read') {
        const { kvs } = await call('range', { key });
        return { outcome: 'ok', value: kvs ? Number(atob(kvs[0].value)) : null };
      }
      if (f === 'write') {
        await call('put', { key, value: encode(value) });
        return { outcome: 'ok', value: null };
      }
      const [from, to] = (value as number[]).map(encode);
      const compare = [{ key, target: 'VALUE', value: from }];
      const { succeeded } = await call('txn', { compare, success: [{ requestPut: { key, value: to } }] });
      return succeeded ? { outcome: 'ok', value: null } : { outcome: 'fail' };
    } catch (error) {
      console.log(`${f} failed: ${error}`);
      return { outcome: 'unknown' };
    }
  });
}
