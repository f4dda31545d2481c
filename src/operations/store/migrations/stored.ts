/** A parsed document from a stored file. */
export type Stored = Readonly<Record<string, unknown>>;

export function isStored(value: unknown): value is Stored {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

const MOST_DIGITS = 6;

/** Whether a version, such as `0.10.1`, precedes another. */
export function isBefore(version: string, other: string): boolean {
  const sortable = (text: string) => text.replace(/\d+/g, (digits) => digits.padStart(MOST_DIGITS, '0'));
  return sortable(version) < sortable(other);
}

/** Upgrades the objects in a list, if the document has that list. */
export function withEach(document: Stored, field: string, upgrade: (item: Stored, index: number) => Stored): Stored {
  const list = document[field];
  if (!Array.isArray(list)) return document;
  return { ...document, [field]: list.map((item, index) => (isStored(item) ? upgrade(item, index) : item)) };
}
