/** The source of a protocol with one server. Unless it is durable, a restart loses every write. */
export function store({ isDurable }: { readonly isDurable: boolean }): string {
  return `import { defineProtocol, Node } from 'splitbrain';

class Store extends Node {
  values = ${isDurable ? "this.disk.map('values')" : 'new Map()'};
  results = this.disk.map('results');
  starts = this.disk.cell('starts', 0);

  onStart() {
    this.starts.value += 1;
    if (this.starts.value > 1) {
      this.recover();
    }
  }

  recover() {
    // Nothing needs repair.
    this.hasRecovered = true;
  }

  onRequest(client, { session, sequence, operation }) {
    const id = session + '/' + sequence;
    if (!this.results.has(id)) {
      const { ok, state, value = null } = this.options.model.apply(this.values.get(operation.key) ?? null, operation);
      if (ok) this.values.set(operation.key, state);
      this.results.set(id, ok ? { outcome: 'ok', value } : { outcome: 'fail' });
    }
    this.send(client, { type: 'Reply', session, sequence, result: this.results.get(id) });
  }
}

export default defineProtocol({
  name: 'store',
  about: 'Registers on one server.',
  node: Store,
  nodes: 1,
  receives: { Request: true },
  timers: {},
  disk: ['values', 'results', 'starts'],
  workloads: ['register'],
  promises: () => ['linearizable'],
});
`;
}

/** A scenario without faults, which both versions of the store pass. */
export function calmScenario(protocol: string, name = 'calm'): string {
  return `scenario: ${name}\nprotocol: ${protocol}\nrun: { for: 300ms, settle: 200ms, seeds: 2 }\n`;
}
