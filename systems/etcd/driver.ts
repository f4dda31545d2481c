// Sends the operations of the lin-kv and g-set workloads to the JSON gateway of the etcd server on the same node.
import type { AsyncNode, AsyncResult, Operation } from 'splitbrain';

const encode = (value: unknown) => btoa(String(value));
const decode = ({ value }: { value: string }) => Number(atob(value));

async function call(method: string, request: object) {
  const response = await fetch(`http://localhost:2379/v3/kv/${method}`, {
    method: 'POST',
    body: JSON.stringify(request),
  });
  const body = await response.text();
  if (!response.ok) throw new Error(body);
  return JSON.parse(body);
}

async function perform({ f, key: name, value }: Operation): Promise<AsyncResult> {
  const key = encode(f === 'add' ? `elements/${value}` : name);
  if (f === 'read' && name === '') {
    // The character after '/' is '0', so this range holds the keys with the prefix.
    const { kvs = [] } = await call('range', { key: encode('elements/'), range_end: encode('elements0') });
    return { outcome: 'ok', value: kvs.map(decode) };
  }
  if (f === 'read') {
    const { kvs } = await call('range', { key });
    return { outcome: 'ok', value: kvs ? decode(kvs[0]) : null };
  }
  if (f !== 'cas') {
    await call('put', { key, value: encode(value) });
    return { outcome: 'ok', value: null };
  }
  const [from, to] = (value as number[]).map(encode);
  const compare = [{ key, target: 'VALUE', value: from }];
  const { succeeded } = await call('txn', { compare, success: [{ requestPut: { key, value: to } }] });
  return succeeded ? { outcome: 'ok', value: null } : { outcome: 'fail' };
}

export default function (node: AsyncNode) {
  // After an error such as a timeout, the operation may still take effect.
  node.serve((operation) => perform(operation).catch((): AsyncResult => ({ outcome: 'unknown' })));
}
