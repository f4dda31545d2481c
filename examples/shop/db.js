import { postgres } from 'splitbrain/postgres';

export default postgres({ schema: 'create table charges (order_id text, key text unique)' });
