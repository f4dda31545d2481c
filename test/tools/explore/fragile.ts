import { defineProtocol, type Handlers, Node, type NodeId, type Timeouts } from '../../../src/api/index.ts';

interface Note {
  readonly type: 'Note';
  readonly number: number;
}

interface Options {
  readonly weakness: string;
}

/** n1 sends numbered messages to n2. The option `weakness` selects the one fault that breaks the protocol. */
class Fragile extends Node<Note, Options> implements Handlers<Note>, Timeouts<'Write'> {
  private readonly first = this.disk.cell('first', 0);
  private readonly second = this.disk.cell('second', 0);
  private last = 0;
  private heardAt = 0;
  private written = 0;

  override onStart(): void {
    this.heardAt = this.now();
    if (this.first.value !== this.second.value) this.breaks('torn');
    if (this.id === 0) this.setTimer('Write', 1000);
  }

  private breaks(weakness: string): void {
    if (this.options.weakness === weakness) this.observe({ kind: 'fragile:broken' });
  }

  onWriteTimeout(): void {
    this.written += 1;
    this.first.value = this.written;
    this.second.value = this.written;
    this.sendUnforced(1 as NodeId, { type: 'Note', number: this.written });
    this.setTimer('Write', 1000);
  }

  onNote(_from: NodeId, { number }: Note): void {
    if (number === this.last) this.breaks('duplicates');
    if (number < this.last) this.breaks('order');
    if (number > this.last + 1) this.breaks('losses');
    if (this.now() - this.heardAt > 1_000_000) this.breaks('pauses');
    if (number === 2 && this.options.weakness === 'exceptions') throw new Error('a second note is too much');
    this.heardAt = this.now();
    this.last = number;
  }
}

const neverBroken = {
  name: 'never-broken',
  about: 'It does not break.',
  source: 'fragile.ts',
  create: ({ violate }: { readonly violate: (nodes: readonly NodeId[], message: string) => void }) => ({
    onFragileBroken: (node: NodeId) => violate([node], 'It is broken.'),
  }),
};

export const fragile = defineProtocol<Note, 'Write'>({
  name: 'fragile',
  about: 'Breaks in one way.',
  source: 'fragile.ts',
  node: Fragile,
  nodes: 2,
  receives: { Note: true },
  timers: { Write: true },
  disk: ['first', 'second'],
  options: {
    weakness: {
      kind: 'choice',
      about: 'what breaks it',
      default: 'none',
      of: ['none', 'duplicates', 'order', 'losses', 'pauses', 'torn', 'exceptions'],
    },
  },
  properties: [neverBroken],
});
