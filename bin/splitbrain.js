#!/usr/bin/env node
// Starts the command line, nothing else. Written so that even an old Node can parse it and be told what is wrong; as CommonJS, which
// Node starts sooner.
const [major, minor] = process.versions.node.split('.').map(Number);
if (major < 20 || (major === 20 && minor < 19)) {
  console.error(`splitbrain needs Node 20.19 or newer; this is Node ${process.versions.node}.`);
  process.exitCode = 2;
} else {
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
