import type { Model } from '../../../../core/models/model.ts';
import type { MultiPrimaryOptions } from '../options.ts';
import { lastWriter } from './last-writer.ts';
import type { ObjectType } from './object-type.ts';
import { orSet } from './or-set.ts';
import { pnCounter } from './pn-counter.ts';
import { siblings } from './siblings.ts';

/** Returns the data type that resolves conflicts for a model. */
export function objectTypeOf(resolve: MultiPrimaryOptions['resolve'], model: Model): ObjectType {
  if (resolve === 'siblings') return siblings(model) as ObjectType;
  if (resolve === 'crdt' && model.name === 'counter') return pnCounter as ObjectType;
  if (resolve === 'crdt' && model.name === 'cart') return orSet as ObjectType;
  return lastWriter(model) as ObjectType;
}
