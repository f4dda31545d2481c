// biome-ignore-all lint/suspicious/noTemplateCurlyInString: placeholders have this form
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { causeOfException } from '../../../src/core/base/text/causes.ts';
import { quotedText } from '../../../src/core/base/text/commands.ts';
import { jsonText, printable, visible } from '../../../src/core/base/text/display.ts';
import { addSecrets, isSameIfUnmasked, secretIn, withoutSecrets } from '../../../src/core/base/text/secrets.ts';
import { shortenedMessage } from '../../../src/core/base/text/shorten.ts';
import { withoutNumbers } from '../../../src/core/base/text/without-numbers.ts';
import { withoutSplitSecrets } from '../../../src/core/runner/recording/split-secrets.ts';
import { withHome, withoutHome } from '../../../src/io/home.ts';
import { parseChanges } from '../../../src/operations/load/changes.ts';
import { hideSecretsBeside, hideSecretsOf, secretsOf } from '../../../src/operations/store/secrets/find-secrets.ts';
import { withoutComments } from '../../../src/operations/store/secrets/omissions.ts';
import { checksumOf } from '../../../src/operations/store/secrets/placeholders.ts';
import { restored, stored } from '../../../src/operations/store/secrets/stored-sources.ts';
import { restoredRecord, storedRecord } from '../../../src/programs/native/node/recorded-path.ts';
import { junitDocument } from '../../../src/report/reporters/junit.ts';
import { hang, wrap } from '../../../src/report/terminal/text.ts';
import { sized } from '../../size.ts';

function sourceWith(text: string, dotenv = '') {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, '.env'), dotenv);
  writeFileSync(join(directory, 'a.yaml'), text);
  return { file: join(directory, 'a.yaml'), text };
}

function stubEnv(name: string, value: string): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

