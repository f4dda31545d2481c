/** The only line in the log of `postgres()` that no message shows. Stored traces contain it, so it must not change. */
export const ROLLBACK_ON_CLOSE = 'the connection has closed → ROLLBACK';
