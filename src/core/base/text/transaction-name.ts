/** The built-in commit protocols identify a transaction by `session.sequence.incarnation`. */
const TRANSACTION_ID = /^(\d+)\.(\d+)\.(\d+)$/;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/**
 * Returns the name under which a transaction is displayed. The first client's transactions are T1, T2 and so on, and
 * the second client's are T1b, T2b and so on. In the coordinator's second incarnation, T2b becomes T2b.2.
 *
 * The name depends only on the ID, so checks, reports and pictures agree without sharing a counter. An ID of any other
 * form is its own name.
 */
export function transactionName(id: unknown): string {
  const match = TRANSACTION_ID.exec(String(id));
  if (match === null) return String(id);
  const [, session, sequence, incarnation] = match;
  return `T${sequence}${inLetters(Number(session))}${incarnation === '1' ? '' : `.${incarnation}`}`;
}

/** Writes a number in base 26, with no digit for 0. */
function inLetters(number: number): string {
  if (number === 0) return '';
  return inLetters(Math.floor(number / LETTERS.length)) + LETTERS[number % LETTERS.length];
}
