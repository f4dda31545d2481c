// Classifies every option of the Node.js APIs that the simulator implements itself. An option is simulated, has no
// effect that a program could observe, or is refused. The compiler rejects an entry that omits one of Node's options.
import type * as dgram from 'node:dgram';
import type * as dns from 'node:dns';
import type * as fs from 'node:fs';
import type * as http from 'node:http';
import type * as net from 'node:net';
import type * as readline from 'node:readline';
import type * as tls from 'node:tls';
import type * as zlib from 'node:zlib';

/**
 * Maps each unsupported option to the truthy values that are nevertheless accepted. Other keys are allowed, because
 * later versions of Node may add options.
 */
type Refused<Options, Simulated extends keyof Options, WithoutEffect extends keyof Options = never> = Readonly<
  Record<Exclude<keyof Options, Simulated | WithoutEffect>, readonly unknown[]> & Record<string, readonly unknown[]>
>;

type KeepAlive = 'keepAlive' | 'keepAliveInitialDelay';
/** Simulated TLS connections are not encrypted, so the options for certificates and sessions have no effect. */
type Certificates =
  | keyof tls.SecureContextOptions
  | 'secureContext'
  | 'rejectUnauthorized'
  | 'SNICallback'
  | 'requestOCSP'
  | 'enableTrace';
type Terminal = 'completer' | 'history' | 'historySize' | 'removeHistoryDuplicates' | 'escapeCodeTimeout' | 'tabSize';
type StreamOptions = Exclude<
  Parameters<typeof fs.createReadStream>[1] & Parameters<typeof fs.createWriteStream>[1],
  string | undefined
>;

export const REFUSED_OPTIONS = {
  'net.Socket': { fd: [], handle: [], blockList: [] } satisfies Refused<
    net.SocketConstructorOpts,
    'allowHalfOpen' | 'signal' | 'onread' | KeepAlive,
    'readable' | 'writable' | 'noDelay' | 'typeOfService'
  >,
  'net.connect': {
    localAddress: [],
    localPort: [],
    lookup: [],
    family: [4, 'IPv4'],
    blockList: [],
  } satisfies Refused<
    net.TcpSocketConnectOpts,
    'port' | 'host',
    'hints' | 'autoSelectFamily' | 'autoSelectFamilyAttemptTimeout'
  >,
  'net.createServer': { blockList: [] } satisfies Refused<
    net.ServerOpts,
    'allowHalfOpen' | 'pauseOnConnect' | 'highWaterMark' | KeepAlive,
    'noDelay'
  >,
  'server.listen': { path: [], ipv6Only: [], fd: [], handle: [], reusePort: [] } satisfies Refused<
    net.ListenOptions,
    'port' | 'host' | 'signal',
    'backlog' | 'exclusive' | 'readableAll' | 'writableAll'
  >,
  'tls.connect': { socket: [], pskCallback: [] } satisfies Refused<
    tls.ConnectionOptions,
    'host' | 'port' | 'path' | 'lookup' | 'timeout',
    Certificates | 'requestCert' | 'ALPNProtocols' | 'checkServerIdentity' | 'servername' | 'session' | 'minDHSize'
  >,
  'tls.createServer': { requestCert: [], ALPNProtocols: [], ALPNCallback: [], pskCallback: [] } satisfies Refused<
    tls.TlsOptions,
    keyof net.ServerOpts,
    Certificates | 'handshakeTimeout' | 'pskIdentityHint'
  >,
  'http.createServer': {
    insecureHTTPParser: [],
    joinDuplicateHeaders: [],
    uniqueHeaders: [],
    rejectNonStandardBodyWrites: [],
    httpValidation: ['strict'],
    optimizeEmptyRequests: [],
  } satisfies Refused<
    http.ServerOptions,
    | 'IncomingMessage'
    | 'ServerResponse'
    | `${'request' | 'headers' | 'keepAlive'}Timeout`
    | 'keepAliveTimeoutBuffer'
    | 'shouldUpgradeCallback'
    | 'maxHeaderSize'
    | 'requireHostHeader'
    | 'highWaterMark'
    | KeepAlive,
    'noDelay' | 'connectionsCheckingInterval'
  >,
  // The options of the connection are passed on to `net.connect`.
  'http.request': {
    socketPath: [],
    insecureHTTPParser: [],
    joinDuplicateHeaders: [],
    uniqueHeaders: [],
    httpValidation: ['strict'],
  } satisfies Refused<
    Omit<http.ClientRequestArgs, keyof net.TcpNetConnectOpts>,
    | '_defaultAgent'
    | 'agent'
    | 'auth'
    | 'createConnection'
    | 'defaultPort'
    | 'headers'
    | 'hostname'
    | 'maxHeaderSize'
    | 'method'
    | 'path'
    | 'protocol'
    | 'setHost'
    // The client itself refuses the value false.
    | 'setDefaultHeaders'
  >,
  'http.Agent': { proxyEnv: [] } satisfies Refused<
    Omit<http.AgentOptions, keyof net.TcpNetConnectOpts>,
    | 'keepAliveMsecs'
    | `max${'' | 'Total' | 'Free'}Sockets`
    | 'scheduling'
    | 'agentKeepAliveTimeoutBuffer'
    | 'defaultPort'
    | 'protocol'
  >,
  fetch: { dispatcher: [], integrity: [], referrer: ['about:client'] } satisfies Refused<
    RequestInit,
    'method' | 'headers' | 'body' | 'redirect' | 'signal' | 'duplex' | 'mode' | 'cache',
    'keepalive' | 'credentials' | 'referrerPolicy' | 'window'
  >,
  'dgram.createSocket': { lookup: [], reusePort: [], receiveBlockList: [], sendBlockList: [] } satisfies Refused<
    dgram.SocketOptions,
    'type' | 'signal' | 'reuseAddr',
    'ipv6Only' | 'recvBufferSize' | 'sendBufferSize'
  >,
  'socket.bind': { fd: [] } satisfies Refused<dgram.BindOptions, 'port' | 'address', 'exclusive'>,
  'dns.lookup': {} satisfies Refused<dns.LookupOptions, 'family' | 'all', 'hints' | 'order' | 'verbatim'>,
  'a file stream': { fs: [] } satisfies Refused<
    StreamOptions,
    | 'flags'
    | 'encoding'
    | 'fd'
    | 'mode'
    | 'autoClose'
    | 'emitClose'
    | 'start'
    | 'end'
    | 'signal'
    | 'highWaterMark'
    | 'flush'
  >,
  'node:zlib': { info: [], rejectGarbageAfterEnd: [] } satisfies Refused<
    zlib.ZlibOptions,
    'flush' | 'finishFlush' | 'windowBits' | 'level' | 'memLevel' | 'strategy' | 'dictionary' | 'maxOutputLength',
    'chunkSize'
  >,
  'readline.createInterface': { terminal: [], signal: [] } satisfies Refused<
    readline.ReadLineOptions,
    'input',
    'output' | 'prompt' | 'crlfDelay' | Terminal
  >,
  EventEmitter: { captureRejections: [] } satisfies Refused<
    NonNullable<ConstructorParameters<typeof import('node:events')>[0]>,
    never
  >,
  structuredClone: { transfer: [] } satisfies Refused<NonNullable<Parameters<typeof structuredClone>[1]>, never>,
};
