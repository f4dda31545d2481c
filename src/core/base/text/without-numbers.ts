const UUID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi;
const NUMBER = /\b0x[\da-f]+|\b(?=[a-f]*\d)[\da-f]{6,}\b|(?:(?<![\w-])-)?\d+(?:\.\d+)*/gi;

/** Replaces numbers, addresses and IDs with `N`. */
export function withoutNumbers(text: string): string {
  return text.replace(UUID, 'N').replace(NUMBER, 'N').replace(/\s+/g, ' ').trim();
}
