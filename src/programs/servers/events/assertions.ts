/**
 * Reads the records of Antithesis's open SDKs. The format is that of `antithesis/_assertinfo.py` in the Python SDK 0.4.0,
 * and of `assert/assert.go` in the Go SDK 0.9.0.
 */

import { builtIn, type PropertyContext, type PropertyDefinition } from '../../../core/checkers/property.ts';
import type { Fields } from '../../../core/histories/fields.ts';
import { stringifyExact } from '../../../core/models/exact-json.ts';
import { isRecord } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import { READY, type ServerOptions } from '../options.ts';
import { MalformedLine } from './lines.ts';

export const SETUP_COMPLETE = 'setup_complete';
const ASSERTION_TYPES: readonly unknown[] = ['always', 'sometimes', 'reachability'];
const LONGEST_DETAILS = 1000;

/** The fields of the observation `program:assertion`. */
interface Assertion {
  readonly name: string;
  readonly holds: boolean;
  readonly place?: string;
  readonly details?: string;
}

/** An SDK wraps each record, including a user's own event, in an object with a single key. */
export function isSdkRecord(record: Fields): boolean {
  const keys = Object.keys(record);
  return keys.length === 1 && isRecord(record[keys[0]!] ?? {});
}

/** Versions, guidance and a user's own events are ignored. */
export function reportSdkRecord(record: Fields, host: Host, { isReadyAtSetup }: ServerOptions): void {
  if ('antithesis_setup' in record) host.mark(isReadyAtSetup ? READY : SETUP_COMPLETE);
  if ('antithesis_assert' in record) reportAssertion(fieldsOf(record.antithesis_assert), host);
}

function reportAssertion(fields: Fields, host: Host): void {
  const { message: name, assert_type: type, hit, must_hit: mustHit, condition } = fields;
  if (
    typeof name !== 'string' ||
    !ASSERTION_TYPES.includes(type) ||
    typeof hit !== 'boolean' ||
    typeof condition !== 'boolean'
  )
    throw new MalformedLine(
      "expected an assertion with a 'message', an 'assert_type', and true or false in 'hit' and 'condition'",
    );
  // A record that is not hit only declares that the assertion exists.
  if (!hit) return;
  const kind = 'program:assertion';
  const isUnreachable = type === 'reachability' && mustHit === false;
  if (isUnreachable || (type === 'always' && !condition))
    host.observe({ kind, name, holds: false, ...circumstancesOf(fields) });
  else if (type === 'always') host.observe({ kind, name, holds: true });
  else if (type === 'reachability' || condition) host.mark(name);
}

function circumstancesOf({ location, details }: Fields): Pick<Assertion, 'place' | 'details'> {
  const { file, begin_line: line } = fieldsOf(location);
  const text = stringifyExact(details ?? {});
  return {
    ...(typeof file === 'string' && file !== '' && { place: typeof line === 'number' ? `${file}:${line}` : file }),
    ...(text !== '{}' && { details: text.length > LONGEST_DETAILS ? `${text.slice(0, LONGEST_DETAILS)}…` : text }),
  };
}

function fieldsOf(value: Json | undefined): Fields {
  return isRecord(value) ? value : {};
}

class Assertions {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onProgramAssertion(node: NodeId, { name, holds, place, details }: Assertion): void {
    if (holds) return;
    const { world, violateBy } = this.context;
    const parts = [`${world.nameOf(node)} violated '${name}'`, place && `at ${place}`, details && `with ${details}`];
    violateBy!(`assertion '${name}'`, node, `${parts.filter(Boolean).join(' ')}.`);
  }
}

export const assertions = builtIn<PropertyDefinition>([
  {
    name: 'assertions',
    about: 'No program reports a false `always` assertion, or reaches an `unreachable` one.',
    source: "Antithesis's SDKs",
    subject: { callback: 'onProgramAssertion' as keyof Listener, whyIdle: 'no program reported an assertion' },
    create: (context) => new Assertions(context),
  },
])[0]!;
