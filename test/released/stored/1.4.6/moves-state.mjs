import fs from 'node:fs';
import net from 'node:net';
// Bug: it removes the old state before the new one is durable
const dir = fs.openSync('.', 'r');
if (!fs.existsSync('init')) { fs.writeFileSync('init',''); fs.writeFileSync('a', 'v'); fs.fsyncSync(fs.openSync('a','r')); fs.fsyncSync(dir); }
function save() {
  fs.writeFileSync('x', 'v'); fs.fsyncSync(fs.openSync('x','r'));
  fs.unlinkSync('a'); fs.fsyncSync(dir);
  fs.writeFileSync('b', 'v');
}
net.createServer((s) => s.on('error', () => {}).on('data', save)).listen(7000);
net.createServer((s) => s.end(String(fs.existsSync('a') || fs.existsSync('b')))).listen(7001);
