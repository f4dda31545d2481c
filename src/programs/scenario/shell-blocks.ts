/** Follows the compound commands of the POSIX shell's grammar. */

const CLOSERS: ReadonlyMap<string, string> = new Map([
  ['if', 'fi'],
  ['for', 'done'],
  ['while', 'done'],
  ['until', 'done'],
  ['case', 'esac'],
  ['{', '}'],
]);
/** A word is reserved only at the start of a command, which follows an operator or one of these words. */
const BEFORE_COMMAND = /^(?:[{!]|if|then|elif|else|while|until|do)$/;
const TOKEN = /[\n;&|()]|[^\s;&|()]+/g;

/** Returns the number of blocks that are still open at the end of a text without quotations. */
export function nestingOf(text: string): number {
  const awaited: string[] = [];
  let startsCommand = true;
  for (const token of text.match(TOKEN) ?? []) {
    // The `)` after a pattern of `case` closes nothing, because the innermost block awaits `esac`.
    const closes: boolean = token === awaited.at(-1) && (startsCommand || token === ')');
    if (closes) awaited.pop();
    else if (token === '(') awaited.push(')');
    else if (startsCommand && CLOSERS.has(token)) awaited.push(CLOSERS.get(token)!);
    const isOperator = /^[\n;&|()]$/.test(token);
    startsCommand = closes || isOperator || (startsCommand && BEFORE_COMMAND.test(token));
  }
  return awaited.length;
}
