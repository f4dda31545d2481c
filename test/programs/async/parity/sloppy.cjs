const path = require('node:path');

// This assignment creates a global variable, which strict mode forbids.
undeclared = 1;
this.fromThis = true;
exports.receiver = (function () {
  return this === globalThis;
})();
exports.loader = { require: typeof require };
exports.file = path.basename(__filename);
exports.isMain = require.main === module;
exports.later = async () => (await null, require('./strict.cjs'));
