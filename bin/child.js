// Starts a worker or a grader, whose entry point in dist/ is the argument. A child process shares no classes with its
// parent, so it can use the cached bytecode even if the parent has loaded the library without it.
const entry = process.argv.pop();
// V8 measures the coverage of cached code imprecisely, and a worker may measure that of the user's files.
const mayCacheAll = false;
require('../dist/precompiled.cjs').importBuilt(entry, mayCacheAll);
