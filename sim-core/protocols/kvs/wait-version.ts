/** `kvs.wait-version`: a request that waits until its rank has a given version or a newer one. */
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { respond } from '../flux/index.ts';
import type { Getroot, InNamespace, WaitVersion } from './messages.ts';
import { again, anew, rootOf, versionOf, withRoot, type Kvs } from './rules.ts';

export function hasVersion(kvs: Kvs, { namespace, rootseq }: WaitVersion): boolean {
  return versionOf(kvs, namespace).rootseq >= rootseq;
}

export function awaitVersion(kvs: Kvs, request: WaitVersion): Partial<Kvs> {
  const { namespace, rootseq } = request;
  const waiting = rootOf(kvs, namespace)?.wait_version_list ?? [];
  const list = [...waiting, { rootseq, again: again(request) }];
  // The sort is stable, so requests for the same version stay in arrival order.
  const wait_version_list = list.sort((a, b) => a.rootseq - b.rootseq);
  return withRoot(kvs, namespace, { wait_version_list });
}

export function answerVersion(kvs: Kvs, { msg, namespace }: WaitVersion): PartCall {
  return respond(msg, { payload: versionOf(kvs, namespace) });
}

/** Replays the requests whose version has arrived. */
export function wake(kvs: Kvs, { namespace }: InNamespace): PartCall[] {
  const root = rootOf(kvs, namespace);
  if (!root) return [];
  const due = root.wait_version_list.filter(({ rootseq }) => rootseq <= root.rootseq);
  return due.map((one) => anew(one.again));
}

export function forgetWoken(kvs: Kvs, { namespace }: InNamespace): Partial<Kvs> {
  const root = rootOf(kvs, namespace);
  if (!root) return {};
  const waiting = root.wait_version_list.filter(({ rootseq }) => rootseq > root.rootseq);
  if (waiting.length === root.wait_version_list.length) return {};
  return withRoot(kvs, namespace, { wait_version_list: waiting });
}

/** Returning this rank's version to a client counts as a read of that version. */
export function readsVersion(kvs: Kvs, { msg, namespace }: Getroot | WaitVersion): Fact {
  const { rootseq } = versionOf(kvs, namespace);
  return { fact: 'read', store: namespace, key: '.', version: rootseq, for: msg.request };
}
