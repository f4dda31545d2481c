/** The parts of the WebAssembly API that the host uses. Node's type declarations do not include this API. */
interface Engine {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: unknown };
}

export const engine = (globalThis as unknown as { readonly WebAssembly: Engine }).WebAssembly;
