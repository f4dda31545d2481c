import { isSegment, NetStack } from '../../../os/net/stack.js';
import type { Failure, GuestProcess, Port, ProcessEvent, ProgramInfo } from '../port.js';
import { callAsync, sitesBlocking } from './async-call.js';
import { buffer } from './buffer.js';
import { deadlockAt, failureOf } from './failure.js';
import { fetchOver, serveHttp } from './fetch.js';
import type { RequestInit } from './http-messages.js';
import { complete, missing } from './missing.js';
import { createNode } from './node.js';
import { createProcessObject, EXITED } from './process-object.js';
import { promises, type VirtualPromise } from './promise.js';
import { countIteration, ProcessState, switchTo, unsupported } from './state.js';
import type { ProgramCode, System } from './system.js';
import { startTimer, stopTimer } from './timers.js';

/** Creates one incarnation of a program. Its modules are evaluated when it receives the `start` event. */
export function createProcess(
  port: Port,
  code: ProgramCode,
  program: ProgramInfo,
  global: Record<PropertyKey, unknown>,
): Omit<GuestProcess, 'stop'> {
  const state = new ProcessState(port);
  const net = new NetStack({
    id: port.id,
    names: [...port.names],
    random: () => port.random(),
    send: (to, segment) => port.send(to, segment as never),
    startTimer: (delayUs, callback) => startTimer('Retransmit', delayUs, callback),
    stopTimer: (id) => stopTimer('Retransmit', id),
  });
  const endpoint = createNode(port, (handler) => serveHttp(net, handler as never));
  const { process, shutDown, handlesSignal } = createProcessObject(() => net.orphans());
  const fetch = (input: unknown, init?: RequestInit) => fetchOver(net, input, init);
  state.global = Object.assign(global, { process, fetch, global });
  const onMainError = (error: unknown) => {
    state.fatal ??= { error };
  };
  const system: System = { net, buffer, callAsync, missing, complete, unsupported, onMainError };
  /** The result of the program's main function. */
  let main: VirtualPromise | null = null;

  /** Handles the imports that the bundler could not resolve. */
  function require(name: string): never {
    if (!program.absent.includes(name)) unsupported(`Loading '${name}' by a computed name`);
    throw Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
  }

  function handle(event: ProcessEvent): void {
    switch (event[0]) {
      case 'message':
        if (isSegment(event[2])) net.receive(event[1], event[2]);
        else endpoint.onMessage(event[1], event[2]);
        break;
      case 'timer': {
        const callback = state.timers.get(event[1]);
        state.timers.delete(event[1]);
        callback?.();
        break;
      }
      case 'durable':
        endpoint.onDurable();
        break;
      case 'peer-ended':
        net.peerEnded(event[1], event[2]);
        break;
      case 'shutdown':
        shutDown();
        break;
      case 'start':
        // Node also evaluates an ES module inside a promise job, so promise jobs that the module queues run before its
        // `nextTick` callbacks.
        state.jobs.push(() => {
          main = code(endpoint.node, system, countIteration, global, require);
          main.then(() => port.finishesMain(), onMainError);
        });
    }
  }

  /** Node exits when no event can reach the program: with code 13 if the main function still waits, or with `exitCode`. */
  function failureAtExit(): Failure | null {
    if (state.timers.size > 0 || main === null) return null;
    const isWaiting = promises.outcomeOf(main) === null;
    if (!isWaiting && !Number(process.exitCode)) return null;
    if (endpoint.expectsEvents() || net.expectsEvents() || handlesSignal()) return null;
    if (isWaiting) return deadlockAt(sitesBlocking(main), program);
    return { kind: 'error', text: `the program ended with process.exitCode ${process.exitCode}` };
  }

  function outcome(): Failure | null {
    if (state.fatal !== null) return state.fatal.error === EXITED ? null : failureOf(state.fatal.error, program);
    if (state.unhandled.size === 0) return failureAtExit();
    const [error] = state.unhandled.values();
    return failureOf(error, program, 'Unhandled rejection: ');
  }

  function run(event: ProcessEvent): Failure | null {
    if (state.fatal?.error === EXITED) return null;
    const previous = switchTo(state);
    state.steps = 0;
    state.iterations = 0;
    try {
      handle(event);
      do {
        state.ticks.drain(state);
        state.jobs.drain(state);
      } while (state.ticks.length > 0);
      return outcome();
    } catch (error) {
      onMainError(error);
      return outcome();
    } finally {
      switchTo(previous);
    }
  }

  function status(): unknown {
    const previous = switchTo(state);
    const { steps, iterations } = state;
    state.steps = 0;
    state.iterations = 0;
    try {
      return endpoint.node.status?.();
    } finally {
      Object.assign(state, { steps, iterations });
      switchTo(previous);
    }
  }

  return { run, status, orphans: () => net.orphans() };
}
