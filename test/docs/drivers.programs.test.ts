import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { page, writeFiles } from './excerpts.ts';

/** The reader's server. It keeps its values in memory, so a crash loses them. */
const SERVER = `import socket
values = {}
listener = socket.create_server(('', 7000))
print('Listening')
while True:
    connection = listener.accept()[0]
    with connection, connection.makefile('rb') as request:
        method, key, _ = request.readline().split()
        headers = dict(line.lower().split(b':', 1) for line in iter(request.readline, b'\\r\\n'))
        if method == b'PUT':
            values[key] = request.read(int(headers[b'content-length']))
        connection.sendall(b'HTTP/1.0 200 OK\\r\\n\\r\\n' + values.get(key, b'null'))
`;

it.runIf(process.platform === 'linux' && process.arch === 'x64')(
  'the driver of docs/real-software/drivers.md passes without faults, and exposes a lost write',
  () => {
    const text = page('real-software/drivers.md');
    const directory = temporaryDirectory();
    writeFiles(text, directory);
    writeFileSync(join(directory, 'server.py'), SERVER);
    const [calm, faulty] = [...text.matchAll(/^ {4}npx splitbrain (.*)$/gm)].map(([, command]) =>
      splitbrain(command!.split(' '), { directory }),
    );
    expect(calm).toMatchObject({ code: 0, stdout: expect.stringContaining('Listening') });
    expect(faulty).toMatchObject({ code: 1, stdout: expect.stringMatching(/^linearizable .*returned/m) });
  },
);
