import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

const types = { '(': 'invoke', ')': 'ok', '!': 'fail', '?': 'info' } as const;

/**
 * Parses a history with one event per word: the process, then `(` for invoke, `)` for ok, `!` for fail or `?` for info,
 * then the operation, its JSON value and `@key`. An example is `0(write:1 0)write 1(read@y`. Events are one millisecond
 * apart.
 */
export function history(text: string): HistoryEvent[] {
  return text.split(' ').map((word, index) => {
    const [, process, sign, f, value, key] = /^(\d+)([()!?])([a-z]+)(?::([^@]+))?(?:@(.+))?$/.exec(word)!;
    return {
      process: Number(process),
      type: types[sign as keyof typeof types],
      f: f!,
      key: key ?? 'x',
      value: value === undefined ? null : (JSON.parse(value) as unknown),
      timeUs: (index + 1) * 1000,
    };
  });
}

/** Parses sequential operations that each complete immediately, such as `0write:1 1read:1`. */
export function oneByOne(text: string): HistoryEvent[] {
  const words = text.split(' ').flatMap((word) => {
    const [, process, f, value = '', key = ''] = /^(\d+)([a-z]+)(:[^@]+)?(@.+)?$/.exec(word)!;
    const isRead = f === 'read' || f === 'get' || f === 'dequeue';
    return [`${process}(${f}${isRead ? '' : value}${key}`, `${process})${f}${isRead ? value : ''}${key}`];
  });
  return history(words.join(' '));
}
