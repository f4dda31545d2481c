import { LinKv } from './lin-kv.ts';
import { LinTso } from './lin-tso.ts';
import { LwwKv } from './lww-kv.ts';
import { SeqKv } from './seq-kv.ts';

/** The services that Maelstrom provides to nodes (doc/services.md). */
export const services = { 'lin-kv': LinKv, 'seq-kv': SeqKv, 'lww-kv': LwwKv, 'lin-tso': LinTso } as const;
