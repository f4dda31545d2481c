import type { AnyNode, CallExpression, Class, MemberExpression } from 'acorn';
import type { Shape } from '../../guest/missing.js';
import type { NewerUse } from '../../port.js';
import { type Bindings, hasFallback, nameOf } from '../bindings.js';
import { type Edit, insertion } from '../edits.js';
import { globalShape, moduleShapes } from '../modules.js';

/** The static functions of the language that Node 20 lacks. */
const NEWER_STATICS =
  'Object.groupBy Map.groupBy RegExp.escape Error.isError Math.f16round Math.sumPrecise Uint8Array.fromBase64 Uint8Array.fromHex';

function newerIn({ newer, parts = {} }: Partial<Shape>, prefix: string): readonly string[] {
  const own = newer?.split(' ').map((name) => prefix + name) ?? [];
  return [...own, ...Object.entries(parts).flatMap(([path, part]) => newerIn(part, `${prefix}${path}.`))];
}

/** Finds the expressions of a bundle that throw because Node 20 lacks a member or a global. */
export class NewerMembers {
  private readonly features = new Set([
    ...NEWER_STATICS.split(' '),
    ...newerIn(globalShape(), ''),
    ...newerIn({ parts: moduleShapes() }, 'node:'),
  ]);
  private readonly stems = new Set([...this.features].map((feature) => stemOf(feature.split('.').at(-1)!)));
  private readonly candidates: (readonly [operand: AnyNode, symptom: string])[] = [];
  private readonly bound: AnyNode[] = [];

  onMember(node: MemberExpression): void {
    this.add(node.object, `undefined (reading '${nameOf(node)}')`);
  }

  onClass({ superClass }: Class): void {
    if (superClass) this.add(superClass, 'extends value undefined');
  }

  onCall({ callee, arguments: all }: CallExpression, ancestors: readonly AnyNode[]): void {
    this.add(callee, `${nameOf(callee)} is not a function`);
    if (all.length === 1) this.add(all[0]!, 'must be');
    if (callee.type !== 'MemberExpression' || nameOf(callee) !== 'bind') return;
    if (!ancestors.some(hasFallback)) this.bound.push(callee.object);
  }

  uses(bindings: Bindings): readonly NewerUse[] {
    return this.candidates
      .map(([operand, symptom]) => ({
        line: operand.loc!.end.line,
        feature: this.featureOf(operand, bindings),
        symptom,
      }))
      .filter(({ feature }) => this.features.has(feature));
  }

  /** A package may bind a newer function as it loads, and never call it. These edits make it bind a stub. */
  stubs(bindings: Bindings): readonly Edit[] {
    return this.bound.flatMap((operand) => {
      const feature = this.featureOf(operand, bindings);
      if (!this.features.has(feature)) return [];
      return [insertion(operand.start, '('), insertion(operand.end, ` ?? __system.stubIfAbsent('${feature}'))`)];
    });
  }

  /** An owner that cannot be traced may be the module of that name. The run shows whether that module was asked. */
  private featureOf(operand: AnyNode, bindings: Bindings): string {
    const origin = bindings.originOf(operand);
    if (this.features.has(origin) || operand.type !== 'MemberExpression') return origin;
    return `node:${stemOf(nameOf(operand.object))}.${nameOf(operand)}`;
  }

  /** Resolving every operand would slow the bundling of large packages. */
  private add(operand: AnyNode, symptom: string): void {
    if (this.stems.has(stemOf(nameOf(operand)))) this.candidates.push([operand, symptom]);
  }
}

/** The bundler adds a number to a name that several modules declare. */
function stemOf(name: string): string {
  return name.replace(/\d+$/, '');
}
