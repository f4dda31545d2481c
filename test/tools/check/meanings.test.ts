// What the fields of a table mean, judged by the verdict of a correct history and of its faulty twin.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/tools/check/node/index.ts';
import { temporaryDirectory } from '../../cli/binary.ts';

async function verdictOf(...lines: readonly string[]): Promise<string> {
  const file = join(temporaryDirectory(), 'history.csv');
  writeFileSync(file, lines.join('\n'));
  return (await checkHistory(file)).verdict;
}

describe('the outcome of a write', () => {
  it.each([
    ['ok,error', 'true,', 'false,timeout', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,connection reset by peer', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,conflict', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,lock wait timeout; transaction rolled back', 'pass', 'fail'],
    ['outcome,error', 'ok,', 'fail,timeout', 'pass', 'fail'],
    ['resolution', 'committed', 'ROLLED_BACK', 'pass', 'fail'],
    ['resolution', '', 'rolled-back', 'pass', 'fail'],
    ['resolution', 'committed', 'timed out', 'pass', 'pass'],
    ['resolution', 'committed', 'discarded', 'fail', 'inconclusive'],
    ['status,resolution', 'ok,committed', 'ok,rolled-back', 'fail', 'inconclusive'],
    ['status,reason', 'ok,', 'fail,conflict', 'pass', 'fail'],
    ['succeeded', 'true', 'false', 'pass', 'fail'],
    ['is_committed,error', 'true,', 'false,timeout', 'pass', 'pass'],
    ['level', 'info', 'error', 'fail', 'pass'],
    ['cached', 'true', 'false', 'fail', 'pass'],
    ['state', 'leader', 'follower', 'fail', 'pass'],
  ])('under %s, with %j as usual, is %j: %s if unseen, %s if read', async (names, usual, ofWrite, ...verdicts) => {
    const reading = (value: number) =>
      verdictOf(
        `client,op,value,start,end,${names}`,
        `a,write,1,1,2,${usual}`,
        `a,write,2,3,4,${ofWrite}`,
        `b,read,${value},5,6,${usual}`,
      );
    expect([await reading(1), await reading(2)]).toEqual(verdicts);
  });
});

describe('the results of three successive increments', () => {
  it.each([
    [[1, 2, 3], 'pass'],
    [[0, 1, 2], 'pass'],
    [['', '', ''], 'pass'],
    [[1, 2, 2], 'fail'],
    [[1, 3, 2], 'fail'],
    [[0, 2, 3], 'fail'],
    [[1, 1, 1], 'inconclusive'],
    [[200, 200, 200], 'inconclusive'],
  ])('%j give the verdict %s', async (results, verdict) => {
    const increments = results.map((result, index) => `a,increment,1,${result},${2 * index},${2 * index + 1}`);
    expect(await verdictOf('client,op,value,output,start,end', ...increments, 'b,read,,3,8,9')).toBe(verdict);
  });

  it('may have the names of Redis commands', async () => {
    const history = (read: number) => ['client,op,value,output,start,end', 'a,INCRBY,2,2,1,2', `b,GET,,${read},3,4`];
    expect([await verdictOf(...history(2)), await verdictOf(...history(0))]).toEqual(['pass', 'fail']);
  });

  it('may repeat the amount in events, as in Jepsen', async () => {
    const increment = ['0,invoke,add,1', '0,ok,add,1'];
    const read = ['0,invoke,read,', '0,ok,read,3'];
    expect(await verdictOf('process,type,f,value', ...increment, ...increment, ...increment, ...read)).toBe('pass');
  });
});
