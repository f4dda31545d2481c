import { equalJson } from '../models/json.ts';
import type { Json } from '../models/model.ts';
import type { Outcome } from './parsed-event.ts';
import { shown, type Warnings } from './warnings.ts';

/** As the result of a write, these words say only that it succeeded. */
const ACKNOWLEDGEMENTS = ['ok', 'true', 'success', 'succeeded', 'done', 'completed'];

/**
 * The accepted names for the outcome of a complete operation, without spaces, hyphens and underscores. A Boolean outcome
 * is true if the operation succeeded.
 */
const NAMES: Readonly<Record<Outcome, readonly string[]>> = {
  ok: [...ACKNOWLEDGEMENTS, 'successful', 'commit', 'committed', 'accepted', 'applied', 'acked', 'acknowledged'],
  fail: ['fail', 'false', 'failed', 'failure', 'refused', 'rejected', 'abort', 'aborted', 'rollback', 'rolledback'],
  info: ['info', 'unknown', 'timeout', 'timedout', 'error', 'crashed', 'pending', 'indeterminate', 'indoubt'],
};
const outcomes: ReadonlyMap<string, Outcome> = new Map(
  Object.entries(NAMES).flatMap(([outcome, names]) => names.map((name) => [name, outcome as Outcome] as const)),
);

/** What loggers write in an error field if there was no error. */
const NO_ERROR = /^(|0|0\.0|-|\[\]|false|none|null|nil|<nil>|nan|ok)$/i;
const TIMEOUT = /time[ds]?.?out|deadline/i;
const OTHER_SUCCESS = /^(20[014]|y|yes)$/i;
const OTHER_OUTCOME = /^(40[0489]|412|429|50[0234]|conflict|cancell?ed|denied|unavailable|err|n|no)$/i;
const NOT_FOUND = /not.?found|no.?such|no.?key|not.exist|no rows|: nil\b/i;
/** Errors that say nothing about the state of the object. */
const OF_TRANSPORT = /connect|reset|refused|unavailable|unreachable|leader|broken pipe|\beof\b|cancel|closed/i;
/** Errors after which the request may have arrived. A refused connection is not one of them. */
const INTERRUPTED =
  /(conn|socket|stream)[^,;]*reset|reset\W(by peer|(the )?(conn|stream))|broken.?pipe|epipe|\beof\b|hang.?up|disconnect|unavailable|context cancel|(conn|socket|stream).*(clos|los[st]|abort|terminat)|(clos|lost).*conn/i;