describe('a secret', () => {
  it('is no number, short value, name, or ordinary word that the scenario uses elsewhere', () => {
    const source = sourceWith(
      'scenario: production-load\nprotocol: { run: ./server --host localhost --password swordfish, speaks: sockets }',
      'NODE_ENV=production\nHOST=localhost\nPORTS=8001,8002\nSHORT=abc\nDB_PASSWORD=swordfish\nREGION=eu-west-1',
    );
    expect(
      secretsOf(source, [])
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['DB_PASSWORD']);
  });

  const isMasked = (line: string) => secretsOf(sourceWith('protocol: { main: ./a.js }', line), []).length > 0;

  it.each([
    ...['POSTGRES_DB=inventory', 'PARTITION_KEY=customer', 'REGION=eu-west-1', 'LEVEL=WARN_ONLY', 'TABLE=OrderItems'],
    ...['API_URL=https://api.example.com:8443/v2/orders', 'DB=postgres://10.0.0.1/shop?sslmode=disable'],
    ...['DATA=/var/lib/k8s/orders', 'KEY_FILE=./certs/server.pem', 'TOKEN_URL=https://login/oauth', 'AUTHOR=somebody'],
    ...['BUCKET=shop-daily-invoices', 'ZONE=us-gov-west-1', 'HOST=shop-daily-invoice-store.example.com'],
    ...['QUEUE=orders-dead-letter', 'PGHOST=db.example.com', 'POSTGRES_DB=shop_test2', 'ISOLATION=SERIALIZABLE'],
    ...['SORT_KEY=created_at', 'ADDRESSES=alpha.local,beta.local', 'UPSTREAM=http://orders-api:8080', 'OUT=../my-logs'],
    ...[
      'DB_USER=order_service',
      'TZ=Europe/London',
      'KAFKA_GROUP_ID=billing-consumers',
      'CDN=https://img.shop.example.com/a.png',
    ],
    ...['BROKERS=kafka1:9092,kafka2:9092', 'MAX_TOKENS=100', 'TOKEN_TTL=86400000', 'REQUIRE_PASSWORD=false'],
    ...[
      'COOKIE_DOMAIN=example.com',
      'OTP_DIGITS=6',
      'COUNTRY_CODE=44',
      'BYPASS=cache',
      'MEMORY=512MiB',
      'IMAGE=Node26',
    ],
    ...['COOKIE=true', 'MODE=primary # or backup', 'TABLE_SK=created', 'GSI1_SK=status', 'NEXT_TASK=cleaning'],
  ])('is not the plain value of %s', (line) => {
    expect(isMasked(line)).toBe(false);
  });

  it.each([
    ...['DB_PASSWORD=hunter2', 'PGPASSWORD=xq', 'apiKey=k3y', 'API_TOKEN=4929123456781234', 'CARD_PIN=4711'],
    ...['SECRET_KEY_BASE=marmalade', 'STRIPE_KEY=marmalade', 'SALT=marmalade', 'WEBHOOK_URL=https://chat/my-topic'],
    ...['LOGIN=ann:marmalade', 'PHRASE=correct horse battery', 'STRIPE=sk_live_4eC39HqLyjWDarjt', 'ID=qzkxvbtrwmnp'],
    ...[
      'CODE=aBcdEfgHij',
      'LICENCE=ab12-cd34-ef56-gh78',
      'CARD=4929-1234-5678-1234',
      'LINK=https://maps/?key=marmalade',
    ],
    ...['TOKEN_URL=https://login/4eC39HqLyjWDarjt', 'DB=postgres://app:pw@db/shop'],
    ...['DB_PW=tulipwood', 'DBPASS=larch', 'OTP_CODE=906142', 'DOOR_PASSCODE=771204', 'CARD_CVV=739'],
    ...['JWT_SIGNING=correct-horse-battery-staple', 'MASTER=Orange_Tiger_River_Lamp7'],
    ...['JWT_SIGNING=panda-melon', 'MASTER=panda.melon.rocket', 'ADMIN=PandaMelonRocket', 'ROOT=panda/melon/rocket'],
    ...[
      'ADMIN=Summer2024',
      'LOGIN=swordfish42',
      'LOGIN=operator:12345',
      'SEAL=PANDA_MELON',
      'SEAL=pandamelonrocketship',
    ],
    ...['NTFY_TOPIC=jolly-heron-bakes-bread', 'HOOK_URL=https://chat/quiet-badger'],
    ...['RABBITMQ_ERLANG_COOKIE=snowdrop', 'ADMIN=Xk9#mQ2', 'STRIPE_SK=butterscotch'],
  ])('is the value of %s', (line) => {
    expect(isMasked(line)).toBe(true);
  });

  it('is masked as a whole word if it is short', () => {
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', 'DB_PASSWORD=hunter7\nDB=redis://:qwxz9@db'), []);
    const masked = '${DB_PASSWORD} hunter77 a\\n${DB_PASSWORD} %20${DB:password}';
    expect(withoutSecrets(String.raw`hunter7 hunter77 a\nhunter7 %20qwxz9`)).toBe(masked);
  });

  it.each([
    ['\x1b[1;31mwombat7\x1b[0m', '\x1b[1;31m${DB_PW}\x1b[0m'],
    [String.raw`\u0000wombat7`, '\\u0000${DB_PW}'],
    ['mysql -pwombat7', 'mysql -p${DB_PW}'],
    ['sends womba… and …mbat7', 'sends ${DB_PW}… and …${DB_PW}'],
    ['sends womba... and ...mbat7', 'sends ${DB_PW}... and ...${DB_PW}'],
    ['wom... awomba...', 'wom... awomba...'],
    ['wom… awomba… womba a-pwombat7', 'wom… awomba… womba a-pwombat7'],
    ['Yk8#nR3', '${ROOT_PW}'],
  ])('that is short is masked after a code or an option, and beside a cut: %j', (text, masked) => {
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', 'DB_PW=wombat7\nROOT_PW=Yk8#nR3'), []);
    expect(withoutSecrets(text)).toBe(masked);
  });

  it('that two segments split leaves the words of its URL and the placeholders in other rows', () => {
    const url = 'mongodb://app:Vx7kLm2QpZr4Tw@db:27017/warehouse';
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', `MONGO_PW=Vx7kLm2QpZr4Tw\nWAREHOUSE_URL=${url}`), []);
    const logged = (text: string) => ({ timeUs: 0, node: 'n1', kind: 'console:output', text });
    const sent = ($bytes: string, $seq: number) => ({
      timeUs: 0,
      node: 'n1',
      kind: 'send',
      message: { $seq, data: { $bytes } },
    });
    const plain = 'the warehouse is empty, says mongodb://, at ${WAREHOUSE_URL}';
    for (let cut = 1; cut < url.length; cut++) {
      const pieces = [url.slice(0, cut), url.slice(cut)];
      const [first, ...rest] = withoutSplitSecrets([logged(plain), ...pieces.map(sent), ...pieces.map(logged)]);
      expect(first).toEqual(logged(plain));
      expect(JSON.stringify(rest)).not.toMatch(/Vx7kLm2Q|2QpZr4Tw/);
    }
  });

  it.each([
    ['postgres://app:FAKE%40encoded%zz@db/shop', 'FAKE@encoded%zz'],
    ['postgres://app:FAKE@unescaped@db/shop', 'FAKE@unescaped'],
    ['amqp://a:FAKEfirst@one,amqp://b:FAKEsecond@two', 'FAKEsecond'],
    ['postgres://db/shop?password=FAKE%40query&user=shopkeeper', 'FAKE@query'],
    ['host=db password=FAKEkeyword user=shopkeeper', 'FAKEkeyword'],
    ['postgres://app@server:FAKEazure@db:5432/shop', 'FAKEazure'],
    ["host=db password='FAKE quoted' user=shopkeeper", 'FAKE quoted'],
    ['postgres://db/shop?password=FAKE+space', 'FAKE space'],
    ['jdbc:sqlserver://db:1433;user=sa;password={FAKE;braces}', 'FAKE;braces'],
    ['https://vault/open?passphrase=rusty-anchor', 'rusty-anchor'],
    ['app:FAKEmysql@tcp(db:3306)/shop', 'FAKEmysql'],
    ['jdbc:oracle:thin:scott/FAKEoracle@db:1521/shop', 'FAKEoracle'],
    ['AccountName=shopkeeper;AccountKey=FAKEaccount==;EndpointSuffix=a', 'FAKEaccount=='],
    ['cache:6380,password=FAKEcomma=,ssl=True', 'FAKEcomma='],
    ['host=db password=FAKE&with;others user=shopkeeper', 'FAKE&with;others'],
    ['Server = db; Password = FAKE spaced;', 'FAKE spaced'],
    ['Password=FAKEleading;Server=db', 'FAKEleading'],
    ['"http://api/?access_token=FAKEfragment#top"', 'FAKEfragment'],
    ['{"user": "shopkeeper", "password": "FAKEinJSON"}', 'FAKEinJSON'],
    ['{"user":"app","pass":"FAKEshortname"}', 'FAKEshortname'],
  ])('includes the password in %s, as a client uses it', (url, password) => {
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', `DB_URL=${url}`), []);
    expect(withoutSecrets(`shopkeeper ${password}`)).toBe('shopkeeper ${DB_URL:password}');
  });

  it.each([
    ['https://blobs/c?sv=2022-11-02&sig=FAKE1sig%2Ba%2Fb%3D', 'FAKE1sig+a/b='],
    ['https://maps/json?key=FAKE2query', 'FAKE2query'],
    ['nats://FAKE-user@nats:4222', 'FAKE-user'],
    ['https://hooks/services/T000/FAKEwithoutAnyDigitsAtAll', 'FAKEwithoutAnyDigitsAtAll'],
    ['x-team=FAKE5abc/def,region=north', 'FAKE5abc/def'],
    ['Instrumentation=fa4e04e0-4f89-11d3-9a0c-0305e82c3301;Live=https://in/', 'fa4e04e0-4f89-11d3-9a0c-0305e82c3301'],
    ['https://files/s/fuzzy-lemur-paints-boats', 'fuzzy-lemur-paints-boats'],
    ['https://files/share/eager-finch-saddle-moss.json', 'eager-finch-saddle-moss'],
    ['https://files/share/fuzzy.lemur.candle.brook', 'fuzzy.lemur.candle.brook'],
    ['https://jolly-viper-basket-dune.example.com/hook', 'jolly-viper-basket-dune'],
    ['Bearer FAKE7bearer', 'FAKE7bearer'],
  ])('includes the part of %s that may be a key', (url, key) => {
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', `LINK=${url}`), []);
    expect(withoutSecrets(`shopkeeper ${key}`)).toBe('shopkeeper ${LINK:part}');
  });

  it('includes each key of a list, but no element of another list', () => {
    const dotenv = 'API_KEYS=FAKE-key-one,FAKE-key-two\nBASIC_AUTH=admin:FAKE-basic\nZONES=north-west,south-east';
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', dotenv), []);
    expect(withoutSecrets('FAKE-key-two FAKE-basic south-east')).toBe('${API_KEYS:part} ${BASIC_AUTH:part} south-east');
  });

  it('includes no id that the scenario spells out, unless it is a password', () => {
    const dotenv = 'IMAGE=shop:3f2a9c1d7e\nDB=postgres://app:FAKE4spelled@db';
    const source = sourceWith('about: Found in 3f2a9c1d7e with FAKE4spelled\nprotocol: { main: ./a.js }', dotenv);
    expect(secretsOf(source, []).map(({ name }) => name)).toEqual(expect.not.arrayContaining(['IMAGE:part']));
    expect(secretsOf(source, [])).toContainEqual({ name: 'DB:password', value: 'FAKE4spelled' });
  });

  it.each([
    'http://api/?bypass=everything',
    'mysql://postgres16.k8s-cluster.internal/warehouse2024?charset=utf8mb4_general_ci',
    '/nix/store/0c9akciq32xyz/bin:/usr/local/bin',
    'http://api/?require_token=false&use_password=0',
    'http://api:3000?contact=robert@example.com',
    'http://api:3000/people/robert@example.com',
    'http://api/list?sortkey=created_at',
    'mailto:robert.smith@example.com',
  ])('includes no part of %s, which has no password', (url) => {
    const source = sourceWith('protocol: { main: ./a.js }', `LINK=${url}`);
    expect(secretsOf(source, []).map(({ name }) => name)).toSatisfy((names) =>
      names.every((name: string) => name === 'LINK'),
    );
  });

  it('is no word that reports use, unless its name says so', () => {
    const source = sourceWith(
      'protocol: { main: ./a.js }',
      'QUEUE=failures\nSERVICE=identity\nDB_PASSWORD=throughput\nOWNER=sw0rdfish',
    );
    expect(secretsOf(source, []).map(({ name }) => name)).toEqual(['DB_PASSWORD', 'OWNER']);
  });

  it('is masked in the cause of an exception, wherever the long message is cut', () => {
    const value = 'FAKEinCause7Qx91Zr44mmPa';
    addSecrets([{ name: 'KEY', value }]);
    for (let before = 130; before < 160; before++)
      expect(withoutSecrets(causeOfException(`${'x'.repeat(before)} ${value} and more`))).not.toContain('FAKEinCa');
    expect(causeOfException('x'.repeat(200))).toBe('x'.repeat(160));
  });

  it('is masked on both sides of what a huge message leaves out', () => {
    const value = 'FAKEatTheCutOfAMessageEKAF';
    addSecrets([{ name: 'KEY', value }]);
    const edge = 'x'.repeat(485);
    const masked = withoutSecrets(shortenedMessage(edge + value + 'y'.repeat(10_000) + value + edge));
    expect(masked).toMatch(/x\$\{KEY\} … \(shortened.*\) … \$\{KEY\}x/);
  });

  it('is masked in a cause, which has no numbers, also if it was encoded', () => {
    const value = 'FAKEkey/in+a7cause=with8numbers';
    addSecrets([{ name: 'KEY', value }]);
    expect(withoutSecrets(causeOfException(encodeURIComponent(value)))).toBe('${KEY}');
    expect(withoutSecrets(causeOfException(btoa(value)))).toBe('${KEY}');
  });

  it('is masked however splitbrain escapes, quotes or folds its characters', async () => {
    const character = fc.constantFrom(...'"\'`\\$!&<>|*_%+,#= \t\n\r\b\x1b\u00a0\u202eé😀');
    const gap = fc.array(character, { minLength: 1, maxLength: 3 }).map((characters) => characters.join(''));
    const inWindowsQuotes = (text: string) => `"${text.replaceAll('"', '""')}"`;
    const spellings = [String, printable, visible, quotedText, inWindowsQuotes, inspect, withoutNumbers];
    await fc.assert(
      fc.property(gap, gap, fc.constantFrom(...spellings), (first, second, spell) => {
        // A report may print each line alone, and a shorter line is not masked.
        const value = `FAKEhead${first}odd${second}FAKEtail`;
        addSecrets([{ name: 'KEY', value }]);
        const text = spell(`key=${value};`);
        const xml = junitDocument([
          { name: 'a', file: 'a', cases: [{ name: 'a', verdict: 'fail', message: text, text }] },
        ]);
        expect(withoutSecrets(text)).not.toContain('FAKE');
        expect(withoutSecrets(xml, 'structured')).not.toContain('FAKE');
        expect(JSON.parse(withoutSecrets(jsonText(text), 'structured'))).not.toContain('FAKE');
      }),
      { seed: 1, numRuns: sized(100, 1000) },
    );
  });

  it('is masked in a URL that has been encoded twice', () => {
    const value = 'FAKE/encoded+twice=';
    addSecrets([{ name: 'KEY', value }]);
    expect(withoutSecrets(encodeURIComponent(`?key=${encodeURIComponent(value)}`))).toBe('%3Fkey%3D${KEY}');
  });

  it('is masked in the JSON of a Buffer, which remains valid', () => {
    const value = 'FAKE-as-json';
    addSecrets([{ name: 'KEY', value }]);
    const json = JSON.stringify(Buffer.from(value));
    expect(withoutSecrets(json)).toBe('{"type":"Buffer","data":[${KEY}]}');
    expect(String(Buffer.from(JSON.parse(withoutSecrets(json, 'structured'))))).toBe('*'.repeat(value.length));
  });

  it('is found among many variables, as is a word that reports use', () => {
    const many = Array.from({ length: 26 }, (_, index) => `V${index}=FAKE-many-${String.fromCharCode(97 + index)}`);
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', [...many, 'SUITE=testsuites'].join('\n')), []);
    expect(withoutSecrets('<testsuites FAKE-many-a FAKE-many-z>')).toBe('<testsuites ${V0} ${V25}>');
  });

  it('is masked in printed bytes, also if the console omits its end', () => {
    const value = 'printed-as-bytes-FAKE';
    addSecrets([{ name: 'KEY', value }]);
    const masked = (text: string) => withoutSecrets(inspect(Buffer.from(text)));
    expect(masked(`x${value}`)).toBe('<Buffer 78 ${KEY}>');
    expect(masked('x'.repeat(40) + value)).toBe(`<Buffer ${'78 '.repeat(40)}\${KEY}... 11 more bytes>`);
    expect(masked('x')).toBe('<Buffer 78>');
    const bytes = [...Buffer.from(value)];
    expect(withoutSecrets(`[ ${bytes.join(', ')} ]`)).toBe('[ ${KEY} ]');
    expect(() => JSON.parse(withoutSecrets(JSON.stringify(bytes, null, 2), 'structured'))).not.toThrow();
  });

  it.each(['base64', 'base64url'] as const)('is masked in %s, wherever it lies in the encoded text', (encoding) => {
    const value = 'FAKE???basic>>>FAKE';
    addSecrets([{ name: 'KEY', value }]);
    const encoded = (text: string) => `Basic ${Buffer.from(text).toString(encoding)}`;
    for (const user of ['a:', 'an:', 'ann:']) {
      expect(withoutSecrets(encoded(`${user}${value}!`))).toMatch(/^Basic \w{3,6}\$\{KEY\}[\w=]{1,5}$/);
      expect(withoutSecrets(encoded(`${user}another value`))).toBe(encoded(`${user}another value`));
    }
  });

  it.each(['zq7x', 'k?>~w', 'pw4ütz'])('that is as short as %s is masked in base64 that decodes to it', (value) => {
    addSecrets([{ name: 'PW', value }]);
    for (const encoding of ['base64', 'base64url'] as const) {
      const encoded = (text: string) => Buffer.from(text).toString(encoding);
      for (const text of [value, `a:${value}`, `an:${value}`, `app:${value}`, `{"pw":"${value}"}`])
        for (const before of ['Basic ', 'Basic%20', String.raw`\n`])
          expect(withoutSecrets(before + encoded(text))).toMatch(/^(Basic |Basic%20|\\n)\w*\$\{PW\}[\w=]*$/);
    }
  });

  it('that is short is not masked in base64 that has its digits by chance', () => {
    addSecrets([{ name: 'PW', value: 'zq7x' }]);
    const others = ['app:zq7xy', 'quizq7x!', '\0\x01\x02zq7x\x03', 'app:zq7y'].map(btoa).join(' ');
    expect(withoutSecrets(others)).toBe(others);
  });

  it('that is short is masked in the base64 of a cause, which has no numbers', () => {
    addSecrets([{ name: 'PW', value: 'zq7x' }]);
    expect(withoutSecrets(causeOfException(`denied Basic ${btoa('app:zq7x')}`))).toBe('denied Basic ${PW}');
  });

  it('that chunks split is masked, whereas their sizes and other data remain', () => {
    addSecrets([{ name: 'CARD', value: '4929867153' }]);
    const chunked = (...chunks: string[]) =>
      chunks.map((data) => `\r\n${data.length.toString(16)}\r\n${data}`).join('');
    const shown = ($bytes: string) => {
      const [row] = withoutSplitSecrets([
        { timeUs: 0, node: 'n1', kind: 'send', message: { $seq: 1, data: { $bytes } } },
      ]);
      return Object(row!.message).data.$bytes;
    };
    // The first piece looks like a size, and the stream ends within the last chunk.
    expect(shown(chunked('a\r\n49', '2986', '7153 and more').slice(0, -4))).toBe(
      chunked('a\r\n${', 'CARD', '}*** and more').slice(0, -4),
    );
    expect(shown(chunked('4929', '-867153', ''))).toBe(chunked('4929', '-867153', ''));
  });

  it('is masked if a diagram wraps it', () => {
    addSecrets([{ name: 'PHRASE', value: 'correct horse battery staple' }]);
    const rows = hang('│ ', wrap('sent correct horse battery staple', 20)).map((row) => `│ ${row}`);
    expect(withoutSecrets(rows.join('\n'))).toBe('│ │ sent ${PHRASE}');
  });

  it.each(["'FAKE''s value'", String.raw`"FAKE\x41-value"`, '>-\n      FAKE first\n      FAKE second'])(
    'is masked as the scenario spells it: %s',
    (written) => {
      const source = sourceWith(`protocol:\n  env:\n    KEY: ${written}\n`);
      hideSecretsOf(source, []);
      for (const line of source.text.split('\n')) expect(withoutSecrets(line)).not.toContain('FAKE');
    },
  );

  it('is masked in part if a program has shortened it, but its prefix and its host are not', () => {
    const key = 'sk_test_n1ahuUA9CRvpuUnwj_BE5oTNOb7slr_U1PrMIHdi-gqeDocSeYuOeQZD';
    const host = 'db.eu-west-1.example.com';
    hideSecretsOf(sourceWith('protocol: { main: ./a.js }', `API_KEY=${key}\nDB=postgres://a:FAKEpw@${host}`), []);
    for (const piece of [key.slice(0, 40), key.slice(0, -1), key.slice(8), key.slice(10, 26)]) {
      expect(withoutSecrets(`(${piece}) (${piece})`)).toBe('(${API_KEY}) (${API_KEY})');
    }
    expect(withoutSecrets(causeOfException(key.slice(0, 40)))).toBe('${API_KEY}');
    expect(JSON.parse(withoutSecrets(JSON.stringify(`\n${key.slice(9)}`), 'structured'))).toBe('\n${API_KEY}');
    const others = 'sk_test_ db.eu-west-1.example.com eu-west-1.example.com';
    expect(withoutSecrets(others)).toBe(others);
  });

  it('includes no piece that is an alphabet, or that the scenario spells out', () => {
    const id = '550e8400-e29b-41d4-a716-44665544000';
    const dotenv = `TENANT=${id}0\nSIGNING_KEY=${'0123456789abcdef'.repeat(2)}`;
    hideSecretsOf(sourceWith(`protocol: { main: ./a.js, options: { other: ${id}1 } }`, dotenv), []);
    expect(withoutSecrets(`${id}0 ${id}1 0123456789abcdef`)).toBe(`\${TENANT} ${id}1 0123456789abcdef`);
  });

  it('is masked in part if a report has shortened it', () => {
    addSecrets([{ name: 'KEY', value: 'abcdefgh-ijklmnop-qrstuvwx' }]);
    expect(withoutSecrets('sent abcdefgh-ij…op-qrstuvwx and abc…')).toBe('sent ${KEY}…${KEY} and abc…');
    expect(withoutSecrets('key abcdefgh-ij... is set, starting...')).toBe('key ${KEY}... is set, starting...');
    expect(withoutSecrets('…op-qrstuvwx and abcdefgh-ij…')).toBe('…${KEY} and ${KEY}…');
  });

  it.each([
    ['as it is', (text: string) => text],
    ['for a URL', encodeURIComponent],
    ['for JSON', (text: string) => JSON.stringify(text).slice(1, -1)],
  ])('is masked wherever a report has cut it, if it is written %s', (name, spell) => {
    const value = `postgres://${name.at(-1)}:Z1Z"Z2Z/Z3Z@db.internal/shop`;
    addSecrets([{ name: 'URL', value }]);
    const written = spell(value);
    for (let cut = 1; cut < written.length; cut += 1) {
      expect(withoutSecrets(`db=${written.slice(0, cut)}…`)).not.toContain('Z');
      expect(withoutSecrets(`…${written.slice(cut)}&next`)).toMatch(/^[^Z]*&next$/);
    }
    for (let cut = 1; cut < 10; cut += 1) expect(withoutSecrets(`…${written.slice(cut, -cut)}…`)).not.toContain('Z');
    expect(withoutSecrets('db=mysql%3A%2F%2Fother%3…%2Fother')).toBe('db=mysql%3A%2F%2Fother%3…%2Fother');
  });

  it.each(['', '{"a": 1, "key": '])('is masked in the excerpt of an error of JSON.parse, after %j', (start) => {
    const value = 'FAKEjsonparseFAKEexcerptFAKE';
    addSecrets([{ name: 'KEY', value }]);
    const parsing = vi.fn(() => JSON.parse(start + value));
    expect(parsing).toThrow('FAKEjson');
    const { message } = parsing.mock.results[0]!.value;
    expect(withoutSecrets(message)).not.toContain('FAKEjson');
    expect(JSON.parse(withoutSecrets(JSON.stringify(message), 'structured'))).toBe(withoutSecrets(message));
  });

  it('is no plain word in the .env file beside a lesson, unless it is a credential', () => {
    const { file } = sourceWith('', 'PROJECT=warehouse\nDB_PASSWORD=marmalade');
    hideSecretsBeside([file]);
    expect([secretIn('"warehouse"'), secretIn('"marmalade"')]).toEqual([undefined, '${DB_PASSWORD}']);
  });

  it('does not make a cause differ from the one of a machine that does not mask it', () => {
    const masked = '${PROJECT} is negative (a.js)';
    expect(isSameIfUnmasked('inventory is negative (a.js)', masked)).toBe(true);
    expect(isSameIfUnmasked(masked, 'inventory is negative (a.js)')).toBe(true);
    expect(isSameIfUnmasked(masked, 'inventory is missing (a.js)')).toBe(false);
    expect(isSameIfUnmasked(masked, '${OTHER} is negative (a.js)')).toBe(false);
  });

  it('keeps its length in the bytes of a segment', () => {
    addSecrets([{ name: 'A', value: 'hunter2-x' }]);
    const row = JSON.stringify({ $bytes: 'PUT / HTTP/1.1\r\nCookie: a=b\r\n\r\nhunter2-x' });
    expect(JSON.parse(withoutSecrets(row, 'structured')).$bytes).toBe('PUT / HTTP/1.1\r\nCookie: ***\r\n\r\n${A}*****');
  });

  it('is omitted from the headers of a message', () => {
    for (const headers of [
      { accept: 'a', cookie: 'c' },
      [
        ['accept', 'a'],
        ['cookie', 'c'],
      ],
    ]) {
      const row = JSON.stringify({ headers, nodes: ['cookie', 'c'] });
      expect(withoutSecrets(row, 'structured')).toBe(row.replace('"c"', '"(omitted)"'));
    }
  });
});

