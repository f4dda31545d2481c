import type { Model } from '../../../../core/models/model.js';
import type { MultiPrimaryOptions } from '../options.js';
import { lastWriter } from './last-writer.js';
import type { ObjectType } from './object-type.js';
import { orSet } from './or-set.js';
import { pnCounter } from './pn-counter.js';
import { siblings } from './siblings.js';

/** Returns the data type that resolves conflicts for a model. */
export function objectTypeOf(resolve: MultiPrimaryOptions['resolve'], model: Model): ObjectType {
  if (resolve === 'siblings') return siblings(model) as ObjectType;
  if (resolve === 'crdt' && model.name === 'counter') return pnCounter as ObjectType;
  if (resolve === 'crdt' && model.name === 'cart') return orSet as ObjectType;
  return lastWriter(model) as ObjectType;
}
