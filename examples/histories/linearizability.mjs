// Prints `not-linearizable`, because nothing wrote the value that was read.
// Pass `{ core: true }` for a counterexample, or `{ witness: true }` for a linearization of a valid history.
import { checkLinearizability, modelNamed } from 'splitbrain';

const read = { process: 0, f: 'read', key: 'x', value: null, timeUs: 0 };
const history = [
  { ...read, type: 'invoke' },
  { ...read, type: 'ok', value: 1 },
];
console.log(checkLinearizability(history, modelNamed('register')).verdict);
