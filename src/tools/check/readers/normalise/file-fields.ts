import {
  type FieldName,
  type Fields,
  isDoubtfulAlias,
  type KnownFields,
  meaningOf,
  unitOf,
} from '../../../../core/histories/fields.ts';
import { denialOf, isFalse, suggestsInterruption } from '../../../../core/histories/outcomes.ts';
import type { Outcome } from '../../../../core/histories/parsed-event.ts';
import type { Json } from '../../../../core/models/model.ts';
import { MOST_FIELDS, tooWide } from '../limits.ts';
import { OutcomeEvidence } from './outcome-evidence.ts';

/** A field with one of these meanings says what an operation did. */
const DECISIVE: readonly (FieldName | null)[] = ['key', 'value', 'input', 'output'];

interface Field {
  /** The name in the file, such as `ClientId` or `Output.Ok`. */
  readonly name: string;
  readonly meaning: FieldName | null;
  readonly unit: string | null;
  readonly isWeakAlias: boolean;
  /** Whether the field is in `sources`, which is too slow to update for every record. */
  isSource: boolean;
  /** The number of records in which the field had a value that was not used. */
  timesIgnored: number;
  firstIgnored: Json;
  lastIgnored: Json;
  varies: boolean;
  readonly evidence: OutcomeEvidence;
  readonly deniesSuccess: ((value: Json) => boolean) | null;
}

/** Resolves the field names of one file, and remembers the fields whose values were not used. */
export class FileFields {
  /** The name of the field that was taken as the outcome because of its values, or null. */
  inferredOutcome: string | null = null;
  /** Whether only the values of that field suggest outcomes, so that it may describe something else. */
  mayOutcomeBeUnrelated = false;
  /** Whether that field says only if a response arrived, so that an operation without one may have taken effect. */
  mayFailureBeUnknown = false;
  private readonly fields = new Map<string, Field>();
  /** The field that last supplied each meaning. */
  private readonly sources: { [meaning in FieldName]?: Field } = {};
  /** The fields of the previous record, in order. The next record usually has the same, which saves looking them up. */
  private readonly previous: Field[] = [];
  /** The unused fields of the latest record. */
  private readonly unused: Field[] = [];
  /** Whether any record has stated its outcome. */
  private hasOutcomes = false;
  private records = 0;
  private hasUsualNames = false;
  private lastIndex = -1;

  /** Returns a record under the canonical names. The canonical name takes precedence, and then the first alias. */
  read(record: Fields, hasUsualNames: boolean): KnownFields {
    this.hasUsualNames = hasUsualNames;
    this.records++;
    this.unused.length = 0;
    return this.readNested(record, '');
  }

  /**
   * Like `read`, for an object within a record.
   *
   * @param wanted the meanings that the object can supply, or undefined for all
   */
  readNested(record: Fields, prefix: string, wanted?: readonly FieldName[]): KnownFields {
    const known: { [name in FieldName]?: Json } = {};
    let position = 0;
    for (const name in record) {
      if (position === MOST_FIELDS) throw new Error(tooWide(Object.keys(record).length));
      const field = this.fieldAt(position++, prefix, name);
      const value = record[name]!;
      const meaning = field.isWeakAlias && this.hasUsualNames ? null : field.meaning;
      if (meaning === null && this.isBookkeeping(field.name, record)) continue;
      if (meaning === null || wanted?.includes(meaning) === false) this.note(field, value);
      else if (meaning === name || (known[meaning] === undefined && record[meaning] === undefined)) {
        known[meaning] = value;
        if (!field.isSource) this.setSource(meaning, field);
      } else if (value !== (record[meaning] ?? known[meaning])) this.note(field, value);
    }
    return known;
  }

  /** Records that a known field of the latest record was not used. */
  ignore(meaning: FieldName, value: Json | undefined): void {
    if (value !== undefined) this.note(this.sources[meaning]!, value);
  }

  /** Whether an unused field of the latest record that can replace `ok`, such as `committed`, is false. */
  get hasFalseFlag(): boolean {
    return this.unused.some(
      ({ evidence, lastIgnored }) => evidence.namesSuccess && !evidence.namesResponse && isFalse(lastIgnored),
    );
  }

  /** An unused field of the latest record that suggests an unknown outcome, such as `timedOut: true`. */
  get interruption(): Json | undefined {
    return cited(this.unused.find(({ name, lastIgnored }) => suggestsInterruption(name, lastIgnored)));
  }

  /**
   * Returns an unused field of the latest record that contradicts a success, such as `acked: false`.
   * @param isStated whether a field gave that outcome. If none did, a field that holds only outcomes will give it.
   */
  denial(isStated: boolean): Json | undefined {
    const contradicts = ({ deniesSuccess, lastIgnored, evidence }: Field) =>
      deniesSuccess?.(lastIgnored) && (isStated || evidence.outcomes === null);
    return cited(this.unused.find(contradicts));
  }

