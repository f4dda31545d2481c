import { type ChildProcess, spawn } from 'node:child_process';
import { fileURLToPath, pathToFileURL } from 'node:url';

const server = fileURLToPath(
  new URL('../../../node_modules/yaml-language-server/bin/yaml-language-server', import.meta.url),
);

export interface Diagnostic {
  readonly message: string;
  readonly range: { readonly start: { readonly line: number } };
}

interface Message {
  readonly id?: number;
  readonly method?: string;
  readonly params?: Readonly<Record<string, unknown>>;
  readonly result?: unknown;
}

/** A client for the YAML language server, which the VS Code YAML extension uses. */
export class Editor {
  private readonly process: ChildProcess;
  private readonly answers = new Map<number, (result: unknown) => void>();
  private readonly diagnosed = new Map<string, (diagnostics: readonly Diagnostic[]) => void>();
  private received = Buffer.alloc(0);
  private requests = 0;

  constructor() {
    this.process = spawn(process.execPath, [server, '--stdio'], { stdio: ['pipe', 'pipe', 'inherit'] });
    this.process.stdout!.on('data', (chunk: Buffer) => this.receive(chunk));
  }

  async start(): Promise<void> {
    await this.request('initialize', { processId: process.pid, rootUri: null, capabilities: {} });
    this.send({ method: 'initialized', params: {} });
  }

  /** Returns the diagnostics for a file with this text. The file need not exist, because only its path matters. */
  open(path: string, text: string): Promise<readonly Diagnostic[]> {
    const uri = pathToFileURL(path).href;
    return new Promise((resolve) => {
      this.diagnosed.set(uri, resolve);
      this.send({
        method: 'textDocument/didOpen',
        params: { textDocument: { uri, languageId: 'yaml', version: 1, text } },
      });
    });
  }

  /** Returns the completions at a position in an open file. Line and column are 0-based. */
  async complete(path: string, line: number, character: number): Promise<readonly string[]> {
    const textDocument = { uri: pathToFileURL(path).href };
    const answer = await this.request('textDocument/completion', { textDocument, position: { line, character } });
    return (answer as { readonly items: readonly { readonly label: string }[] }).items.map(({ label }) => label);
  }

  close(): void {
    this.process.kill();
  }

  private request(method: string, params: Message['params'] & {}): Promise<unknown> {
    this.requests += 1;
    const id = this.requests;
    return new Promise((resolve) => {
      this.answers.set(id, resolve);
      this.send({ id, method, params });
    });
  }

  private send(message: Message): void {
    const text = JSON.stringify({ jsonrpc: '2.0', ...message });
    this.process.stdin!.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
  }

  private receive(chunk: Buffer): void {
    this.received = Buffer.concat([this.received, chunk]);
    for (;;) {
      const head = this.received.indexOf('\r\n\r\n');
      const length = Number(/Content-Length: (\d+)/.exec(this.received.toString('latin1', 0, head))?.[1]);
      const end = head + 4 + length;
      if (head < 0 || this.received.length < end) return;
      this.take(JSON.parse(this.received.toString('utf8', head + 4, end)));
      this.received = this.received.subarray(end);
    }
  }

  private take({ id, method, params, result }: Message): void {
    if (method === 'textDocument/publishDiagnostics') {
      const { uri, diagnostics } = params as { readonly uri: string; readonly diagnostics: readonly Diagnostic[] };
      this.diagnosed.get(uri)?.(diagnostics);
    } else if (id !== undefined && method === undefined) this.answers.get(id)?.(result);
    // The server requests settings. Return an empty value for each section.
    else if (id !== undefined) this.send({ id, result: ((params?.items as unknown[]) ?? []).map(() => null) });
  }
}
