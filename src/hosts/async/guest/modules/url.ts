/** The legacy functions are loaded when they are first used, because every restart evaluates the modules again. */
const legacy =
  (name: string) =>
  (...args: unknown[]) =>
    require('url/url.js')[name](...args);

/** ES modules commonly call this with `import.meta.url` as soon as they are loaded. */
function fileURLToPath(url: string | URL): string {
  const { protocol, pathname } = new URL(url);
  if (protocol === 'file:') return decodeURIComponent(pathname);
  throw Object.assign(new TypeError('The URL must be of scheme file'), { code: 'ERR_INVALID_URL_SCHEME' });
}

export default {
  URL,
  URLSearchParams,
  fileURLToPath,
  parse: legacy('parse'),
  format: legacy('format'),
  resolve: legacy('resolve'),
};
