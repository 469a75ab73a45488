/**
 * Error and exit codes, from `maro/utils/exception/communication_exception.py` and
 * `maro/utils/exit_code.py`.
 */

export const CODES = {
  RedisConnectionError: 1001,
  PeersMissError: 1002,
  InformationUncompletedError: 1003,
  PeersConnectionError: 1004,
  DriverSendError: 1005,
  DriverReceiveError: 1006,
  MessageSessionTypeError: 1007,
  ConditionalEventSyntaxError: 1008,
  DriverTypeError: 1009,
  SocketTypeError: 1010,
  PeersDisconnectionError: 1011,
  PendingToSend: 1012,
  PeersRejoinTimeout: 1013,
} as const;

/** Exit codes for "do not restart" and "stop the whole job". */
export const NON_RESTART_EXIT_CODE = 64;
export const KILL_ALL_EXIT_CODE = 65;

/** Python's exit code after an uncaught exception. */
export const UNCAUGHT = 1;

/** Subject of the `noticed` fact with which a program reports a register table's exception. */
export const TABLE_ERROR = 'the table’s error';

/** An exception, by name. Those of the Redis client and of Python itself have no code. */
export type PythonException = { readonly error: string; readonly code?: number };

export function maroException(error: keyof typeof CODES): PythonException {
  return { error, code: CODES[error] };
}
