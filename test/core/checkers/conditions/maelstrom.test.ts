import { expect, it } from 'vitest';
import type { Condition } from '../../../../src/core/checkers/conditions/condition.ts';
import { echoes } from '../../../../src/core/checkers/conditions/echoes.ts';
import { kafkaOffsets } from '../../../../src/core/checkers/conditions/kafka-offsets.ts';
import { uniqueIds } from '../../../../src/core/checkers/conditions/unique-ids.ts';
import { history } from './text.ts';

const judge = (condition: Condition, text: string) => condition.judge(history(text), condition.model!, {});

it('an echo must return the value that was sent', () => {
  expect(judge(echoes, '0(echo:1 0)echo:2')).toMatchObject({ verdict: 'fail', events: [0, 1] });
  expect(judge(echoes, '0(echo:1 0)echo:1').verdict).toBe('pass');
});

it('no ID may be returned twice', () => {
  const second = (id: number) => judge(uniqueIds, `0(generate 0)generate:1 1(generate 1)generate:${id}`);
  expect(second(1)).toMatchObject({ verdict: 'fail', events: [0, 1, 2, 3] });
  expect(second(2).verdict).toBe('pass');
});

it.each([
  ['[0,7],[1,8]', 'pass', '2 polled'],
  ['[0,7]', 'pass', '1 polled'],
  ['[0,8]', 'fail', 'inconsistent offsets'],
  ['[0,7],[1,8],[2,8]', 'fail', 'duplicate'],
  ['[0,7],[1,8],[2,9]', 'fail', 'never sent'],
  ['[1,8]', 'fail', 'lost write'],
  ['[0,7],[1,8],[0,7]', 'fail', 'nonmonotonic poll'],
  ['[1,8],[0,7]', 'fail', 'started at offset 1'],
])('a Kafka poll must return the messages 7 and 8 once and in order: %s', (entries, verdict, detail) => {
  const sent = '0(send:["k",7] 0)send:0 0(send:["k",8] 0)send:1';
  const result = judge(kafkaOffsets, `${sent} 1(poll:{"k":0} 1)poll:{"k":[${entries}]}`);
  expect(result).toMatchObject({ verdict, detail: expect.stringContaining(detail) });
});
