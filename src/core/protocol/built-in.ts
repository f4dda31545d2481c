import { builtIn } from '../checkers/property.ts';
import type { Field, Fields } from '../options/fields.ts';
import { capabilitiesOf } from '../plugin/capabilities-of.ts';
import type { Message } from '../sim/message.ts';
import { defineProtocol } from './define.ts';
import type { BugDefinition, NodeClass, ProtocolDefinition, ProtocolSource } from './definition.ts';

/** The symbol is registered because a protocol file may import a different copy of splitbrain. */
const BUILT_IN = Symbol.for('splitbrain.builtIn');
/** The options of a built-in node class, which its subclasses inherit. */
const OPTIONS = Symbol.for('splitbrain.builtInOptions');

/**
 * Defines a protocol that comes with splitbrain. Its nodes must never modify a message or a stored value, because the
 * engine does not copy messages or stored values for built-in nodes.
 */
export function defineBuiltInProtocol<Received extends Message, TimerName extends string>(
  source: ProtocolSource<Received, TimerName>,
): ProtocolDefinition {
  const protocol = defineProtocol(source);
  for (const option of Object.values(protocol.options)) Object.assign(option, { [BUILT_IN]: true });
  for (const code of nodeClassesOf(protocol)) {
    Object.defineProperty(code, BUILT_IN, { value: true });
    Object.defineProperty(code, OPTIONS, { value: protocol.options, configurable: true });
  }
  builtIn([...protocol.properties, ...Object.values(protocol.monitors ?? {})]);
  return protocol;
}

/**
 * Returns true if the protocol has a user-defined node class that shares objects with the simulator. A subclass of a
 * built-in node counts as user-defined.
 */
export function hasUserClasses(protocol: ProtocolDefinition): boolean {
  // Programs share no objects with the simulator, because their hosts serialise everything that they send or store.
  if (capabilitiesOf(protocol).hasProcesses) return false;
  return nodeClassesOf(protocol).some((code) => !isBuiltInClass(code));
}

/** Returns true if every node runs code that comes with splitbrain. */
export function hasBuiltInNodes(protocol: ProtocolDefinition): boolean {
  return !capabilitiesOf(protocol).hasProcesses && !hasUserClasses(protocol);
}

/** Returns true for a planted bug that comes with splitbrain, which a derived protocol may have inherited. */
export function isBuiltInBug({ node }: BugDefinition): boolean {
  return (typeof node === 'function' ? [node] : Object.values(node)).every(isBuiltInClass);
}

/** Returns true for a built-in node class, but not for its subclasses. */
export function isBuiltInClass(code: NodeClass): boolean {
  return Object.hasOwn(code, BUILT_IN);
}

/** Returns true for a built-in node class and for its subclasses. */
export function inheritsBuiltIn(code: NodeClass): boolean {
  return BUILT_IN in code;
}

/** Returns true for the declaration of a built-in option, and for a copy of it, such as one with another default. */
export function isBuiltInOption(option: Field | undefined): boolean {
  return option !== undefined && BUILT_IN in option;
}

/** Returns the names of a protocol's own options that the built-in code in its nodes would read as its options. */
export function clashingOptionsOf(protocol: ProtocolDefinition): readonly string[] {
  const classes = nodeClassesOf({ ...protocol, bugs: [] });
  const inherited: Fields = Object.assign({}, ...classes.map((code) => Reflect.get(code, OPTIONS)));
  const own = Object.keys(protocol.options).filter((name) => !isBuiltInOption(protocol.options[name]));
  return own.filter((name) => Object.hasOwn(inherited, name));
}

function nodeClassesOf({ node, bugs, services = {} }: ProtocolDefinition): readonly NodeClass[] {
  const sources = [node, services, ...bugs.map((bug) => bug.node)];
  return sources.flatMap((source) => (typeof source === 'function' ? [source] : Object.values(source)));
}
