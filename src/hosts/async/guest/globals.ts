import { identifyAsyncFunctions } from './async-function.js';
import { borrowedGlobals } from './borrowed.js';
import { Buffer, bytesOf, TextEncoder } from './buffer.js';
import { fixClockAndLocale, performance, VirtualDate } from './clock.js';
import { structuredClone } from './clone.js';
import { console } from './console.js';
import * as events from './events.js';
import { Headers, Request, Response } from './http-messages.js';
import { complete, missing } from './missing.js';
import { VirtualPromise } from './promise.js';
import { current } from './state.js';
import { timers } from './timers.js';

/** Globals that Node has and that are not simulated. */
const MISSING = [
  ...['Blob', 'File', 'FormData', 'WebSocket', 'BroadcastChannel', 'MessageChannel', 'PerformanceObserver'],
  ...['ReadableStream', 'WritableStream', 'TransformStream', 'CompressionStream', 'DecompressionStream'],
  ...['TextEncoderStream', 'TextDecoderStream', 'Temporal'],
];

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
  return {
    ...Object.fromEntries(MISSING.map((name) => [name, missing(name, null)])),
    ...timers,
    ...events,
    Promise: VirtualPromise,
    Date: VirtualDate,
    performance: complete(performance, 'performance', ['mark', 'measure', 'eventLoopUtilization', 'timerify']),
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
}
