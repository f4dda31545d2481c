import { LinKv } from './lin-kv.js';
import { LinTso } from './lin-tso.js';
import { LwwKv } from './lww-kv.js';
import { SeqKv } from './seq-kv.js';

/** The services that Maelstrom provides to nodes (doc/services.md). */
export const services = { 'lin-kv': LinKv, 'seq-kv': SeqKv, 'lww-kv': LwwKv, 'lin-tso': LinTso } as const;
