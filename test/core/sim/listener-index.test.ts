import { describe, expect, it } from 'vitest';
import { type Listener, unknownCallbacks } from '../../../src/core/sim/listening/listener.ts';
import { ListenerIndex } from '../../../src/core/sim/listening/listener-index.ts';

class Crashes implements Listener {
  onCrash(): void {}
}

class CrashesAndEnds extends Crashes {
  override onCrash(): void {}
  onEnd(): void {}
}

describe('the implementers of a callback', () => {
  it('are all listeners that have it as a method or field, once each and in order', () => {
    const inherited = new CrashesAndEnds();
    const plain: Listener = { onCrash: () => {} };
    const own = Object.assign(new Crashes(), { onCrash: () => {}, onEnd: () => {} });
    const cast = new ListenerIndex([plain, inherited, own]);
    expect(cast.implementers('onCrash')).toEqual([plain, inherited, own]);
    expect(cast.implementers('onEnd')).toEqual([inherited, own]);
  });

  it('are empty if no listener has it', () => {
    const missing = { onCrash: undefined } as unknown as Listener;
    expect(new ListenerIndex([missing, new Crashes()]).implementers('onPause')).toEqual([]);
    expect(new ListenerIndex([missing]).implementers('onCrash')).toEqual([]);
  });
});

it('an unknown callback is reported with a suggestion, unless it may handle a custom observation', () => {
  expect(unknownCallbacks(['onDelivr', 'onCrash', 'onLockGranted', 'onDiskFailure', 'onZzzzzzzzz'])).toEqual([
    ['onDelivr', 'onDeliver'],
    ['onZzzzzzzzz', null],
  ]);
});
