import { baseline } from './baseline.js';
import { csv } from './csv.js';
import { usual } from './default-text.js';
import { github } from './github.js';
import { html } from './html.js';
import { json } from './json.js';
import { junit } from './junit.js';
import { markdown } from './markdown.js';
import { ndjson } from './ndjson.js';
import type { Reporter } from './reporter.js';
import { verbose } from './verbose.js';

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
