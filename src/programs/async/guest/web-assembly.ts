import { bytesOf } from './buffer.ts';
import { replaceInProcesses, unsupported } from './state.ts';

interface WebAssemblyApi {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: unknown) => object;
}
type Source = ArrayBuffer | ArrayBufferView;
type Streamed = Response | Promise<Response>;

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
  async function instantiate(source: object, imports: unknown): Promise<object> {
    if (source instanceof Module) return new Instance(source, imports);
    const module = compile(source as Source);
    return { module, instance: new Instance(module, imports) };
  }
  replaceInProcesses(api, {
    compile: async (source: Source) => compile(source),
    instantiate,
    compileStreaming: async (source: Streamed) => compile(await bodyOf(source)),
    instantiateStreaming: async (source: Streamed, imports: unknown) => instantiate(await bodyOf(source), imports),
    promising: () => unsupported('WebAssembly.promising'),
  });
}

async function bodyOf(source: Streamed): Promise<ArrayBuffer> {
  const response = await source;
  const type = response.headers.get('content-type');
  const refuse = (problem: string) =>
    Object.assign(new TypeError(`WebAssembly response has ${problem}`), { code: 'ERR_WEBASSEMBLY_RESPONSE' });
  if (type !== 'application/wasm') throw refuse(`unsupported MIME type '${type}'`);
  if (!response.ok) throw refuse(`status code ${response.status}`);
  return response.arrayBuffer();
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (a[at] !== b[at]) return false;
  return true;
}
