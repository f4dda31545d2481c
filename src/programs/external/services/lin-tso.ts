import type { Body } from '../words.ts';
import { Service } from './service.ts';

/** A timestamp oracle, which returns strictly increasing timestamps. */
export class LinTso extends Service {
  private last = 0;

  protected answer({ type }: Body): Body | null {
    if (type !== 'ts') return null;
    this.last += 1;
    return { type: 'ts_ok', ts: this.last };
  }
}
