// A setup file. The library passes the flags of its process on to its workers, which must start as they do for a user.
import { engineFlags } from './engine-flags.ts';

process.execArgv = process.execArgv.filter((flag) => !engineFlags.includes(flag));
