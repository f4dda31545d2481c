/** The file to which a program appends JSON lines: its client operations, its observations, and the records of Antithesis's SDKs. */

import type { Fields } from '../../../core/histories/fields.ts';
import { parseExact } from '../../../core/models/exact-json.ts';
import { isRecord } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { Host } from '../../../core/sim/node.ts';
import { directoryImage, fileImage } from '../../os/fs/image.ts';
import type { Directory, RegularFile } from '../../os/fs/inodes.ts';
import type { Storage } from '../../os/fs/storage.ts';
import { ProgramError } from '../../shared/errors.ts';
import type { ObservationReporter } from '../../shared/observations/reporter.ts';
import type { ServerOptions } from '../options.ts';
import { assertions, isSdkRecord, reportSdkRecord } from './assertions.ts';
import { type Line, LineSplitter, LONGEST_LINE_BYTES, MalformedLine } from './lines.ts';
import { Operations } from './operations.ts';

const DIRECTORY = 'splitbrain';
const NAME = 'events.jsonl';
const PATH = `/${DIRECTORY}/${NAME}`;
export const SDK_VARIABLE = 'ANTITHESIS_SDK_LOCAL_OUTPUT';
export const EVENTS_VARIABLES = { SPLITBRAIN_EVENTS: PATH, [SDK_VARIABLE]: PATH };

export const DISCARDED = '/dev/null';
const CHARACTERS_SHOWN = 200;

/** The file is in memory, where no fault reaches it, and programs cannot remove it. */
function createEventsFile(storage: Storage): RegularFile {
  const image = directoryImage({ [NAME]: fileImage('') }, { isVolatile: true, uid: 0, gid: 0 });
  return (storage.install(storage.root, DIRECTORY, image) as Directory).get(NAME) as RegularFile;
}

/** Every server gets the SDK's variable, because an interpreted program shows its SDK only once it is running. */
export function eventsVariables(options: ServerOptions): ServerOptions['env'] {
  if (options.events) return EVENTS_VARIABLES;
  return hasEventsFile(options) ? { [SDK_VARIABLE]: PATH } : {};
}

function hasEventsFile({ env, events }: ServerOptions): boolean {
  return events || env[SDK_VARIABLE] === undefined;
}

/** Whether the records of an SDK reach splitbrain, through the events file or the log. */
export function readsAssertions(options: ServerOptions): boolean {
  return hasEventsFile(options) || logsAssertions(options);
}

/** Whether the scenario sends the SDK's records to the program's log, from which they are then read. */
function logsAssertions({ env, events }: ServerOptions): boolean {
  return !events && /^\/dev\/std(out|err)$/.test(env[SDK_VARIABLE] ?? '');
}

/** Reads what the programs of one node write between a start and the next end. */
export class EventsReader {
  /** Whether the node is one of the scenario's clients. */
  readonly isClient: boolean;
  private readonly host: Host;
  private readonly options: ServerOptions;
  private readonly operations: Operations;
  private readonly observations: ObservationReporter;
  private readonly lines = new LineSplitter();
  private readonly readsLog: boolean;
  private hasSdk = false;
  private hasSdkRecord = false;

  constructor(host: Host, options: ServerOptions, storage: Storage, observations: ObservationReporter) {
    this.observations = observations;
    this.host = host;
    this.options = options;
    const reporter = host.operationReporter?.() ?? null;
    this.isClient = reporter !== null;
    this.operations = new Operations(reporter, options.model ?? null);
    this.readsLog = logsAssertions(options);
    if (hasEventsFile(options)) createEventsFile(storage).sink = (bytes) => this.lines.add(bytes);
  }

  /** Called for a program that uses an SDK. */
  onSdk(): void {
    const { host, options } = this;
    if (this.hasSdk) return;
    this.hasSdk = true;
    if (readsAssertions(options) || options.env[SDK_VARIABLE] === DISCARDED) return;
    const message =
      `${host.nodeName!(host.id)} uses an Antithesis SDK, but its assertions are not checked. ` +
      `Remove ${SDK_VARIABLE} from 'env', or set it to ${DISCARDED} to ignore them`;
    host.reportFact?.({ kind: 'unread-assertions', property: assertions.name, message });
  }

  /** Whether an SDK has written nothing so far, perhaps because it buffers its output. */
  get hasSilentSdk(): boolean {
    return this.hasSdk && !this.hasSdkRecord && readsAssertions(this.options);
  }

  onLog(bytes: Uint8Array): void {
    if (this.readsLog) this.lines.add(bytes);
  }

  /** Accepts a last line that has no line break. */
  onExit(): void {
    this.lines.endLine();
  }

  /**
   * Reports the lines that have been completed since the last call.
   *
   * @throws ProgramError if a line is malformed
   */
  report(): void {
    for (const line of this.lines.take()) {
      if (this.readsLog && !line.text.startsWith('{"antithesis_')) continue;
      try {
        this.read(line);
      } catch (error) {
        throw error instanceof MalformedLine ? this.errorAt(line, error.message) : error;
      }
    }
  }

  describeUnreadLine(): string | null {
    const line = this.readsLog ? null : this.lines.pending;
    if (line === null) return null;
    return `${this.placeOf(line.number)} was not read, because it has no newline. End each record with a newline, and flush it.\n  ${excerptOf(line.text)}`;
  }

  private read({ text, isTooLong, isUtf8, write }: Line): void {
    if (isTooLong) throw new MalformedLine(`it is longer than ${LONGEST_LINE_BYTES / 2 ** 20} MB`);
    if (!isUtf8) throw new MalformedLine('it is not UTF-8. Write text as UTF-8, and binary data as hex or Base64');
    if (text === '') return;
    const record = recordIn(text);
    this.hasSdkRecord ||= isSdkRecord(record);
    if (isSdkRecord(record)) reportSdkRecord(record, this.host, this.options);
    else if ('observe' in record && !('process' in record)) this.observe(record);
    else this.operations.add(record, write);
  }

  private observe(record: Fields): void {
    const problem = this.observations.report(record);
    if (problem !== null) throw new MalformedLine(problem);
  }

  private placeOf(number: number): string {
    return `line ${number} of the ${this.readsLog ? 'log' : 'events file'} of ${this.host.nodeName!(this.host.id)}`;
  }

  private errorAt({ number, text }: Line, problem: string): ProgramError {
    return new ProgramError(
      `Cannot read ${this.placeOf(number)}: ${problem}.\n  ${excerptOf(text)}`,
      'a malformed line in the events file',
    );
  }
}

export function excerptOf(text: string): string {
  return text.length > CHARACTERS_SHOWN ? `${text.slice(0, CHARACTERS_SHOWN)}…` : text;
}

function recordIn(text: string): Fields {
  try {
    const value = parseExact(text) as Json;
    if (isRecord(value)) return value;
  } catch {
    // The parser's own message differs between versions of Node.
  }
  if (/^(#\S+\s*)?\{\s*:/.test(text))
    throw new MalformedLine("it is EDN, which only 'splitbrain check' reads; expected JSON");
  throw new MalformedLine('expected one JSON object per line');
}