it.each([
  ...['*a', '!a b', '&a b', 'a #b', '#a', '@a', '"a"b', 'a: b', '{"a": 1}', '{}', '[1]', 'a\nb', '|', '007', 'a b'].map(
    (text) => [text, text],
  ),
  ['"a\\nb"', 'a\nb'],
  ["'a b'", 'a b'],
])('--set gives a variable the text %j as %j', (given, value) => {
  const { overrides } = parseChanges({ set: [`protocol.env.KEY=${given}`] });
  expect(parse(overrides[0]!.value, { schema: 'failsafe' })).toBe(value);
});

it.each(['protocol.env.KEY=null', 'protocol.env={ A: 1 }', 'protocol.options.env.limits=[1]'])(
  '--set %s remains YAML',
  (flag) => {
    expect(parseChanges({ set: [flag] }).overrides[0]!.value).toBe(flag.split('=')[1]);
  },
);

describe('a stored scenario', () => {
  const text = `scenario: a
protocol:
  run: ./server \${TOKEN} FAKE%2Ffirst
  env:
    TOKEN: FAKE/first
    PEM: |
      FAKE-line-1
      FAKE-line-2
    QUOTED: 'FAKE''s "value"'
variants:
  other: { protocol.env.TOKEN: FAKE-second }
`;

  it('has no secret, keeps its lines, and is restored from its file', () => {
    const masked = stored({ sources: [sourceWith(text)], overrides: [] }, []);
    expect(masked.sources[0]!.text).not.toContain('FAKE');
    expect(masked.sources[0]!.text.split('\n').indexOf('variants:')).toBe(text.split('\n').indexOf('variants:'));
    expect(parse(restored(masked, masked.masked, 'a.json').sources[0]!.text)).toEqual(parse(text));
  });

  it("takes a flag's value from the environment, not from the field that the flag replaced", () => {
    const overrides = [{ path: 'protocol.env.TOKEN', value: 'FAKE-third' }];
    const masked = stored({ sources: [sourceWith(text)], overrides }, []);
    expect(() => restored(masked, masked.masked, 'a.json')).toThrow('a.json omits the value of TOKEN');
    stubEnv('TOKEN', 'FAKE-third');
    expect(restored(masked, masked.masked, 'a.json').overrides).toEqual(overrides);
  });

  it('needs the value that a setting had, but takes a rotated credential', () => {
    const textWith = (mode: string, key: string) => `protocol:\n  env:\n    MODE: ${mode}\n    API_KEY: ${key}\n`;
    const source = sourceWith(textWith('wr1te-behind', 'FAKE-old-key'));
    const masked = stored({ sources: [source], overrides: [] }, []);
    const variables = () => parse(restored(masked, masked.masked, 'a.json').sources[0]!.text).protocol.env;
    writeFileSync(source.file, textWith('wr1te-through', 'FAKE-new-key'));
    expect(variables).toThrow('MODE now has another value');
    stubEnv('MODE', 'wr1te-behind');
    expect(variables()).toEqual({ MODE: 'wr1te-behind', API_KEY: 'FAKE-new-key' });
  });

  it('keeps a plain setting, and omits a credential that is short or a number', () => {
    const env = { API_URL: 'http://api/orders', DB_PASSWORD: 'hunter2', API_TOKEN: 4929123456781234 };
    const source = sourceWith(JSON.stringify({ protocol: { env } }));
    const masked = stored({ sources: [source], overrides: [] }, []);
    const variablesIn = ({ sources }: Pick<typeof masked, 'sources'>) => parse(sources[0]!.text).protocol.env;
    expect(variablesIn(masked)).toEqual({ ...env, DB_PASSWORD: '${DB_PASSWORD}', API_TOKEN: '${API_TOKEN}' });
    writeFileSync(source.file, source.text.replace('orders', 'invoices'));
    expect(variablesIn(restored(masked, masked.masked, 'a.json'))).toEqual({ ...env, API_TOKEN: '4929123456781234' });
  });

  it('opens with the checksum of a plain setting, as 2.0 stored it', () => {
    const { file } = sourceWith('protocol: { env: { MODE: write-behind } }');
    const old = { sources: [{ file, text: 'protocol: { env: { MODE: "${MODE}" } }' }], overrides: [] };
    expect(restored(old, [`MODE@${checksumOf('write-behind')}`], 'a.json').sources[0]!.text).toContain('write-behind');
  });

  it('needs no value for a placeholder that its owner has filled in', () => {
    const filled = { sources: [sourceWith('protocol: { env: { MODE: write-behind } }')], overrides: [] };
    expect(restored(filled, ['OTHER@000'], 'a.json')).toEqual(filled);
  });

  it('omits comments, but no # in a value', () => {
    expect(withoutComments("# a\nb: 'c # d' # e\nf: |\n  # g\n")).toBe("\nb: 'c # d'\nf: |\n  # g\n");
  });
});

