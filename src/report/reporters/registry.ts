import { baseline } from './baseline.ts';
import { csv } from './csv.ts';
import { usual } from './default-text.ts';
import { github } from './github.ts';
import { html } from './html.ts';
import { json } from './json.ts';
import { junit } from './junit.ts';
import { markdown } from './markdown.ts';
import { ndjson } from './ndjson.ts';
import type { Reporter } from './reporter.ts';
import { verbose } from './verbose.ts';

/** The reporters that `--reporter` accepts, in display order. The first reporter is the default. */
export const reporters: readonly Reporter[] = [
  usual,
  verbose,
  json,
  ndjson,
  junit,
  github,
  markdown,
  html,
  csv,
  baseline,
];
