// A comment may precede the directive.
'use strict';

module.exports = (function () {
  return this === undefined;
})();
