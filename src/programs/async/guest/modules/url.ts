import { codedError } from './errors.ts';
import { onDemand } from './support.ts';

/** ES modules commonly call this with `import.meta.url` as soon as they are loaded. */
function fileURLToPath(url: string | URL): string {
  const { protocol, pathname } = new URL(url);
  if (protocol === 'file:') return decodeURIComponent(pathname);
  throw codedError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file', TypeError);
}

const url = { URL, URLSearchParams, fileURLToPath };
const ported = () => require('unenv/node/url');
onDemand(url, 'Url', () => ported().Url);
// These are loaded when they are first called, because every restart evaluates the modules again.
for (const name of [
  'parse',
  'format',
  'resolve',
  'pathToFileURL',
  'urlToHttpOptions',
  'domainToASCII',
  'domainToUnicode',
])
  Object.assign(url, { [name]: (...args: unknown[]) => ported()[name](...args) });

export default url;
