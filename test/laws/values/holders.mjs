class Box {
  constructor(content) {
    this.content = content;
  }

  open() {
    return this.content;
  }
}

/** The ways in which a user's code may hold a number. */
export const HOLDERS = {
  plain: { hold: (number) => ({ number }), read: (held) => held.number },
  'undefined-field': { hold: (number) => ({ number, note: undefined }), read: (held) => held.number },
  map: { hold: (number) => new Map([['number', number]]), read: (held) => held.get('number') },
  set: { hold: (number) => new Set([number]), read: (held) => held.values().next().value },
  bigint: { hold: (number) => BigInt(number), read: (held) => Number(held / 1n) },
  class: { hold: (number) => new Box(number), read: (held) => held.open() },
};
