// What the fields of a table mean, judged by the verdict of a correct history and of its faulty twin.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/tools/check/node/index.ts';
import { temporaryDirectory } from '../../cli/binary.ts';

function resultOf(...lines: readonly string[]) {
  const file = join(temporaryDirectory(), 'history.csv');
  writeFileSync(file, lines.join('\n'));
  return checkHistory(file);
}

async function verdictOf(...lines: readonly string[]): Promise<string> {
  return (await resultOf(...lines)).verdict;
}

describe('the outcome of a write', () => {
  it.each([
    ['ok,error', 'true,', 'false,timeout', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,connection reset by peer', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,read ECONNRESET', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,password reset required', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,too many connections; reset in 60s', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,conflict', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,lock wait timeout; transaction rolled back', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,connect ECONNREFUSED 10.0.0.1:2379', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,canceling statement due to lock timeout', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,ConnectionLoss', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,Connection terminated unexpectedly', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,timeout; the transaction may have been rolled back', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,502 Bad Gateway', 'pass', 'inconclusive'],
    ['outcome,error', 'ok,', 'fail,502 Bad Gateway', 'pass', 'fail'],
    ['outcome,error', 'ok,', 'info,502 Bad Gateway', 'pass', 'pass'],
    ['outcome,error', 'ok,', 'fail,timeout', 'pass', 'fail'],
    ['outcome', 'committed', 'ROLLED_BACK', 'pass', 'fail'],
    ['cache_refresh', 'ok', 'failed', 'inconclusive', 'inconclusive'],
    ['resolution', '', 'rolled-back', 'inconclusive', 'inconclusive'],
    ['resolution', 'committed', 'timed out', 'inconclusive', 'pass'],
    ['resolution', 'committed', 'discarded', 'fail', 'inconclusive'],
    ['status,resolution', 'ok,committed', 'ok,rolled-back', 'fail', 'inconclusive'],
    ['status,reason', 'ok,', 'fail,conflict', 'pass', 'fail'],
    ['succeeded', 'true', 'false', 'pass', 'fail'],
    ['accepted', 'true', 'false', 'pass', 'fail'],
    ['acked', 'true', 'false', 'pass', 'inconclusive'],
    ['ack', 'true', 'false', 'pass', 'inconclusive'],
    ['is_acknowledged', 'true', 'false', 'pass', 'inconclusive'],
    ['acked,error', 'true,', 'false,timeout', 'pass', 'pass'],
    ['is_committed,error', 'true,', 'false,timeout', 'pass', 'pass'],
    ['ok,error,http', 'true,,200', 'false,rejected,504', 'pass', 'inconclusive'],
    ['ok,error,http', 'true,,200', 'false,rejected,409', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,PUT /x?timeout=5s: conflict', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,PUT /x?timeout=5s: deadline exceeded', 'pass', 'pass'],
    ['ok,url', 'true,/x?timeout=5s', 'false,/x?timeout=5s', 'pass', 'fail'],
    ['committed,timedOut', 'true,false', 'false,true', 'inconclusive', 'inconclusive'],
    ['ok,error', 'true,', 'false,409 Conflict for url: http://kv/config/timeout', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,etcdctl --command-timeout=5s returned 1', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,compare failed for session.timeout', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,canceling statement due to statement timeout', 'pass', 'inconclusive'],
    ['ok,error', 'true,', 'false,could not serialize access due to concurrent update', 'pass', 'fail'],
    ['ok,error', 'true,', 'false,read tcp 10.0.0.1:2379: i/o timeout', 'pass', 'pass'],
    ['ok,error', 'true,', 'false,Read timed out. (read timeout=5)', 'pass', 'pass'],
    ['committed,error', 'true,', 'false,timeout; rolled back', 'pass', 'fail'],
    ['committed,error', 'true,', 'false,502 Bad Gateway', 'pass', 'inconclusive'],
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

describe('a successful write that no read saw', () => {
  it.each([
    ['ok,acked', 'true,true', 'true,false', 'inconclusive'],
    ['ok,acked', 'true,true', 'true,true', 'fail'],
    ['ok,timedOut', 'true,false', 'true,true', 'inconclusive'],
    ['ok,timedOut', 'true,false', 'true,false', 'fail'],
    ['ok,status', 'true,200', 'true,504', 'inconclusive'],
    ['ok,status', 'true,404', 'true,200', 'fail'],
    ['ok,error', 'true,', 'true,request timed out', 'inconclusive'],
    ['statusCode', '200', '409', 'inconclusive'],
    ['statusCode', '200', '201', 'fail'],
    ['ok,latencyMs', 'true,12', 'true,504', 'fail'],
    ['ok,phase', 'true,warm-up', 'true,timeout', 'fail'],
    ['ok,cached', 'true,true', 'true,false', 'fail'],
  ])('under %s, with %j as usual and %j, gives the verdict %s', async (names, usual, ofWrite, verdict) => {
    const rows = [`a,write,1,1,2,${usual}`, `a,write,2,3,4,${ofWrite}`, `b,read,1,5,6,${usual}`];
    expect(await verdictOf(`client,op,value,start,end,${names}`, ...rows)).toBe(verdict);
  });
});

describe('outcomes with two readings', () => {
  it('blame a read that neither reading allows', async () => {
    const allowed = ['a,write,1,1,2,false,502 Bad Gateway', 'b,read,1,3,4,true,'];
    const stale = ['b,write,2,5,6,true,', 'b,write,3,7,8,true,', 'c,read,2,9,10,true,'];
    const { text } = await resultOf('client,op,value,start,end,ok,error', ...allowed, ...stale);
    expect(text).toContain("c's read returned 2 (line 6)");
  });

  it.each([
    ['cache_refresh', 'ok', 'failed'],
    ['ok,error', 'true,', 'false,fetch failed'],
    ['ok,reason', 'true,', 'false,timeout'],
    ['acked', 'true', 'false'],
  ])('under %s, leave a verdict that both readings share', async (names, usual, ofWrite) => {
    const reading = (value: number) =>
      verdictOf(
        `client,op,value,start,end,${names}`,
        `a,write,1,1,2,${usual}`,
        `a,write,2,3,4,${usual}`,
        `b,read,${value},5,6,${usual}`,
        `a,write,3,7,8,${ofWrite}`,
      );
    expect([await reading(1), await reading(2)]).toEqual(['fail', 'pass']);
  });

  it.each([
    ['ok,error', 'true,', 'false,fetch failed', 'inconclusive'],
    ['ok,error', 'true,', 'false,rolled back', 'fail'],
    ['ok,message', 'true,', 'false,request timed out', 'inconclusive'],
    ['ok,timedOut', 'true,false', 'false,true', 'inconclusive'],
    ['ok,timedOut', 'true,false', 'false,false', 'fail'],
    ['ok,status', 'true,200', 'false,504', 'inconclusive'],
    ['ok,status', 'true,200', 'false,409', 'fail'],
    ['committed,code', 'true,200', 'false,504', 'inconclusive'],
    ['committed,code', 'true,200', 'false,409', 'fail'],
    ['ok,status_code', 'true,200.0', 'false,500.0', 'inconclusive'],
    ['ok,message', 'true,', 'false,Request failed with status code 504', 'inconclusive'],
    ['ok,res', 'true,', 'false,"{""statusCode"":504}"', 'inconclusive'],
    ['ok,options', 'true,', 'false,"{""timeout"":5000}"', 'fail'],
    ['ok,message', 'true,', 'false,timeout=5s exceeded', 'inconclusive'],
    ['ok,path', 'true,', 'false,/config/timeout', 'fail'],
    ['ok,latencyMs', 'true,12', 'false,504', 'fail'],
    ['ok,timed_out', 'true,0', 'false,1', 'inconclusive'],
    ['ok,timeout', 'true,1', 'false,1', 'fail'],
    ['ok,message', 'true,', 'false,quota exceeded', 'fail'],
    ['acked', 'true', 'false', 'inconclusive'],
    ['previous', 'committed', 'aborted', 'inconclusive'],
  ])('under %s, with %j and %j, make a transaction that was read %s', async (names, usual, ofWrite, verdict) => {
    const rows = [`a,txn,"[[""append"",1,7]]",1,2,${ofWrite}`, `b,txn,"[[""r"",1,[7]]]",3,4,${usual}`];
    expect(await verdictOf(`client,op,value,start,end,${names}`, ...rows)).toBe(verdict);
  });

  it.each([
    ['"{""status"":504}"', 'inconclusive'],
    ['"{""status"":409}"', 'fail'],
    ['504', 'inconclusive'],
    ['409', 'fail'],
    ['HTTP/1.1 504', 'inconclusive'],
    ['HTTP/1.1 409', 'fail'],
    ['timeout', 'inconclusive'],
  ])('with the response %s, make a write that was read %s', async (response, verdict) => {
    const rows = [`a,write,1,1,2,false,${response}`, 'b,read,,3,4,true,1'];
    expect(await verdictOf('client,op,value,start,end,ok,response', ...rows)).toBe(verdict);
  });
});

describe('a counter with keys', () => {
  it.each([
    ['x', 1, 'inconclusive'],
    ['x', 0, 'fail'],
    ['x', 2, 'inconclusive'],
    ['', 1, 'fail'],
  ])('whose read of %j returns %i gives the verdict %s', async (key, value, verdict) => {
    const rows = ['a,increment,x,1,1,2', 'a,increment,y,1,3,4', `b,read,${key},${value},5,6`];
    expect(await verdictOf('client,op,key,value,start,end', ...rows)).toBe(verdict);
  });
});

describe('the results of three successive increments', () => {
  it.each([
    [[1, 2, 3], 'pass'],
    [[0, 1, 2], 'pass'],
    [['', '', ''], 'pass'],
    [[1, 2, 2], 'fail'],
    [[1, 3, 2], 'fail'],
    [[1, 1, 3], 'fail'],
    [[2, 3, 4], 'inconclusive'],
    [[1041, 1045, 1046], 'inconclusive'],
    [[1041, 1041, 1046], 'inconclusive'],
    [[1, 1, 1], 'inconclusive'],
    [[200, 200, 200], 'inconclusive'],
  ])('%j give the verdict %s', async (results, verdict) => {
    const increments = results.map((result, index) => `a,increment,1,${result},${2 * index},${2 * index + 1}`);
    expect(await verdictOf('client,op,value,output,start,end', ...increments, 'b,read,,3,8,9')).toBe(verdict);
  });

  it('may be revisions within the range of the counter, which do not excuse a lost increment', async () => {
    const increments = ['a,increment,5,1,1,2', 'a,increment,5,2,3,4', 'a,increment,5,3,5,6'];
    const reading = (value: number) =>
      verdictOf('client,op,value,output,start,end', ...increments, `b,read,,${value},8,9`);
    expect([await reading(15), await reading(10)]).toEqual(['inconclusive', 'fail']);
  });

  it.each([
    [[1, 1, 2], 'inconclusive'],
    [[5, 5, 15], 'fail'],
  ])('%j are totals only if sums of the amounts can give them', async (results, verdict) => {
    const increments = results.map((result, index) => `c${index},increment,5,${result},1,2`);
    expect(await verdictOf('client,op,value,output,start,end', ...increments, 'b,read,,15,8,9')).toBe(verdict);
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
