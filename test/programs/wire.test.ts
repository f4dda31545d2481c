import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../src/core/sim/message.ts';
import { Draws } from '../../src/core/sim/random/draws.ts';
import { randomStream } from '../../src/core/sim/random/random.ts';
import { Conversation, Conversations } from '../../src/programs/wire/conversations.ts';
import { timelineRows } from '../../src/report/counterexample/format-timeline.ts';
import { sized } from '../size.ts';

type Side = 'client' | 'server';
/** What one side sends, and the rows that this must produce. */
type Turn = readonly [side: Side, bytes: string, ...texts: string[]];

const CASES = sized(60, 2000);
const drawsOf = (seed: number) => new Draws(randomStream(String(seed), 'wire'));
const integer = (draws: Draws, below: number) => Math.floor(draws.between(0, below));
const several = <Item>(draws: Draws, most: number, make: (at: number) => Item) =>
  Array.from({ length: 1 + integer(draws, most) }, (_, at) => make(at));
const word = (draws: Draws) => several(draws, 9, () => draws.pick([...'abcxyz019'])).join('');
const noise = (draws: Draws, most: number) =>
  several(draws, most, () => String.fromCharCode(integer(draws, 256))).join('');
const bigEndian = (value: number, size: number) =>
  Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex').toString('latin1');

