// Decides from a variable's name and value whether it is a credential, may be one, or is plainly none.
import { isDistinctive, type Secret } from '../../../core/base/text/secrets.ts';
import { passwordsIn, withParts } from './parts.ts';

/** The end of a name such as `DB_PASSWORD`, `PGPASSWORD`, `apiKey`, `STRIPE_SK` or `TOKEN_2`, after `wordsOf`. */
const CREDENTIAL = new RegExp(
  `(${[
    'pass(word|wd|phrase|code)|(?<!by|com)pass|pwd?|secret|token|credentials?',
    String.raw`\w (key|sk)|(api|master)key|\b(psk|salt|pepper|mnemonic|cookie)`,
    String.raw`\b(pin|[th]?otp|cv[vc])( code)?|\b(access|auth|recovery|security|verification|mfa|2fa) code`,
  ].join('|')})( ?\\d+)?$`,
);
/** A word that suggests a credential wherever it is in a name. */
const SENSITIVE = /pass|pwd|secret|token|key|credential|auth(?!or\b)|salt|hook|\b(sig(nature)?|pin|pw)\b/;
/** The key of a record, and a setting that is about a credential, such as `TOKEN_URL`. */
const NO_CREDENTIAL = new RegExp(
  [
    String.raw`\b(partition|sort|range|primary|foreign|routing|shard|cache|lock|leader|object) ?key$`,
    String.raw`\b(table|index|dynamo ?(db)?|ddb|[gl]si ?\d*) sk$`,
    '(?<!hook) (url|uri|endpoint|host|path|file|dir)$',
    ' (name|prefix|header|mode|type|method|provider|algorithm|issuer|audience|realm)$',
    String.raw`\bkeyspace$`,
  ].join('|'),
);
/** The end of a name that says what its value is, such as `S3_BUCKET` or `PGHOST`. */
const SETTING = new RegExp(
  `(${[
    'host|name|database',
    String.raw`\b(server|broker|peer|node|member|domain|origin|addr|address(es)?)`,
    String.raw`\b(url|uri|endpoint|path|file|dir|directory|prefix)`,
    String.raw`\b(bucket|queue|topic|exchange|group( id)?|table|index|db|schema|user)`,
    String.raw`\b(namespace|cluster|service|image|region|zone|timezone|tz)`,
    String.raw`\b(env|environment|mode|level|type|role|format|policy|strategy)`,
  ].join('|')})s?$`,
);
/** A variable such as `REQUIRE_PASSWORD=false` is a switch. */
const SWITCH = /^(true|false|yes|no|on|off|0|1|)$/i;
/** A number, or a list of numbers such as ports or IP addresses. */
const NUMBERS = /^[-+]?[\d.,[\] ]+$/;
/** A short password mixes both cases and digits. So does a quantity such as `512MiB`, which starts with its number. */
const MIXED = /^(?=.*[a-z])(?=.*[A-Z])(?=.*\d)(?![\d.]+[A-Za-z/]+$)\S{6,}$/;

const SCHEME = /^([a-z][a-z\d+]*:)+\/\//;
const PORT = /:\d{1,5}(?=$|[/,?])/g;
/** A word, a version, a small number, or an abbreviation such as `k8s`. */
const WORD = /^(([A-Z]?[a-z]{1,15}){1,3}\d{0,4}|[a-z]\d\d?[a-z]|\d{0,5})$/;
const CONSTANT = /^[A-Z]{1,15}(_[A-Z]{1,15})*$/;
/** Four words or more, without the dots or slashes of a host or a path. */
const PASSPHRASE = /^[a-z\d]+([-_][a-z]+\d*){3,}$/i;
const ONE_WORD = /^([A-Z]?[a-z]{1,15}|[A-Z]{1,15})$/;
const PATH = /^(~|\.{0,2})\//;
/** Random letters have such a run, or such a change of case, and words hardly ever do. */
const UNPRONOUNCEABLE = /[^aeiouy\W\d_]{6}|[A-Z][a-z]?[A-Z]/;
/** A licence key has many groups with digits, whereas a host or a path has few. */
const MOST_NUMBERED_WORDS = 3;

function wordsOf(name: string): string {
  return name
    .replace(/(?<=[a-z])(?=[A-Z])|[\W_]+/g, ' ')
    .trim()
    .toLowerCase();
}

/** Whether a name suggests a credential. The value is then masked, even if it is an ordinary word. */
export function isSensitiveName(name: string): boolean {
  const words = wordsOf(name);
  return (SENSITIVE.test(words) || CREDENTIAL.test(words)) && !NO_CREDENTIAL.test(words);
}

export function isCredential({ name, value }: Secret): boolean {
  return isSensitiveName(name) || passwordsIn(value).length > 0;
}

/** A short value or a number is masked only if its name or its form leaves no doubt. `MAX_TOKENS=100` is a setting. */
export function canBeSecret(secret: Secret): boolean {
  const { name, value } = secret;
  if (MIXED.test(value) && !isPlain(secret)) return true;
  if (!isDistinctive(value) || NUMBERS.test(value))
    return isSensitiveName(name) && CREDENTIAL.test(wordsOf(name)) && !SWITCH.test(value.trim());
  return isSensitiveName(name) || name.includes(':') || !isPlain(secret);
}

/** A short passphrase looks like the name of a bucket or a host, so only the variable's name can tell them apart. */
function isPlain(variable: Secret): boolean {
  const { name, value } = variable;
  const saysWhatItIs = [SETTING, NO_CREDENTIAL].some((ending) => ending.test(wordsOf(name)));
  const isEvident = [ONE_WORD, PATH, SCHEME].some((form) => form.test(value));
  return (saysWhatItIs || isEvident) && withParts(variable).length === 1 && isOnlyWords(value);
}

/** Whether a value is only words, as a name, a host, a path or a URL without credentials is. */
function isOnlyWords(value: string): boolean {
  if (PASSPHRASE.test(value)) return false;
  if (CONSTANT.test(value)) return !UNPRONOUNCEABLE.test(value.toLowerCase());
  const [place = '', query = ''] = value
    .replace(SCHEME, '')
    .replace(PORT, '')
    .split(/\?(.*)/);
  if (SENSITIVE.test(wordsOf(query))) return false;
  const words = [...place.replace(/\b\d+(\.\d+){3}\b/g, 'address').split(/[-_./~,]/), ...query.split(/[-_.=&]/)];
  const numbered = words.filter((word) => /\d/.test(word));
  return (
    numbered.length <= MOST_NUMBERED_WORDS &&
    words.some((word) => /^[a-z]/i.test(word)) &&
    words.every((word) => WORD.test(word) && !UNPRONOUNCEABLE.test(word))
  );
}
