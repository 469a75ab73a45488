/** Source documents of the locks lessons. */

/** FlowKit’s 2018 decision record on replacing `RLock` in a multi-process server. */
export const DECISION = 'Interprocess Communication (IPC) Methods - zeromq and redis';

export const PYTHON = 'Python documentation: threading';

export const RWLOCK = 'RWLock, majid.info (2004)';

export const REDIS_LOCKS = 'Redis documentation: Distributed Locks with Redis';
