// A definition's `promises` knows only that definition's properties, so it says nothing about those that a derived one adds.
import type { ProtocolDefinition } from './definition.ts';

/** The symbol is registered because a protocol file may import a different copy of splitbrain. */
const SCOPE = Symbol.for('splitbrain.scopeOfPromises');

type Promises = NonNullable<ProtocolDefinition['promises']> & { readonly [SCOPE]?: readonly string[] };

/** Records the properties for which a definition's own promises were written. */
export function withScopedPromises(definition: ProtocolDefinition): ProtocolDefinition {
  return withEachPromise(definition, (promises, names) => {
    if (promises[SCOPE] !== undefined) return promises;
    // The scope goes on a copy, because several definitions may share one function.
    return Object.assign(promises.bind(definition), { [SCOPE]: names });
  });
}

/** Adds to the inherited promises each property that is outside their scope. */
export function withAddedPromises(definition: ProtocolDefinition): ProtocolDefinition {
  return withEachPromise(definition, (promises, names) => {
    const scope = promises[SCOPE] ?? names;
    const added = names.filter((name) => !scope.includes(name));
    return added.length === 0 ? promises : (options) => [...promises(options), ...added];
  });
}

function withEachPromise(
  definition: ProtocolDefinition,
  change: (promises: Promises, names: readonly string[]) => Promises,
): ProtocolDefinition {
  const safety = definition.properties.map(({ name }) => name);
  const promises = definition.promises && change(definition.promises, safety);
  const promisesEventually =
    definition.promisesEventually && change(definition.promisesEventually, definition.liveness);
  if (promises === definition.promises && promisesEventually === definition.promisesEventually) return definition;
  return { ...definition, ...(promises && { promises }), ...(promisesEventually && { promisesEventually }) };
}
