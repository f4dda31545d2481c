/** The Node.js modules that a submission may use. They give no access to other nodes or to earlier incarnations. */
const PURE_MODULES = ['assert', 'assert/strict', 'buffer', 'crypto', 'events', 'path', 'util'];
export const PERMITTED = `It may use splitbrain, its own files and these modules of Node: ${PURE_MODULES.join(', ')}.`;

export function isPure(name: string): boolean {
  return PURE_MODULES.includes(name.replace(/^node:/, ''));
}
