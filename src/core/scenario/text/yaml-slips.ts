import type { YAMLError } from 'yaml';

/** A syntax error and its likely fix. */
interface Slip {
  readonly message: string;
  readonly suggestion: string | null;
  /** The corrected line, without its indentation. */
  readonly line?: string;
}

/** Translates the YAML library's grammar errors into messages about common typos, such as a missing colon. */
export function slipOf({ code, message }: Pick<YAMLError, 'code' | 'message'>, line: string): Slip {
  const copied = copiedWith(line);
  const colon = copied === null ? colonIn(code, message, line) : null;
  return colon ?? { message: inWords(code, message), suggestion: copied };
}

function inWords(code: string, message: string): string {
  if (code === 'MULTIPLE_DOCS')
    return 'a file can contain only one scenario, but a second YAML document starts after this line';
  return message.slice(0, 1).toLowerCase() + message.slice(1);
}

/** Detects `protocol raft`, `protocol:raft` and unquoted strings that contain a colon. */
function colonIn(code: string, message: string, line: string): Slip | null {
  if (code === 'BLOCK_AS_IMPLICIT_KEY') {
    const comment = /\s+#.*/.exec(line)?.[0] ?? '';
    const [, key, text = ''] = /^\s*(?:- +)*([\w.-]+): +([^"']+)$/.exec(line.replace(comment, '')) ?? [];
    if (key === undefined) return null;
    if (!/:(\s|$)/.test(text)) {
      return { message: 'the next field is indented further than this one', suggestion: 'Align the two fields.' };
    }
    return {
      message: 'this line has two colons',
      suggestion: 'Quote a string that contains a colon.',
      line: `${key}: ${JSON.stringify(text)}${comment}`,
    };
  }
  const [, key, glued, value] = /^\s*(?:- +)*([A-Za-z][\w-]*)(?:(:)(?=\S)| +|$)(.*)$/.exec(line) ?? [];
  if (!message.startsWith('Implicit') || key === undefined || /:(\s|$)/.test(line)) return null;
  return {
    message: glued === undefined ? 'this line has no colon' : 'a space is missing after the colon',
    suggestion: null,
    line: `${key}: ${value}`.trimEnd(),
  };
}

/** Detects hard-to-see characters and markup in text that was pasted from a web page. */
function copiedWith(line: string): string | null {
  if (/^\s*(```|~~~)/.test(line)) return 'This line is a Markdown code fence. Remove it.';
  const hasOddSpace = /[\u{A0}\u{2007}\u{202F}\u{3000}]/u.test(line);
  return hasOddSpace ? 'This line contains a non-breaking space. Replace it with a regular space.' : null;
}
