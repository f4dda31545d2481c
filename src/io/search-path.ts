import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** On Windows, `go` stands for `go.exe` or for a file with another extension in PATHEXT. */
export function isInPath(program: string, { PATH = '', PATHEXT = '' } = process.env): boolean {
  const names = [program, ...PATHEXT.split(';').map((extension) => program + extension.toLowerCase())];
  return PATH.split(delimiter).some((each) => names.some((name) => existsSync(join(each, name))));
}
