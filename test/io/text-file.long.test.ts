import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readText, TextReader } from '../../src/io/text-file.ts';
import { passing, splitbrain, temporaryDirectory } from '../cli/binary.ts';

const text = 'scenario: a\r\nabout: naïve 日本 😀\r\nprotocol: raft\r\n';

function utf16(content: string, order: 'LE' | 'BE', mark = '\u{FEFF}'): Buffer {
  const bytes = Buffer.from(mark + content, 'utf16le');
  return order === 'LE' ? bytes : bytes.swap16();
}

const ENCODINGS: readonly (readonly [string, Buffer])[] = [
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a mark', Buffer.from(`\u{FEFF}${text}`)],
  ['UTF-16, as PowerShell writes it', utf16(text, 'LE')],
  ['UTF-16, the high byte first', utf16(text, 'BE')],
];

const latin = Buffer.from('one\ntwo\ncaf\u{E9}\nfour\n', 'latin1');

function fileWith(bytes: Buffer | string): string {
  const file = join(temporaryDirectory(), 'any.txt');
  writeFileSync(file, bytes);
  return file;
}

function inPieces(bytes: Buffer, size: number): string {
  const reader = new TextReader();
  let text = '';
  for (let at = 0; at < bytes.length; at += size) text += reader.read(bytes.subarray(at, at + size));
  return text + reader.end();
}

describe('text from files', () => {
  it.each(ENCODINGS)('%s is read whole', (_name, bytes) => {
    expect(readText(fileWith(bytes))).toBe(text);
  });

  it.each(ENCODINGS)('%s is read incrementally with any chunk size', (_name, bytes) => {
    for (const size of [3, 4, 7, 1000]) expect(inPieces(bytes, size)).toBe(text);
  });

  it.each([
    ['', ''],
    ['a', 'a'],
    ['\u{FEFF}', ''],
  ])('the short text %j is read unchanged', (content, read) => {
    expect(readText(fileWith(content))).toBe(read);
    expect(inPieces(Buffer.from(content), 1)).toBe(read);
  });

  it('classic Mac OS line endings are accepted', () => {
    expect(readText(fileWith('a: 1\rb: 2\r'))).toBe('a: 1\nb: 2\n');
    expect(readText(fileWith('a: 1\r\nb: 2'))).toBe('a: 1\r\nb: 2');
  });

  it.each(['LE', 'BE'] as const)('UTF-16%s without a mark is refused with that cause', (order) => {
    expect(() => readText(fileWith(utf16(text, order, '')))).toThrow('UTF-16 without a byte order mark');
  });

  it('names the line that has an invalid encoding', () => {
    expect(() => readText(fileWith(latin))).toThrow(/any\.txt:3: this line is not valid UTF-8/);
    for (const size of [1, 5, 1000]) expect(() => inPieces(latin, size)).toThrow('this line is not valid UTF-8');
    const halfACharacter = Buffer.concat([utf16('one\ntwo\n', 'LE'), Buffer.from([0x3d, 0xd8, 0x41, 0x00])]);
    expect(() => readText(fileWith(halfACharacter))).toThrow(/any\.txt:3: this line is not valid UTF-16/);
    const utf32 = Buffer.from('fffe0000610000000a000000', 'hex');
    expect(() => readText(fileWith(utf32))).toThrow(/any\.txt:1: .*UTF-32/);
  });
});

describe('files with unusual names and encodings', () => {
  it('are found regardless of the case of their extension, and read as UTF-16', () => {
    const directory = temporaryDirectory();
    mkdirSync(join(directory, 'all'));
    for (const name of ['a.yaml', 'B.YAML', 'c.yml', 'D.YML']) writeFileSync(join(directory, 'all', name), passing);
    writeFileSync(join(directory, 'all', 'e.Yaml'), utf16(passing, 'LE'));
    const { code, stdout } = splitbrain(['validate', 'all'], { directory });
    expect(code).toBe(0);
    expect(stdout.match(/all\/\S+/g)).toEqual(['all/B.YAML', 'all/D.YML', 'all/a.yaml', 'all/c.yml', 'all/e.Yaml']);
  });

  it('may be histories, reports and artifacts in UTF-16', () => {
    const directory = temporaryDirectory();
    const history =
      '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n';
    writeFileSync(join(directory, 'h.ndjson'), utf16(history, 'LE'));
    const checked = splitbrain(['check', 'h.ndjson', '--model', 'register'], { directory });
    expect(checked.stdout + checked.stderr).toContain('1 operation');
    // Both are rejected for their content, not their encoding.
    writeFileSync(join(directory, 'r.json'), utf16('{"kind":"other"}', 'LE'));
    expect(splitbrain(['merge', 'r.json'], { directory }).stderr).toContain('r.json is not a splitbrain report');
    expect(splitbrain(['replay', 'r.json'], { directory }).stderr).toContain('r.json is not a failure artifact');
  });

  it('are rejected with a line number if the encoding is unsupported', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'a.yaml'), latin);
    const commands = [
      ['validate', 'a.yaml'],
      ['run', 'a.yaml'],
      ['replay', 'a.yaml', '--seed', '1'],
      ['check', 'a.yaml', '--model', 'register'],
    ];
    for (const command of commands) {
      const { code, stderr } = splitbrain(command, { directory });
      expect([code, stderr]).toEqual([2, expect.stringMatching(/a\.yaml:3: this line is not valid UTF-8/)]);
    }
  });
});
