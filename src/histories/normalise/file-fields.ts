import type { Json } from '../../models/model.js';
import { type FieldName, type Fields, isDoubtfulAlias, type KnownFields, meaningOf, unitOf } from '../fields.js';
import { MOST_FIELDS, tooWide } from '../limits.js';
import { resemblesOutcome } from './outcomes.js';

const NAME_OF_OUTCOME = /(^|[^a-z])(rc|code|state|status|result|committed|applied|acked|failed)$/i;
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
  varies: boolean;
  /** How many of the ignored values look like outcomes. */
  readonly outcomes: Record<'success' | 'other', number>;
}

/** Resolves the field names of one file, and remembers the fields whose values were not used. */
export class FileFields {
  private readonly fields = new Map<string, Field>();
  /** The field that last supplied each meaning. */
  private readonly sources: { [meaning in FieldName]?: Field } = {};
  /** The fields of the previous record, in order. The next record usually has the same, which saves looking them up. */
  private readonly previous: Field[] = [];
  private records = 0;
  private hasUsualNames = false;
  private lastIndex = -1;

  /** Returns a record under the canonical names. The canonical name takes precedence, and then the first alias. */
  read(record: Fields, hasUsualNames: boolean): KnownFields {
    this.hasUsualNames = hasUsualNames;
    this.records++;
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
      if (meaning === null || wanted?.includes(meaning) === false) note(field, value);
      else if (meaning === name || (known[meaning] === undefined && record[meaning] === undefined)) {
        known[meaning] = value;
        if (!field.isSource) this.setSource(meaning, field);
      } else if (value !== (record[meaning] ?? known[meaning])) note(field, value);
    }
    return known;
  }

  /** Records that a known field of the latest record was not used. */
  ignore(meaning: FieldName, value: Json | undefined): void {
    if (value !== undefined) note(this.sources[meaning]!, value);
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
    const onlyAcknowledges = ({ outcomes, timesIgnored }: Field) => outcomes.success === timesIgnored;
    const hasOutcomes = this.supplies('outcome', 'type');
    const mayDecide = (field: Field) => isSecond(field) || (field.varies && NAME_OF_OUTCOME.test(field.name));
    const isDoubtful = (field: Field) =>
      (!hasOutcomes && holdsOutcomes(field)) || (mayDecide(field) && !onlyAcknowledges(field));
    const ignored = [...this.fields.values()].filter(({ timesIgnored }) => timesIgnored > 0);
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
      varies: false,
      outcomes: { success: 0, other: 0 },
    };
    // The limit bounds the memory for records whose field names are data.
    if (this.fields.size < MOST_FIELDS) this.fields.set(field.name, field);
    return field;
  }
}

/** A latency may happen to be 500, but not in most records. */
function holdsOutcomes({ outcomes: { success, other }, timesIgnored }: Field): boolean {
  return other > 0 && success + other > timesIgnored / 2;
}

function note(field: Field, value: Json): void {
  if (value === null || value === '') return;
  field.timesIgnored++;
  const outcome = resemblesOutcome(value);
  if (outcome !== null) field.outcomes[outcome]++;
  if (value === field.firstIgnored) return;
  field.firstIgnored ??= value;
  field.varies ||= JSON.stringify(value) !== JSON.stringify(field.firstIgnored);
}
