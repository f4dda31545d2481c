// `typeof module` is 'undefined' in an ES module, so a main test behind that guard never holds. The program then does
// nothing, as in Node, and the run says why.
import type { AnyNode, Program } from 'acorn';
import { loadWalker } from '../../../io/build-tools.ts';

/** The compiler has normalised the spaces and the quotes. */
const MODULE_GUARD = /^(typeof module (!==? "undefined"|===? "object")|"undefined" !==? typeof module)$/;

/**
 * Whether a file needs `module` in order to start.
 * @param mainTests the names that stand for `require.main === module` in `code`
 */
export function hasGuardedMain(program: Program, code: string, mainTests: readonly string[]): boolean {
  const needsModule = (test: AnyNode): boolean =>
    test.type === 'LogicalExpression'
      ? test.operator === '&&' && (needsModule(test.left) || needsModule(test.right))
      : MODULE_GUARD.test(code.slice(test.start, test.end));
  let isGuarded = false;
  loadWalker().ancestor(program, {
    Identifier({ name }, _, ancestors) {
      const conditionOf = (node: AnyNode, at: number) =>
        'alternate' in node && node.consequent === ancestors[at + 1] ? node.test : node;
      const guardAt = mainTests.includes(name) ? ancestors.map(conditionOf).findIndex(needsModule) : -1;
      // The other operand of `||` may start the program.
      isGuarded ||= guardAt >= 0 && !ancestors.slice(0, guardAt).some((node) => Reflect.get(node, 'operator') === '||');
    },
  });
  return isGuarded && !hasEsModuleTest(code);
}

/** A file that also tests whether it is the main ES module starts in that way. */
function hasEsModuleTest(code: string): boolean {
  return code.includes('import.meta.main') || (code.includes('import.meta') && code.includes('argv[1]'));
}

/** Whether a TypeScript entry point is written to start without `module` too, so that it would start twice with it. */
export function startsAsEsModule(source: string): boolean {
  const hasDefaultExport = /\b(export|as)\s+default\b/.test(source);
  return hasEsModuleTest(source) || (hasDefaultExport && /typeof\s+module|require\.main/.test(source));
}

export function skippedMainWarning(file: string): string {
  const cause = "'typeof module' is 'undefined' in an ES module";
  return `${file} may skip its main, because ${cause}. Test 'require.main === module' without that guard`;
}
