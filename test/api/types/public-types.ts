import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  API,
  type Checker,
  type Symbol as Declared,
  ModifierFlags,
  ObjectFlags,
  SignatureKind,
  SymbolFlags,
  type Type,
} from 'typescript/sync';

/** The types that a package exports, as the compiler sees them. */
export class PublicTypes {
  private readonly api: API;
  private readonly checker: Checker;
  /** By `ENTRY/Name` for types and `ENTRY/name=` for values. */
  private readonly exported = new Map<string, readonly Type[]>();
  private readonly steps = new Map<string, ReadonlyMap<string, readonly Type[]>>();

  constructor(root: string) {
    this.api = new API({ cwd: root });
    const [project] = this.api.createSnapshot({ openProjects: [join(root, 'tsconfig.build.json')] }).getProjects();
    const { checker, program } = project!;
    this.checker = checker;
    const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    for (const [entry, { types }] of Object.entries<{ types?: string }>(exports)) {
      if (types === undefined) continue;
      const file = program.getSourceFile(join(root, types.replace('dist/types', 'src').replace('.d.ts', '.ts')))!;
      for (const given of checker.getExportsOfModule(checker.getSymbolAtLocation(file)!)) {
        const symbol = given.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(given) : given;
        const name = `splitbrain${entry.slice(1)}/${given.name}`;
        if (symbol.flags & SymbolFlags.Type) this.exported.set(name, [checker.getDeclaredTypeOfSymbol(symbol)]);
        if (symbol.flags & SymbolFlags.Value) this.exported.set(`${name}=`, [checker.getTypeOfSymbol(symbol)!]);
      }
    }
  }

  close(): void {
    this.api.close();
  }

  /**
   * The members at a path such as `splitbrain/World .diskOf ()`, or null if there is no such path. An optional member ends
   * in `?`, and a string literal is in quotes.
   */
  membersAt(path: string): readonly string[] | null {
    const [name, ...steps] = path.split(' ');
    let types = this.exported.get(name!);
    for (const step of steps) types = types && this.stepsFrom(types).get(step);
    return types === undefined ? null : this.membersOf(types);
  }

  private membersOf(types: readonly Type[]): readonly string[] {
    const alternatives = types.flatMap(alternativesOf);
    const literals = alternatives.flatMap((type) =>
      type.isStringLiteralType() && !/\s/.test(type.value) ? [`"${type.value}"`] : [],
    );
    const shapes = alternatives.filter(isOurs).map((type) => this.propertiesOf(type));
    const isRequired = (name: string) =>
      shapes.every((shape) => shape.some((member) => member.name === name && !(member.flags & SymbolFlags.Optional)));
    const names = shapes.flat().map(({ name }) => (isRequired(name) ? name : `${name}?`));
    return [...new Set([...literals, ...names])].sort();
  }

  /** `.name` is a member, `[]` an element, `(0)` a parameter and `()` a result. */
  private stepsFrom(types: readonly Type[]): ReadonlyMap<string, readonly Type[]> {
    const known = this.steps.get(keyOf(types));
    if (known !== undefined) return known;
    const { checker } = this;
    const steps = new Map<string, Type[]>();
    const add = (step: string, type: Type | undefined) => type && steps.set(step, [...(steps.get(step) ?? []), type]);
    for (const type of types.flatMap(alternativesOf)) {
      if (!isOurs(type)) {
        if (type.isTypeReference()) add('[]', checker.getTypeArguments(type).at(type.isTupleType() ? 0 : -1));
        continue;
      }
      for (const member of this.propertiesOf(type)) add(`.${member.name}`, checker.getTypeOfSymbol(member));
      for (const { valueType } of checker.getIndexInfosOfType(type)) add('[]', valueType);
      for (const kind of [SignatureKind.Call, SignatureKind.Construct]) {
        for (const signature of checker.getSignaturesOfType(type, kind)) {
          for (const [index, given] of signature.getParameters().entries())
            add(`(${index})`, checker.getTypeOfSymbol(given));
          add('()', checker.getReturnTypeOfSignature(signature));
        }
      }
    }
    this.steps.set(keyOf(types), steps);
    return steps;
  }

  private propertiesOf(type: Type): readonly Declared[] {
    return this.checker.getPropertiesOfType(type).filter((member) => {
      const declaration = member.valueDeclaration?.resolve() as { readonly modifierFlags?: number } | undefined;
      const isPrivate = ((declaration?.modifierFlags ?? 0) & ModifierFlags.Private) !== 0;
      return !isPrivate && /^(?!__|prototype$)[\w$-]+$/.test(member.name);
    });
  }
}

function keyOf(types: readonly Type[]): string {
  return [...new Set(types.map(({ id }) => id))].sort().join();
}

function alternativesOf(type: Type): readonly Type[] {
  return type.isUnionType() ? type.getTypes() : [type];
}

/** Whether this is an object type that the package declares, and not one such as `Map` or a branded number. */
function isOurs(type: Type): boolean {
  if (type.isIntersectionType()) return type.getTypes().every(isOurs);
  if (!type.isObjectType() || type.isTupleType()) return false;
  if (type.objectFlags & ObjectFlags.Mapped) return true;
  return type.getSymbol()?.declarations.some(({ path }) => /\/src\/(?!.*node_modules)/.test(path)) ?? false;
}
