module.exports = require('./greeting.mjs')();