function httpTurns(draws: Draws): Turn[] {
  const requests = several(draws, 4, () => ({
    line: `${draws.pick(['PUT', 'HEAD'])} /${word(draws)}`,
    body: word(draws),
  }));
  const sent = requests.map(({ line, body }) => `${line} HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
  const responses = requests.map(({ line }): Turn => {
    const [status, body] = [draws.pick([200, 404, 503]), word(draws)];
    const head = `HTTP/1.1 ${status} X\r\n`;
    if (line.startsWith('HEAD')) return ['server', `${head}Content-Length: 9\r\n\r\n`, `${line} → ${status}`];
    if (draws.chance(0.5))
      return ['server', `${head}content-length:${body.length}\r\n\r\n${body}`, `${line} → ${status} ${body}`];
    const chunks = several(draws, 3, () => `\0${noise(draws, 40)}`).map(
      (each) => `${each.length.toString(16)}\r\n${each}\r\n`,
    );
    return ['server', `${head}Transfer-Encoding: chunked\r\n\r\n${chunks.join('')}0\r\n\r\n`, `${line} → ${status}`];
  });
  return [['client', sent.join(''), ...requests.map(({ line, body }) => `${line} ${body}`)], ...responses];
}

function frame(first: number, payload: string, mask: string): string {
  const [{ length }, bit] = [payload, mask === '' ? 0 : 0x80];
  const size = length < 126 ? bigEndian(bit + length, 1) : bigEndian(bit + 126, 1) + bigEndian(length, 2);
  const masked = Buffer.from(payload, 'latin1').map((byte, at) => byte ^ mask.charCodeAt(at % 4));
  return bigEndian(first, 1) + size + mask + Buffer.from(masked).toString('latin1');
}

const HANDSHAKE: readonly Turn[] = [
  ['client', 'GET /ws HTTP/1.1\r\nUpgrade: websocket\r\n\r\n', 'GET /ws'],
  ['server', 'HTTP/1.1 101 Switching Protocols\r\nUpgrade: WebSocket\r\n\r\n', 'GET /ws → 101'],
];

function webSocketTurns(draws: Draws): Turn[] {
  const messages = several(draws, 6, (): Turn => {
    const side = draws.pick(['client', 'server'] as const);
    const mask = side === 'client' ? noise(draws, 4).padEnd(4, 'm') : '';
    const [start, end] = [word(draws), word(draws).repeat(draws.pick([1, 200]))];
    const text = (start + end).replace(/^(.{100}).+/, '$1…');
    // A ping may come between the fragments of a message.
    const fragments = frame(0x01, start, mask) + frame(0x89, 'ping', mask) + frame(0x80, end, mask);
    return [side, draws.chance(0.5) ? fragments : frame(0x81, start + end, mask), `WebSocket ${text}`];
  });
  return [
    ...HANDSHAKE,
    ...messages,
    ['server', frame(0x88, `${bigEndian(1011, 2)}bug`, ''), 'WebSocket close 1011 bug'],
  ];
}

const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;
const array = (...words: readonly string[]) => `*${words.length}\r\n${words.map(bulk).join('')}`;

function redisTurns(draws: Draws): Turn[] {
  const commands = several(draws, 6, () => ['GET', word(draws)]);
  const replies = commands.map((words): Turn => {
    const [command, value] = [words.join(' '), word(draws)];
    return draws.pick<Turn>([
      ['server', bulk(`${value}\r\n+x`), `${command} → ${value} +x`],
      ['server', '$-1\r\n', `${command} → nil`],
      ['server', `-ERR ${value}\r\n`, `ERR ${value} ← ${command}`],
      ['server', `*2\r\n:1\r\n%1\r\n+k\r\n${bulk(value)}`, `${command} → [1, [k, ${value}]]`],
      ['server', `>2\r\n+invalidate\r\n+k\r\n+OK\r\n`, '[invalidate, k]', `${command} → OK`],
    ]);
  });
  return [
    ['client', commands.map((words) => array(...words)).join(''), ...commands.map((words) => words.join(' '))],
    ...replies,
  ];
}

const pg = (type: string, body = '') => type + bigEndian(body.length + 4, 4) + body;
const values = (value: string) => bigEndian(1, 2) + bigEndian(value.length, 4) + value;

function postgresTurns(draws: Draws): Turn[] {
  const [ready, error] = [pg('Z', 'I'), pg('E', 'SERROR\0C23505\0Mduplicate key\0\0')];
  const statements = several(draws, 5, (): Turn[] => {
    const value = word(draws);
    const [sql, failed] = [`select '${value}'`, `ERROR: duplicate key ← select '${value}'`];
    const execute = pg('B', `\0s\0\0\0${values(value)}\0\0`) + pg('E', '\0\0\0\0\0');
    const rows = pg('D', values(value)) + pg('C', 'SELECT 1\0');
    const selected = `${sql} → SELECT 1 (${value})`;
    const asked = draws.pick([pg('Q', `select\n  '${value}'\0`), execute + pg('S')]);
    return draws.pick<Turn[]>([
      [
        ['client', asked, sql],
        ['server', rows + ready, selected],
      ],
      [
        ['client', asked, sql],
        ['server', error + ready, failed],
      ],
      [
        ['client', execute.repeat(3) + pg('S'), sql, sql, sql],
        ['server', rows + error + ready, selected, failed, `${sql} → skipped`],
      ],
    ]);
  });
  const refusedTls: Turn[] = [
    ['client', pg('', bigEndian(80_877_103, 4))],
    ['server', 'N'],
  ];
  return [
    ...(draws.chance(0.5) ? refusedTls : []),
    ['client', pg('', '\0\x03\0\0user\0app\0\0')],
    ['server', pg('R', '\0\0\0\0') + ready],
    ['client', pg('P', 's\0select $1\0\0\0') + pg('S')],
    ['server', pg('1') + ready],
    ...statements.flat(),
  ];
}

/** The first segment stays long enough to show the protocol. */
function segmentsOf(draws: Draws, bytes: string, isFirst: boolean): string[] {
  const cut = (isFirst ? 40 : 1) + integer(draws, draws.pick([3, 30, 3000]));
  return bytes.length <= cut ? [bytes] : [bytes.slice(0, cut), ...segmentsOf(draws, bytes.slice(cut), false)];
}

function textsOf(...turns: readonly Turn[]): readonly string[] {
  const conversation = new Conversation();
  return turns.flatMap(([side, bytes]) => conversation.read(side, bytes).map(({ text }) => text));
}

describe.each(Object.entries({ httpTurns, webSocketTurns, redisTurns, postgresTurns }))('%s', (_, turnsOf) => {
  it('are decoded in the same way wherever the segments end', () => {
    for (let seed = 1; seed <= CASES; seed += 1) {
      const draws = drawsOf(seed);
      const turns = turnsOf(draws);
      const cut = turns.flatMap(([side, bytes], at) =>
        segmentsOf(draws, bytes, at === 0).map((part): Turn => [side, part]),
      );
      expect(textsOf(...cut), `seed ${seed}`).toEqual(turns.flatMap(([, , ...texts]) => texts));
    }
  });

  it('give short lines and no exception if their bytes are damaged', () => {
    for (let seed = 1; seed <= CASES; seed += 1) {
      const draws = drawsOf(seed);
      const damaged = turnsOf(draws).map(([side, bytes]): Turn => {
        const at = integer(draws, 3 * bytes.length);
        return [side, at < bytes.length ? bytes.slice(0, at) + noise(draws, 3) + bytes.slice(at + 2) : bytes];
      });
      for (const text of textsOf(...damaged)) expect(text, `seed ${seed}`).toMatch(/^[^\n]{0,400}$/);
    }
  });
});

it('reads the masked and the fragmented example of RFC 6455, section 5.7', () => {
  const bytes = (hex: string) => Buffer.from(hex, 'hex').toString('latin1');
  const turns: Turn[] = [
    ['client', bytes('818537fa213d7f9f4d5158')],
    ['server', bytes('010348656c80026c6f')],
  ];
  expect(textsOf(...HANDSHAKE, ...turns).slice(2)).toEqual(['WebSocket Hello', 'WebSocket Hello']);
});

it('marks the segments that continue a long line of text', () => {
  const full = 'x'.repeat(1460);
  const texts = textsOf(
    ['client', full],
    ['client', 'end\n'],
    ['client', 'get'],
    ['client', `${full}\n`],
    ['client', 'quit'],
  );
  expect(texts.map((text) => text.replace(/x+…/, 'x'))).toEqual(['x', 'the continuation …end', 'get', 'x', 'quit']);
});

it('does not take a published message for the reply to a command', () => {
  const replies = array('subscribe', 'a') + array('subscribe', 'b') + array('message', 'a', 'hi') + array('pong');
  expect(textsOf(['client', array('SUBSCRIBE', 'a', 'b') + array('PING')], ['server', replies]).slice(2)).toEqual([
    ...['SUBSCRIBE a b → [subscribe, a]', '[subscribe, b]', '[message, a, hi]', 'PING → [pong]'],
  ]);
});

describe('a timeline', () => {
  /** Sends and delivers each segment twice, as if its acknowledgement had been lost. */
  function timelineOf(turns: readonly Turn[], verbose = false) {
    const [conversations, sent] = [new Conversations(), { client: 0, server: 0 }];
    const segments = [
      ['client', { type: 'TcpOpen', $seq: 0 }] as const,
      ['server', { type: 'TcpAccept' }] as const,
      ...turns.map(([side, $bytes]) => [side, { type: 'TcpData', $seq: ++sent[side], data: { $bytes } }] as const),
    ];
    const rows = segments.flatMap(([side, segment]) => {
      const [from, to] = side === 'client' ? [0, 1] : [1, 0];
      const message = { ...segment, $from: 7 + from!, $to: 7 + to! };
      return ['send', 'deliver', 'send', 'deliver'].map((kind) => ({
        ...{ timeUs: 0, kind, node: `n${kind === 'send' ? from : to}`, from: `n${from}`, to: `n${to}`, message },
        decoded: conversations.follow(kind, from as NodeId, to as NodeId, message),
      }));
    });
    return timelineRows(rows, { verbose }).map(({ node, text, note }) => `${node} ${text} (${note})`);
  }

  it('has one row for each command, including one that is never answered', () => {
    const commands = array('INCR', 'a') + array('INCR', 'b') + array('BLPOP', 'c', '0');
    expect(
      timelineOf([
        ['client', commands],
        ['server', ':1\r\n-ERR not a number\r\n'],
      ]),
    ).toEqual([
      'n1 receives BLPOP c 0 (from n0, never answered)',
      'n1 INCR a → 1 (for n0)',
      'n1 ERR not a number ← INCR b (for n0)',
    ]);
  });

  it('shows the text of an unknown protocol, and the printable parts of binary data only on request', () => {
    const turns: Turn[] = [
      ['client', 'put a\x09b\n'],
      ['server', '\0\x01stored\xff'],
    ];
    expect(timelineOf(turns)).toEqual(['n1 receives put a b (from n0)']);
    expect(timelineOf(turns, true)).toContain('n0 receives TcpData from n1 ((9 bytes) stored)');
  });
});
