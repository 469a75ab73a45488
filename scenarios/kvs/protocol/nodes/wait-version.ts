/** `kvs.wait-version`: a request that waits until its rank has a given version or a newer one. */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { respond } from '../flux/index.ts';
import type { Getroot, InNamespace, WaitVersion } from './messages.ts';
import { saveInput, replayInput, findRoot, getRootVersion, withRoot, type Kvs } from './rules.ts';

export function hasVersion(kvs: Kvs, { namespace, rootseq }: WaitVersion): boolean {
  return getRootVersion(kvs, namespace).rootseq >= rootseq;
}

export function awaitVersion(kvs: Kvs, request: WaitVersion): Partial<Kvs> {
  const { namespace, rootseq } = request;
  const waiting = findRoot(kvs, namespace)?.wait_version_list ?? [];
  const list = [...waiting, { rootseq, again: saveInput(request) }];
  // The sort is stable, so requests for the same version stay in arrival order.
  const wait_version_list = list.sort((a, b) => a.rootseq - b.rootseq);
  return withRoot(kvs, namespace, { wait_version_list });
}

export function respondWithVersion(kvs: Kvs, { msg, namespace }: WaitVersion): PartCall {
  return respond(msg, { payload: getRootVersion(kvs, namespace) });
}

/** Replays the requests whose version has arrived. */
export function wake(kvs: Kvs, { namespace }: InNamespace): PartCall[] {
  const root = findRoot(kvs, namespace);
  if (!root) return [];
  const due = root.wait_version_list.filter(({ rootseq }) => rootseq <= root.rootseq);
  return due.map((one) => replayInput(one.again));
}

export function removeWoken(kvs: Kvs, { namespace }: InNamespace): Partial<Kvs> {
  const root = findRoot(kvs, namespace);
  if (!root) return {};
  const waiting = root.wait_version_list.filter(({ rootseq }) => rootseq > root.rootseq);
  if (waiting.length === root.wait_version_list.length) return {};
  return withRoot(kvs, namespace, { wait_version_list: waiting });
}

/** Returning this rank's version to a client counts as a read of that version. */
export function reportVersionRead(kvs: Kvs, { msg, namespace }: Getroot | WaitVersion): Fact {
  const { rootseq } = getRootVersion(kvs, namespace);
  return { fact: 'read', store: namespace, key: '.', version: rootseq, for: msg.request };
}
