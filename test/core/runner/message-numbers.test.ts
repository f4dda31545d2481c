import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MessageNumbers } from '../../../src/core/runner/recording/message-numbers.ts';

const messages = Array.from({ length: 60 }, () => ({ type: 'Note' }));

it('remembers the last sequence number of a sent message, regardless of its age', async () => {
  const message = fc.constantFrom(...messages);
  const steps = fc.array(fc.tuple(fc.array(message, { maxLength: 80, size: 'max' }), message));
  const property = fc.property(steps, (rounds) => {
    const numbers = new MessageNumbers();
    const left: object[] = [];
    for (const [leaving, arriving] of rounds) {
      for (const each of leaving) numbers.add(each, left.push(each) - 1);
      expect(numbers.of(arriving) ?? -1).toBe(left.lastIndexOf(arriving));
    }
  });
  await fc.assert(property, { seed: 1 });
});

it('forgets messages sent before a given one', () => {
  const numbers = new MessageNumbers();
  for (const [number, message] of messages.entries()) numbers.add(message, number);
  numbers.forgetBefore(50);
  expect([numbers.of(messages[49]!), numbers.of(messages[50]!)]).toEqual([undefined, 50]);
});
