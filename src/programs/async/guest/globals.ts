import * as webStreams from 'web-streams-polyfill';
import nodeGlobals from '../recorded-names/globals.json' with { type: 'json' };
import { fromAsync, identifyAsyncFunctions } from './async-function.ts';
import { simulateAtomics } from './atomics.ts';
import { borrowedGlobals } from './borrowed.ts';
import { Buffer, bytesOf, TextEncoder } from './buffer.ts';
import { fixClockAndLocale, LOCALE, performance, VirtualDate } from './clock.ts';
import { console } from './console.ts';
import * as events from './events.ts';
import { Blob } from './http/body.ts';
import { Headers, Request, Response } from './http/messages.ts';
import { complete, missing, stubOf } from './missing.ts';
import { VirtualPromise } from './promise.ts';
import { current } from './state.ts';
import { timers } from './timers.ts';
import { BroadcastChannel, MessageEvent } from './web/broadcast-channel.ts';
import { structuredClone } from './web/clone.ts';
import { AsyncDisposableStack } from './web/disposable-stack.ts';
import { File, FormData } from './web/form-data.ts';
import { TextDecoderStream, TextEncoderStream } from './web/text-streams.ts';
import { simulateWebAssembly } from './web-assembly.ts';

/**
 * The standard ECMAScript globals. All other browser globals are hidden, so that feature detection does not find them.
 */
export const STANDARD = new RegExp(
  `^(${[
    'Object|Function|Array|Number|Boolean|String|Symbol|BigInt|RegExp|JSON|Math|Intl|Reflect|Proxy|Iterator|Atomics|Temporal',
    '(Weak)?(Map|Set)|(Aggregate|Eval|Range|Reference|Syntax|Type|URI|Suppressed)?Error|DisposableStack',
    '(Shared)?ArrayBuffer|DataView|(Big)?(Int|Uint|Float)\\d+(Clamped)?Array|WebAssembly',
    'parse(Int|Float)|is(NaN|Finite)|(en|de)codeURI(Component)?|(un)?escape|eval|globalThis|undefined|NaN|Infinity',
  ].join('|')})$`,
);

/**
 * These globals get no stub, because each process sets them itself, or because they may be undefined in Node or in a
 * browser.
 */
const NOT_STUBBED = /^(process|fetch|global|localStorage|AsyncDisposableStack)$/;

const NAVIGATOR = { hardwareConcurrency: 1, language: LOCALE, platform: 'linux x86_64', userAgent: 'Node.js/26' };

const below = (bound: number) => Math.floor(current.port.random() * bound);

function getRandomValues<View extends ArrayBufferView>(view: View): View {
  const bytes = bytesOf(view);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = below(256);
  return view;
}

function randomUUID(): string {
  const hex = (length: number) => Array.from({ length }, () => below(16).toString(16)).join('');
  return `${hex(8)}-${hex(4)}-4${hex(3)}-${'89ab'[below(4)]}${hex(3)}-${hex(12)}`;
}

/** A replacement for `WeakRef` that never releases its target, because garbage collection must not be observable. */
class StrongRef {
  readonly deref: () => object;

  constructor(target: object) {
    this.deref = () => target;
  }
}

class SilentRegistry {
  register(): void {}
  unregister(): void {}
}

/** Patches this realm's built-ins, and returns the globals that all processes in it share. */
export function createGlobals(): Readonly<Record<string, unknown>> {
  Error.stackTraceLimit = 40;
  const realRandom = Math.random;
  Math.random = () => (current === null ? realRandom() : current.port.random());
  fixClockAndLocale();
  identifyAsyncFunctions();
  simulateWebAssembly();
  simulateAtomics();
  // Some browsers lack these symbols.
  for (const name of ['dispose', 'asyncDispose'])
    if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol.for(`nodejs.${name}`) });
  Reflect.set(AsyncDisposableStack.prototype, Symbol.asyncDispose, AsyncDisposableStack.prototype.disposeAsync);
  Object.defineProperty(Array, 'fromAsync', { value: fromAsync, writable: true, configurable: true });
  const { DOMException, Event, CustomEvent, EventTarget, AbortSignal, AbortController } = events;
  const globals = {
    ...webStreams,
    TextEncoderStream,
    TextDecoderStream,
    Blob,
    // A program that finds this class also expects `DisposableStack`, which only the engine provides.
    ...('DisposableStack' in globalThis && { AsyncDisposableStack }),
    ...timers,
    ...{ DOMException, Event, CustomEvent, EventTarget, AbortSignal, AbortController },
    ...{ MessageEvent, BroadcastChannel, File, FormData },
    Promise: VirtualPromise,
    Date: VirtualDate,
    performance,
    navigator: { ...NAVIGATOR, languages: [NAVIGATOR.language] },
    crypto: { getRandomValues, randomUUID, subtle: missing('crypto.subtle', null) },
    console,
    structuredClone,
    Buffer,
    TextEncoder,
    Headers,
    Request,
    Response,
    WeakRef: StrongRef,
    FinalizationRegistry: SilentRegistry,
    ...borrowedGlobals(),
  };
  for (const [name, value] of Object.entries(globals)) {
    if (!/^[A-Z]/.test(name)) continue;
    const { prototype } = Object.defineProperty(value as () => void, 'name', { value: name });
    if (name !== 'Buffer' && name !== 'Date' && !Object.hasOwn(prototype, Symbol.toStringTag))
      Object.defineProperty(prototype, Symbol.toStringTag, { value: name, configurable: true });
  }
  const { names, recent, parts } = nodeGlobals;
  complete(globals, '', { names: '', parts });
  // Add a stub for each of Node's globals that is not simulated. ECMAScript's own globals are excluded by name, because
  // a page's realm has different globals from Node's.
  const lacking = names
    .split(' ')
    .filter((name) => !(name in globals) && !NOT_STUBBED.test(name) && !STANDARD.test(name));
  const stubs = lacking.map((name) => [name, stubOf(name, null, recent.split(' ').includes(name))]);
  return { ...Object.fromEntries(stubs), ...globals };
}
