import type { Feeds, Listener } from '../../sim/listening/listener.ts';
import { callbackNames } from '../../sim/listening/listener-index.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/** The callbacks that report engine events, which are trustworthy even for a Byzantine node. */
const ENGINE_CALLBACKS: readonly string[] = [
  ...(['onDrop', 'onFaultEffect', 'onEnd'] satisfies readonly (keyof Feeds)[]),
  ...([
    'onCrash',
    'onRestart',
    'onPause',
    'onResume',
    'onCorruption',
    'onDiskFailure',
    'onDisconnect',
    'onMustRefuse',
  ] satisfies readonly (keyof Listener)[]),
];

type Callback = (this: Listener, ...args: unknown[]) => void;

/**
 * Wraps a listener so that it ignores the observations, writes and messages of Byzantine nodes. Only honest nodes are
 * checked and measured.
 */
export function ignoringByzantine(listener: Listener, world: World): Listener {
  const filtered: Record<string, Callback> = {};
  for (const method of callbackNames(listener)) {
    const callback = (listener as Readonly<Record<string, Callback>>)[method]!;
    // A delivery is attributed to its receiver.
    const nodeArgument = method === 'onDeliver' ? 1 : 0;
    filtered[method] = ENGINE_CALLBACKS.includes(method)
      ? (...args) => callback.apply(listener, args)
      : (...args) => {
          if (!world.hasLied(args[nodeArgument] as NodeId)) callback.apply(listener, args);
        };
  }
  return filtered as Listener;
}
