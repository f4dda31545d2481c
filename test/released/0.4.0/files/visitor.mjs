import assert from 'node:assert';

await new Promise((done) => setTimeout(done, 100));
assert.equal(await (await fetch('http://service:3000/')).text(), 'hello');
