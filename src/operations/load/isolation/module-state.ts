import type { Runtime, Session } from 'node:inspector';
import { ObjectStates } from '../../../core/models/object-states.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { protocols } from '../../../protocols/registry.ts';

/** The global through which values pass between this module and the inspector. */
const SLOT = '__splitbrainInspected';

/**
 * Records the module-level variables and static fields that a user's nodes and properties can access. Creating new
 * nodes does not reset this state, so a replay cannot detect a variable that is set once and then keeps its value.
 * Module variables can be read only through the V8 inspector.
 *
 * @returns a function that lists the variables that have changed since this call
 */
export function watchModuleState(scenario: Scenario): () => readonly string[] {
  const functions = userFunctionsOf(scenario);
  if (functions.length === 0 || !process.features.inspector) return () => [];
  const objects = new ObjectStates({ isOrdered: true });
  const read = () => variablesOf(functions).map(([name, value]) => [name, objects.nameOfValue(value)] as const);
  const before = read();
  return () => {
    const changed = read().filter(([name, value]) => !before.some((each) => each[0] === name && each[1] === value));
    return [...new Set(changed.map(([name]) => name))];
  };
}

function userFunctionsOf({ protocol, bug, explore }: Scenario): readonly object[] {
  const builtIn = new Set(
    protocols.flatMap(({ node, bugs }) => [node, ...bugs.map((each) => each.node)]).flatMap(classesOf),
  );
  const classes = [protocol.node, ...(bug === null ? [] : [bug.node])].flatMap(classesOf);
  const properties = protocol.properties.filter(({ name }) => !explore?.builtIn?.properties.includes(name));
  return [...classes.filter((each) => !builtIn.has(each)), ...properties.map(({ create }) => create)];
}

/** The node classes of a definition, with their base classes. */
function classesOf(node: object): readonly object[] {
  if (typeof node !== 'function') return Object.values(node).flatMap(classesOf);
  return node === Function.prototype ? [] : [node, ...classesOf(Object.getPrototypeOf(node))];
}

function variablesOf(functions: readonly object[]): readonly (readonly [name: string, value: unknown])[] {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  session.connect();
  try {
    return functions
      .flatMap((fn) => scopesOf(session, fn).flatMap((scope) => Object.entries(scope)))
      .flatMap(([name, value]) => {
        const statics = typeof value === 'function' ? Object.entries(value) : [];
        return [[name, value] as const, ...statics.map(([field, held]) => [`${name}.${field}`, held] as const)];
      });
  } finally {
    session.disconnect();
    Reflect.deleteProperty(globalThis, SLOT);
  }
}

/** Returns copies of the scopes that a function closes over, except the global scope. */
function scopesOf(session: Session, fn: object): readonly object[] {
  // An inspector session in the same thread invokes its callbacks synchronously.
  const post = <Result>(method: string, params: object) => {
    let result: unknown;
    session.post(method, params, (error, value) => {
      result = error ?? value;
    });
    if (result instanceof Error) throw result;
    return result as Result;
  };
  Reflect.set(globalThis, SLOT, fn);
  const { objectId } = post<Runtime.EvaluateReturnType>('Runtime.evaluate', { expression: SLOT }).result;
  const { internalProperties } = post<Runtime.GetPropertiesReturnType>('Runtime.getProperties', {
    objectId,
    ownProperties: true,
  });
  const list = internalProperties?.find(({ name }) => name === '[[Scopes]]')?.value?.objectId;
  if (list === undefined) return [];
  post('Runtime.callFunctionOn', { objectId: list, functionDeclaration: `function () { globalThis.${SLOT} = this; }` });
  const scopes = Reflect.get(globalThis, SLOT) as readonly { readonly description: string; readonly object: object }[];
  const own = { [(fn as { readonly name: string }).name]: fn };
  return [
    own,
    ...Array.from(scopes)
      .filter(({ description }) => description !== 'Global')
      .map(({ object }) => object),
  ];
}
