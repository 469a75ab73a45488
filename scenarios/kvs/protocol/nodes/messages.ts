/**
 * Messages of the `kvs` module, with the names and fields of `kvs.c`. A key is a full path. A
 * version is a root's sequence number and hash.
 */
import type { ModuleRequest, PublishedEvent, Response } from '../flux/index.ts';
import type { CommitFlag, Op } from './transaction.ts';
import type { Blobref, Dir, Dirref, TreeObj, Val } from './treeobj.ts';

/** Field shared by all messages about a namespace. */
export type InNamespace = { readonly namespace: string };

export const PRIMARY = 'primary';

/** A snapshot of a namespace: its sequence number and root hash. */
export type Version = { readonly rootseq: number; readonly rootref: Blobref };

/** A client's commit, sent to its own rank's module. The response is a `Version`. */
export type Commit = ModuleRequest<'kvs.commit', InNamespace & CommitFields>;
type CommitFields = {
  readonly ops: readonly Op[];
  readonly flags: readonly CommitFlag[];
};

/**
 * A commit that a follower relays to rank 0. There is no response. The setroot event acknowledges
 * the commit by listing its name.
 */
export type Relaycommit = ModuleRequest<
  'kvs.relaycommit',
  InNamespace & CommitFields & { readonly name: string }
>;

/**
 * A lookup at a namespace's current root, or at a root that the caller names. The response is `{
 * val }` or ENOENT.
 */
export type Lookup = ModuleRequest<'kvs.lookup', LookupFields>;
export type LookupFields = {
  readonly key: string;
  readonly flags: readonly string[];
  readonly namespace?: string;
  readonly rootdir?: Dirref;
  /** Only echoed to the caller. */
  readonly rootseq?: number;
};

/** A lookup that also returns the version read. ENOENT is then part of a normal response. */
export type LookupPlus = ModuleRequest<'kvs.lookup-plus', LookupFields>;

export type LookupPlusResponse =
  | (Version & { readonly val: TreeObj })
  | (Version & { readonly errno: number });

export type Getroot = ModuleRequest<'kvs.getroot', InNamespace>;

/** The rank responds once it has this version or a later one. */
export type WaitVersion = ModuleRequest<
  'kvs.wait-version',
  InNamespace & { readonly rootseq: number }
>;

/**
 * Fetches one object for a child rank. This message predates the content service. Today flux-core
 * uses `content.load`, in a module with its own cache.
 */
export type Load = ModuleRequest<'kvs.load', { readonly ref: Blobref }>;
export type LoadResponse = { readonly object: Dir | Val };

type Dropcache = ModuleRequest<'kvs.dropcache'>;

export type NamespaceCreate = ModuleRequest<'kvs.namespace-create', InNamespace>;
export type NamespaceRemove = ModuleRequest<'kvs.namespace-remove', InNamespace>;
export type NamespaceList = ModuleRequest<'kvs.namespace-list'>;

/** Announces a new version to all ranks, with the names of its commits and the keys they wrote. */
export type Setroot = PublishedEvent<
  `kvs.namespace-${string}-setroot`,
  InNamespace & Version & { readonly names: readonly string[]; readonly keys: readonly string[] }
>;

/** Announces that commits failed, and why. */
export type CommitError = PublishedEvent<
  `kvs.namespace-${string}-error`,
  InNamespace & { readonly names: readonly string[]; readonly errnum: number }
>;

export type NamespaceCreated = PublishedEvent<
  `kvs.namespace-${string}-created`,
  InNamespace & Version
>;
export type NamespaceRemoved = PublishedEvent<`kvs.namespace-${string}-removed`, InNamespace>;

export type KvsRequest =
  | Commit
  | Lookup
  | LookupPlus
  | Getroot
  | WaitVersion
  | Load
  | Dropcache
  | NamespaceList;

/** Sent only to rank 0. */
type LeaderRequest = Relaycommit | NamespaceCreate | NamespaceRemove;

export type KvsInput =
  | KvsRequest
  | LeaderRequest
  | Setroot
  | CommitError
  | NamespaceRemoved
  | Response
  | Subscribed
  | { readonly type: 'check' };

/** The rank's subscription to a namespace is active. `key` is the matchtag of its getroot RPC. */
export type Subscribed = { readonly type: 'subscribed'; readonly key: string };
