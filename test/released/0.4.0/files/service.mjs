import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

writeFileSync('greeting', process.env.GREETING);
createServer((_request, response) => response.end(readFileSync('greeting'))).listen(3000);
