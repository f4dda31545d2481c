import type { Json } from '../../../core/models/model.ts';
import type { Body } from '../words.ts';
import { Service } from './service.ts';
import { keyOf, outcomeOf } from './values.ts';

/** A linearizable key-value store, which executes requests one at a time. */
export class LinKv extends Service {
  private readonly values = new Map<string, Json>();

  protected answer(request: Body): Body | null {
    const key = keyOf(request);
    const outcome = outcomeOf(request, this.values.get(key));
    if (outcome?.written !== undefined) this.values.set(key, outcome.written);
    return outcome?.answer ?? null;
  }
}