  /**
   * Compares the unused fields of the latest record with its outcome.
   * @param isStated whether a field gave that outcome
   */
  seeOutcome(isSuccess: boolean, isStated: boolean): void {
    this.hasOutcomes ||= isStated;
    if (isSuccess) for (const { evidence } of this.unused) evidence.seeSuccess(this.hasOutcomes);
  }

  /** If no record states its outcome, and exactly one field holds only outcomes, returns its value in each record. */
  inferOutcomes(): readonly (Outcome | undefined)[] | null {
    const candidates = [...this.fields.values()].filter(({ evidence }) => evidence.outcomes !== null);
    if (this.hasOutcomes || candidates.length !== 1) return null;
    const { name, evidence } = candidates[0]!;
    this.inferredOutcome = name;
    this.mayOutcomeBeUnrelated = !evidence.namesSuccess;
    this.mayFailureBeUnknown = evidence.namesResponse;
    return evidence.outcomes;
  }

  /** Whether any record has a field with one of these meanings. */
  supplies(...meanings: readonly FieldName[]): boolean {
    return meanings.some((meaning) => this.sources[meaning] !== undefined);
  }

  meaningOf(name: string, prefix = ''): FieldName | null {
    return this.fieldNamed(prefix, name).meaning;
  }

  nameOf(meaning: FieldName): string {
    return this.sources[meaning]?.name ?? meaning;
  }

  get names(): readonly string[] {
    return [...this.fields.keys()].filter((name) => name !== '');
  }

  get hasUnknownNames(): boolean {
    return this.fields.values().some(({ meaning, timesIgnored }) => meaning === null && timesIgnored > 0);
  }

  /** @throws Error if the names of the start and the end give different units */
  refuseMixedUnits(): void {
    const { start, end } = this.sources;
    if (start?.unit == null || end?.unit == null || start.unit === end.unit) return;
    throw new Error(`the fields '${start.name}' and '${end.name}' have different units; give both in the same unit`);
  }

  /**
   * Returns the names of the ignored fields. The doubtful ones hold outcomes, or a second key or value. A harmless one
   * is left out if it is the same in every record.
   */
  ignored(): Readonly<Record<'doubtful' | 'harmless', readonly string[]>> {
    const isSameEverywhere = ({ varies, timesIgnored }: Field) => !varies && timesIgnored >= this.records;
    const isSecond = (field: Field) =>
      DECISIVE.includes(field.meaning) && !field.isWeakAlias && !isSameEverywhere(field);
    const mayDecide = (field: Field) => isSecond(field) || (field.varies && field.evidence.hasOutcomeName);
    const isDoubtful = (field: Field) =>
      field.evidence.contradictsOutcomes(this.records) || (mayDecide(field) && !field.evidence.onlyAcknowledges);
    const ignored = [...this.fields.values()].filter(
      ({ name, timesIgnored }) => timesIgnored > 0 && name !== this.inferredOutcome,
    );
    return {
      doubtful: ignored.filter(isDoubtful).map(({ name }) => name),
      harmless: ignored.filter((field) => !isDoubtful(field) && !isSameEverywhere(field)).map(({ name }) => name),
    };
  }

  /** pandas and Jepsen number their records, and splitbrain marks some failures as `rejected`. */
  private isBookkeeping(name: string, record: Fields): boolean {
    if (name === 'rejected') return record.type === 'fail';
    if (name !== 'index') return name === '';
    const previous = this.lastIndex;
    this.lastIndex = Number(record.index);
    return this.lastIndex > previous;
  }

  private note(field: Field, value: Json): void {
    if (value === null || value === '') return;
    field.timesIgnored++;
    field.lastIgnored = value;
    field.evidence.see(value, this.records - 1);
    this.unused.push(field);
    if (value === field.firstIgnored) return;
    field.firstIgnored ??= value;
    field.varies ||= JSON.stringify(value) !== JSON.stringify(field.firstIgnored);
  }

  private setSource(meaning: FieldName, field: Field): void {
    const previous = this.sources[meaning];
    if (previous !== undefined) previous.isSource = false;
    field.isSource = true;
    this.sources[meaning] = field;
  }

  private fieldAt(position: number, prefix: string, name: string): Field {
    if (prefix !== '') return this.fieldNamed(prefix, name);
    if (this.previous[position]?.name !== name) this.previous[position] = this.fieldNamed('', name);
    return this.previous[position]!;
  }

  private fieldNamed(prefix: string, name: string): Field {
    const known = this.fields.get(prefix + name);
    if (known !== undefined) return known;
    const field = {
      name: prefix + name,
      meaning: meaningOf(name),
      unit: unitOf(name),
      isWeakAlias: isDoubtfulAlias(name),
      isSource: false,
      timesIgnored: 0,
      firstIgnored: null,
      lastIgnored: null,
      varies: false,
      evidence: new OutcomeEvidence(prefix + name, meaningOf(name) !== null),
      deniesSuccess: denialOf(prefix + name),
    };
    // The limit bounds the memory for records whose field names are data.
    if (this.fields.size < MOST_FIELDS) this.fields.set(field.name, field);
    return field;
  }
}

function cited(field: Field | undefined): Json | undefined {
  return field && { [field.name]: field.lastIgnored };
}