describe.skipIf(process.platform === 'win32')('a stored path', () => {
  it('has ~ for the home directory, but not for a part of another path or of a URL', () => {
    stubEnv('HOME', '/root');
    expect(withoutHome('at /root/a.js, /srv/root/a, /rooted/a, GET /root/a')).toBe(
      'at ~/a.js, /srv/root/a, /rooted/a, GET /root/a',
    );
    expect(withHome('~/a.js')).toBe(`${homedir()}/a.js`);
  });

  it.each([
    [String.raw`"failed:\n/home/ann.lee/a.js"`, String.raw`"failed:\n~/a.js"`],
    ['ERROR /home/ann.lee/a.js', 'ERROR ~/a.js'],
    ['{"cwd":"/home/ann.lee"}', '{"cwd":"~"}'],
    ['in /home/ann.lee. Not /home/ann.lee.b or /home/ann.leeds', 'in ~. Not /home/ann.lee.b or /home/ann.leeds'],
    ['HOME=/home/ann.lee', 'HOME=~'],
    ['at file:///home/ann.lee/a.js', 'at file://~/a.js'],
    ['<testcase classname="/home/ann_lee/a"', '<testcase classname="~/a"'],
  ])('has ~ in %s', (text, expected) => {
    stubEnv('HOME', '/home/ann.lee');
    expect(withoutHome(text)).toBe(expected);
  });

  it('shows only the part of PATH that the run used, and is whole again on the same machine', () => {
    const searchPath = '/home/ann/private/bin:/home/ann/tools/bin:/usr/bin';
    stubEnv('HOME', '/home/ann');
    stubEnv('PATH', searchPath);
    const record = { processor: '', searchPath, files: { '/home/ann/tools/lib/a.so': '0' } };
    expect(storedRecord(record).searchPath).toMatch(/^\/-[\da-f-]{19}:~\/tools\/bin:\/usr\/bin$/);
    expect(restoredRecord(storedRecord(record))).toEqual(record);
  });
});

it('masks all of a value that is too long for one pattern', () => {
  const value = Array.from({ length: 20_000 }, (_, index) => `w${index}`).join(' ');
  addSecrets([{ name: 'LONG', value }]);
  expect(withoutSecrets(`<${value}>`).replaceAll('${LONG}', '')).toBe('<>');
});

it('shows a long value as one placeholder, but keeps the placeholders that a scenario has', () => {
  const value = `FAKE${Array.from({ length: 600 }, (_, index) => `w${index}`).join('')}`;
  addSecrets([{ name: 'LONG', value }]);
  expect(withoutSecrets(`--set "KEY=${value}" \${LONG}\${LONG}`)).toBe('--set "KEY=${LONG}" ${LONG}${LONG}');
});
