/**
 * KVS client API: the calls of `libkvs` without their `flux_kvs_` prefix, made through the client's
 * handle.
 */
import type { PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import { ERRNO, errorName, invoke, start, type Response, type Rpc } from '../flux/index.ts';
import { PRIMARY, type Version } from './messages.ts';
import type { CommitFlag, Op } from './transaction.ts';
import { val, type TreeObj } from './treeobj.ts';
import type { WatchFlag } from './watch-messages.ts';

// Operations of a transaction (`flux_kvs_txn_…`).

export function put(key: string, value: string): Op {
  return { key, flags: [], dirent: val(value) };
}

export function append(key: string, value: string): Op {
  return { key, flags: ['APPEND'], dirent: val(value) };
}

export function unlink(key: string): Op {
  return { key, flags: [], dirent: null };
}

/** @returns a call whose value is a `Version` */
export function commit(ops: readonly Op[], flags: readonly CommitFlag[] = []): PartCall {
  const [op] = ops;
  const key = ops.map((each) => each.key).join(' ');
  const value = ops.length === 1 && op?.dirent?.type === 'val' ? { value: op.dirent.data } : {};
  return invoke({
    ...commitRpc(ops, flags),
    operation: 'commit',
    key,
    args: { key, ...value },
  });
}

/** Sends the request without waiting. The program receives the response under the future's name. */
export function startCommit(future: string, ...ops: readonly Op[]): PartCall {
  return start(future, commitRpc(ops, []));
}

export function commitRpc(ops: readonly Op[], flags: readonly CommitFlag[]): Rpc {
  return { topic: 'kvs.commit', payload: { namespace: PRIMARY, ops, flags } };
}

/** @param at a snapshot; defaults to this rank's current version */
export function lookup(key: string, at?: Version): PartCall {
  return invoke({
    ...lookupRpc(key, at),
    ...lookupOperation(key, at ? { rootseq: at.rootseq } : {}),
  });
}

/** Sends the request without waiting. The program receives the response under the future's name. */
export function startLookup(future: string, key: string, at?: Version): PartCall {
  return start(future, lookupRpc(key, at));
}

export function lookupRpc(key: string, at?: Version): Rpc {
  const root = at && { rootdir: { type: 'dirref', data: [at.rootref] }, rootseq: at.rootseq };
  const payload = { key, flags: [], ...(root ?? { namespace: PRIMARY }) };
  return { topic: 'kvs.lookup', payload };
}

/** Looks up a key, and waits until it exists. */
export function lookupWaitcreate(key: string): PartCall {
  return invoke({
    topic: 'kvs-watch.lookup',
    payload: { key, flags: ['WAITCREATE'], namespace: PRIMARY },
    ...lookupOperation(key, { waitcreate: true }),
  });
}

function lookupOperation(key: string, args: Payload) {
  return { operation: 'lookup', key, args: { key, ...args }, returns: 'val.data' };
}

/**
 * Gets the version number of the client's own rank (`flux_kvs_get_version`). Other ranks may be
 * ahead.
 */
export function getVersion(): PartCall {
  return invoke({ ...GETROOT, operation: 'get_version', returns: 'rootseq' });
}

/** Gets the whole `Version`, at which any client can look up keys. */
export function getroot(): PartCall {
  return invoke({ ...GETROOT, operation: 'getroot' });
}

const GETROOT = { topic: 'kvs.getroot', payload: { namespace: PRIMARY }, key: '.' };

export function waitVersion(rootseq: number): PartCall {
  return invoke({
    topic: 'kvs.wait-version',
    payload: { namespace: PRIMARY, rootseq },
    operation: 'wait_version',
    key: '.',
    args: { rootseq },
    returns: 'rootseq',
  });
}

/**
 * Starts a watch. The program receives every response under the future's name. `cancel` ends it.
 */
export function watch(future: string, key: string, flags: readonly WatchFlag[]): PartCall {
  const payload = { key, flags: ['WATCH', ...flags], namespace: PRIMARY };
  return start(future, { topic: 'kvs-watch.lookup', flags: ['streaming'], payload });
}

/**
 * Returns the value in a lookup or watch response (`flux_kvs_lookup_get`) without its trailing
 * newline, or '' if there is none. References and directories are not text, and yield `EINVAL`.
 */
export function getText({ payload }: Pick<Response, 'payload'>): string {
  const found = payload['val'] as TreeObj | null | undefined;
  if (!found) return '';
  return found.type === 'val' ? found.data.trim() : errorName(ERRNO.EINVAL);
}
