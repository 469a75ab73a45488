/** Lock scripts. Each checks and updates the lock key atomically. */
import type { Scripts } from './database.ts';

export const LOCK_SCRIPTS: Scripts = {
  /** Deletes the lock if the caller still owns it. */
  'delete if mine': (call, [key = ''], [owner = '']) =>
    call({ type: 'GET', key }) === owner ? call({ type: 'DEL', key }) : 0,

  /** Extends the lock, in milliseconds, if the caller still owns it. */
  'renew if mine': (call, [key = ''], [owner = '', milliseconds = '0']) =>
    call({ type: 'GET', key }) === owner
      ? call({ type: 'PEXPIRE', key, milliseconds: Number(milliseconds) })
      : 0,

  /** Acquires the lock and increments the counter. Returns the fencing token, or nil. */
  'take with number': (call, [key = '', counter = ''], [owner = '', PX = '0']) => {
    const taken = call({ type: 'SET', key, value: owner, NX: true, PX: Number(PX) });
    return taken === 'OK' ? call({ type: 'INCR', key: counter }) : taken;
  },
};
