#!/usr/bin/env node
// Starts the command line. This file uses only syntax that old Node versions can parse, so that they can print the
// version message. It is CommonJS because Node starts that faster.
if (process.versions.deno) {
  console.error('splitbrain does not support Deno. Install Node, and run: npx splitbrain');
  process.exitCode = 2;
} else if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`splitbrain needs Node 26 or newer, but this is Node ${process.versions.node}.`);
  process.exitCode = 2;
} else {
  if (process.versions.bun) console.error('warning: splitbrain does not support Bun. If this command fails, use Node.');
  start();
}

function start() {
  const root = require('node:path').dirname(__dirname);
  const changed = require('./built-sources.js').changedSource(root);
  if (changed !== null) {
    console.error(`splitbrain's build is out of date, because ${changed} has changed. In ${root}, run: npm run build`);
    process.exitCode = 70;
    return;
  }
  load().then(
    (cli) => cli.main(process.argv.slice(2)),
    (error) => {
      const missing = /MODULE_NOT_FOUND/.test(error.code) && String(error.message).includes('dist');
      console.error(missing ? 'splitbrain is not built yet. Build it with: npm ci && npm run build' : error);
      process.exitCode = 70;
    },
  );
}

async function load() {
  return require('../dist/precompiled.cjs').importBuilt('cli.js');
}
