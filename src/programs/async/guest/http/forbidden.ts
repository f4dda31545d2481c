// The requests that Node's `fetch` rejects before it connects.
import { isFieldText, isToken } from './arguments.ts';

/** The ports of other protocols, which the Fetch standard calls bad ports. */
const BAD_PORTS = new Set(
  (
    '1 7 9 11 13 15 17 19 20 21 22 23 25 37 42 43 53 69 77 79 87 95 101 102 103 104 109 110 111 113 115 117 119 123 ' +
    '135 137 139 143 161 179 389 427 465 512 513 514 515 526 530 531 532 540 548 554 556 563 587 601 636 989 990 993 ' +
    '995 1719 1720 1723 2049 3659 4045 4190 5060 5061 6000 6566 6665 6666 6667 6668 6669 6679 6697 10080'
  ).split(' '),
);

/** Returns the cause with which a request fails, or null if it may be sent. */
export function whyForbidden(port: string, headers: readonly (readonly [string, string])[]): Error | null {
  if (BAD_PORTS.has(port)) return new Error('bad port');
  const error = (message: string, name: string, code: string) => Object.assign(new Error(message), { name, code });
  for (const [name, value] of headers) {
    if (name === 'expect') return error('expect header not supported', 'NotSupportedError', 'UND_ERR_NOT_SUPPORTED');
    const isOwnedByClient =
      name === 'connection'
        ? !value.split(',').every((token) => isToken(token.trim()))
        : /^(keep-alive|upgrade|transfer-encoding)$/.test(name);
    const isMalformed = !isFieldText(value) || (name === 'content-length' && !/^\d+$/.test(value));
    if (isOwnedByClient || isMalformed)
      return error(`invalid ${name} header`, 'InvalidArgumentError', 'UND_ERR_INVALID_ARG');
  }
  return null;
}
