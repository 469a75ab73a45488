/**
 * Error names that do not explain themselves, with their meanings. A stored recording or an
 * imported history has no family that could supply them.
 */
import type { ERRNO } from '../../base/errno.ts';
import { getOwn } from '../../base/text/fields.ts';
import type { Names } from '../guide.ts';

const MEANINGS: Names & Readonly<Record<keyof typeof ERRNO, string>> = {
  EPERM: 'not permitted',
  ENOENT: 'no such key',
  EEXIST: 'already exists',
  ENOTDIR: 'not a directory',
  EISDIR: 'the key is a directory',
  EINVAL: 'invalid argument',
  ENOSYS: 'no such service',
  ELOOP: 'too many links',
  ENODATA: 'end of stream',
  EPROTO: 'protocol error',
  EOPNOTSUPP: 'no such namespace',
  ECONNRESET: 'connection reset',
  ETIMEDOUT: 'timed out',
  EHOSTUNREACH: 'host unreachable',
  ECANCELED: 'cancelled',
  EAGAIN: 'would block',
  EFSM: 'wrong socket state',
  ENOTSOCK: 'socket closed',
  ENOTSUP: 'not supported',
  ETERM: 'context terminated',
  alias_already_exists: 'key exists',
  alias_not_found: 'no such key',
  no_memory: 'out of memory',
  unmatched_content: 'no match',
  unstable_hive: 'ring unstable',
  wrong_peer: 'wrong node',
  FileNotFoundError: 'no such query',
  FlowclientConnectionError: 'request failed',
  InformationUncompletedError: 'peers not found',
};

/** The name may come with a number. */
export function findMeaning(error: string): string | undefined {
  return getOwn(MEANINGS, error.replace(/^\d+ | \d+$/, ''));
}

/** "ENODATA (end of stream)". Any other text stays as it is. */
export function nameError(error: string): string {
  const meaning = findMeaning(error);
  return meaning === undefined ? error : `${error} (${meaning})`;
}

/** Adds a longest label with the error's meaning, if the labels end with its bare name. */
export function explainErrorLabel(labels: readonly string[], error: string): string[] {
  const [longest = ''] = labels;
  const name = nameError(error);
  const isBare = name !== error && longest.endsWith(error);
  return [...(isBare ? [longest.replace(error, name)] : []), ...labels];
}
