import type { Body } from '../words.js';
import { Service } from './service.js';

/** A timestamp oracle, which returns strictly increasing timestamps. */
export class LinTso extends Service {
  private last = 0;

  protected answer({ type }: Body): Body | null {
    if (type !== 'ts') return null;
    this.last += 1;
    return { type: 'ts_ok', ts: this.last };
  }
}
