import type { AsyncNode } from '../../../../src/api/index.ts';

export default function (node: AsyncNode) {
  node.serve(async ({ f, value }) => {
    try {
      const response = await fetch(`http://localhost/${value ?? ''}`, { method: f === 'add' ? 'PUT' : 'GET' });
      const elements = (await response.text()).split('\n').slice(0, -1).map(Number);
      return { outcome: 'ok', value: f === 'add' ? null : elements };
    } catch {
      return { outcome: 'unknown' };
    }
  });
}
