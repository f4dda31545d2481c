import { bytesOf } from './buffer.js';
import { current } from './state.js';

interface WebAssemblyApi {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: unknown) => object;
}
type Source = ArrayBuffer | ArrayBufferView;

/** Builds WebAssembly's promise-based functions on its synchronous constructors, because native promises use real time. */
export function simulateWebAssembly(): void {
  const api = Reflect.get(globalThis, 'WebAssembly') as WebAssemblyApi;
  const { Module, Instance } = api;
  // Compiled modules have no state, so later processes can reuse them.
  const compiled: { readonly bytes: Uint8Array; readonly module: object }[] = [];
  function compile(source: Source): object {
    const bytes = ArrayBuffer.isView(source) ? bytesOf(source) : new Uint8Array(source);
    const known = compiled.find((each) => areEqual(each.bytes, bytes));
    if (known !== undefined) return known.module;
    const module = new Module(bytes);
    compiled.push({ bytes: bytes.slice(), module });
    return module;
  }
  const simulated = {
    compile: async (source: Source) => compile(source),
    async instantiate(source: object, imports: unknown) {
      if (source instanceof Module) return new Instance(source, imports);
      const module = compile(source as Source);
      return { module, instance: new Instance(module, imports) };
    },
  };
  // In a page, the simulator's own code shares this realm, so calls from outside a process use the native function.
  for (const [name, replacement] of Object.entries(simulated)) {
    const native = Reflect.get(api, name);
    Reflect.set(api, name, (...args: unknown[]) => Reflect.apply(current === null ? native : replacement, api, args));
  }
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (a[at] !== b[at]) return false;
  return true;
}
