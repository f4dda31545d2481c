// Pure, synchronous globals that the host provides. Their errors and arrays belong to the host's realm, where a program's
// `instanceof` and `assert.deepStrictEqual` would reject them, so they are recreated in this realm.
import { DOMException } from './events.ts';

function inThisRealm<Value>(work: () => Value): Value {
  try {
    return work();
  } catch (error) {
    if (error instanceof Error) throw error;
    const { name, message } = error as Error;
    const Standard = { TypeError, RangeError }[name];
    throw Standard === undefined ? new DOMException(message, name) : Object.assign(new Standard(message), error);
  }
}

export function borrowedGlobals(): Readonly<Record<string, unknown>> {
  const host = { URL, URLSearchParams, TextDecoder, atob, btoa };
  const { getAll, entries } = host.URLSearchParams.prototype;
  function* localEntries(this: URLSearchParams): Generator<[string, string]> {
    for (const [name, value] of entries.call(this)) yield [name, value];
  }
  const localMethods = {
    getAll(this: URLSearchParams, name: string): string[] {
      return [...getAll.call(this, name)];
    },
    entries: localEntries,
    [Symbol.iterator]: localEntries,
  };
  const Params = class URLSearchParams extends host.URLSearchParams {};
  for (const key of Reflect.ownKeys(localMethods))
    Object.defineProperty(Params.prototype, key, {
      value: Reflect.get(localMethods, key),
      writable: true,
      configurable: true,
    });

  const Url = class URL extends host.URL {};
  const { get } = Object.getOwnPropertyDescriptor(host.URL.prototype, 'searchParams')!;
  Object.defineProperty(Url.prototype, 'searchParams', {
    configurable: true,
    get() {
      return Object.setPrototypeOf(get!.call(this), Params.prototype);
    },
  });
  // The static `URL.parse` returns an instance of the host's class.
  Object.assign(Url, {
    parse: (text: string, base?: string) => (host.URL.canParse(text, base) ? new Url(text, base) : null),
  });

  const Decoder = class TextDecoder extends host.TextDecoder {
    override decode(...args: Parameters<InstanceType<typeof host.TextDecoder>['decode']>): string {
      return inThisRealm(() => super.decode(...args));
    }
  };
  const guarded = <Target extends object>(target: Target) =>
    new Proxy(target, {
      construct: (each, args, newTarget) => inThisRealm(() => Reflect.construct(each as never, args, newTarget)),
      apply: (each, _, args) => inThisRealm(() => Reflect.apply(each as never, undefined, args)),
    });
  return {
    URL: guarded(Url),
    URLSearchParams: guarded(Params),
    TextDecoder: guarded(Decoder),
    atob: guarded(host.atob),
    btoa: guarded(host.btoa),
  };
}