/** A server or a proxy sends these status codes without saying whether the request has taken effect. */
const OPEN_CODE = /(status|code|\brc|http(\/[\d.]+)?)\W{1,3}(5\d\d|408)\b/i;
const NAME_OF_CODE = /status|code|^rc$|http$/i;
/** A URL, a path or a member such as `"timeout":5000` describes the request, and not what happened to it. */
const OF_REQUEST = /(\b\w+:\/\/|(?<![\w.])\/|\?(?=\w+=))[^\s"']+|"\w*timeout\w*":\s?\d+/gi;
/** Errors of every kind may quote the limit that was in force. */
const TIMEOUT_SETTING = /timeout\w*=/gi;
/** The status codes of failures. A missing key is the result of a read, and not its failure. */
const OF_FAILURE = /^(?!404)[45]\d\d\b/;
/** Unlike `timeout`, this name cannot be that of a duration. */
const TIMED_OUT = /timed.?out/i;
/** The server itself has timed out, as in a wait for a lock, and says that it has undone the operation. */
const UNDONE = /(?<!(may|might|could) (have been|be) )rolled.?back/i;
/** A timeout in such an error may be the server's own, after which it undoes the operation. */
const OF_SERVER = /\block|transaction|statement|invalid/i;
/** Errors that say that the request had no effect. */
const REFUSAL = /refused|rejected|denied|conflict|(compare|precondition) failed|not serialize|deadlock/i;

export function outcomeNamed(word: unknown): Outcome | undefined {
  if (typeof word !== 'string' && typeof word !== 'boolean') return undefined;
  const text = String(word).toLowerCase();
  return outcomes.get(text) ?? outcomes.get(text.replace(/[-_ ]/g, ''));
}

/** Whether a result is a word such as `ok` or `not found`, which describes the response instead of giving a value. */
export function isStatusText(result: unknown): boolean {
  return typeof result === 'string' && (outcomeNamed(result) !== undefined || NOT_FOUND.test(result));
}

/** Whether a write's result is more than an acknowledgement or an echo of its argument. */
export function isInformative(result: unknown, argument: unknown): boolean {
  if (result == null || result === '' || result === argument) return false;
  const isAcknowledgement = typeof result !== 'object' && ACKNOWLEDGEMENTS.includes(String(result).toLowerCase());
  return !isAcknowledgement && !equalJson(result as Json, (argument ?? null) as Json);
}

/** Says what a value of an unknown field would mean as an outcome, or returns null if it does not look like one. */
export function resemblesOutcome(value: Json): 'success' | 'other' | null {
  if (typeof value === 'object') return null;
  const text = String(value).replace(OF_REQUEST, '');
  if (outcomeNamed(text) === 'ok' || OTHER_SUCCESS.test(text)) return 'success';
  return isStatusText(text) || TIMEOUT.test(text) || OTHER_OUTCOME.test(text) ? 'other' : null;
}

export function isError(error: Json | undefined): boolean {
  return error !== undefined && !NO_ERROR.test(String(error));
}

/** Without an error, false may mean "rejected" or, as in Go's `value, ok`, "not found". */
export function isBareFalse(status: Json | undefined, error: Json | undefined): boolean {
  return isFalse(status) && !isError(error);
}

export function isFalse(status: Json | undefined): boolean {
  return status === false || (typeof status === 'string' && status.toLowerCase() === 'false');
}

/** The text of an error or of another field, without the parts that describe the request. */
function textOf(value: Json | undefined): string {
  return (typeof value === 'string' ? value : (JSON.stringify(value) ?? '')).replace(OF_REQUEST, '');
}

export function mentionsTimeout(value: Json | undefined): boolean {
  return typeof value === 'string' && TIMEOUT.test(value) && TIMEOUT.test(textOf(value));
}

/** Whether an error says that the client stopped waiting, or lost its connection. */
export function isInterruption(error: Json | undefined): boolean {
  const text = textOf(error);
  const isClientTimeout = TIMEOUT.test(text) && !OF_SERVER.test(text);
  return (isClientTimeout || INTERRUPTED.test(text)) && !UNDONE.test(text);
}

/** The outcome that the error gives to false, or null if the error suggests none or both. */
function outcomeOfFalse(error: Json | undefined): Outcome | null {
  const text = textOf(error).replace(TIMEOUT_SETTING, '');
  const isRefusal = [UNDONE, REFUSAL, NOT_FOUND].some((pattern) => pattern.test(text));
  if (isRefusal === isInterruption(text)) return null;
  return isRefusal ? 'fail' : 'info';
}

/** Whether an unknown field suggests that the client never learned the outcome. */
export function suggestsInterruption(name: string, value: Json): boolean {
  const text = textOf(value);
  if (text.toLowerCase() === 'true') return isInterruption(name);
  if (text === '1') return TIMED_OUT.test(name);
  return OPEN_CODE.test(`${name} ${text}`) || isInterruption(value);
}

/**
 * Returns a test of whether a value of an unknown field says that an operation did not succeed, or null if the name is
 * not about outcomes. Other fields may describe the test, as `phase: timeout` does.
 */
export function denialOf(name: string): ((value: Json) => boolean) | null {
  const ifTrue = outcomeNamed(name.replace(/^(is|was|has)/i, ''));
  if (ifTrue === 'ok') return isFalse;
  if (ifTrue !== undefined) return (value) => String(value).toLowerCase() === 'true';
  if (!NAME_OF_CODE.test(name)) return null;
  const namesOther = (value: Json) => !isFalse(value) && (outcomeNamed(value) ?? 'ok') !== 'ok';
  return (value) => OF_FAILURE.test(String(value)) || namesOther(value) || isInterruption(value);
}

/** Whether the outcome is false, and the error does not say whether the operation took effect. */
export function isUnexplainedFalse(status: Json | undefined, error: Json | undefined): boolean {
  return isFalse(status) && isError(error) && outcomeOfFalse(error) === null;
}

/** Returns the outcome of an operation that has a response, or null if the record gives none. */
export function outcomeOf(
  status: Json | undefined,
  error: Json | undefined,
  line: number,
  warnings: Warnings,
): Outcome | null {
  if ((status ?? '') === '') {
    if (!isError(error)) return null;
    if (NOT_FOUND.test(shown(error))) compareWithError('info', error, line, warnings);
    else if (!TIMEOUT.test(shown(error)))
      warnings[OF_TRANSPORT.test(shown(error)) ? 'add' : 'addDoubt'](
        'only-error',
        line,
        `The error ${shown(error)} was taken as an unknown outcome. Add a field 'outcome' with ok, fail or info.`,
      );
    return 'info';
  }
  const outcome = outcomeNamed(status);
  if (outcome === undefined)
    throw new Error(`expected the operation's outcome to be ok, fail or info, found ${shown(status)}`);
  // Unlike `fail`, false says only that the client saw no success.
  if (isFalse(status) && outcomeOfFalse(error) === 'info') return 'info';
  compareWithError(outcome, error, line, warnings);
  return outcome;
}

/** Warns if the error of a record suggests another outcome than the one that the record states. */
export function compareWithError(outcome: Outcome, error: Json | undefined, line: number, warnings: Warnings): void {
  if (!isError(error)) return;
  const text = shown(error);
  if (NOT_FOUND.test(text)) {
    if (outcome !== 'ok')
      warnings.addDoubt(
        'not-found',
        line,
        `The response ${text} was not checked. Record a read of a missing key as ok, with the value null.`,
      );
  } else if (outcome === 'ok')
    warnings.addDoubt(
      'ok-with-error',
      line,
      `The error ${text} was ignored, because the outcome is ok. If the operation did not succeed, write fail or info.`,
    );
  else if (outcome === 'fail' && isInterruption(error))
    warnings.addForFailure(
      'failed-timeout',
      line,
      `An operation that failed with ${text} was taken to have had no effect. If it may have had one, give it the outcome info.`,
    );
}
