/**
 * What the module `kvs` is asked and told, with the names and fields of `kvs.c`. A key is the whole
 * path; a version is a root's number and its hash.
 */
import type { ModuleRequest, Published, Response } from '../flux/index.ts';
import type { CommitFlag, Op } from './transaction.ts';
import type { Blobref, Dir, Dirref, TreeObj, Val } from './treeobj.ts';

/** Of all messages that are about a namespace. */
export type InNamespace = { readonly namespace: string };

export const PRIMARY = 'primary';

/** A snapshot of a namespace: its number, and its root by its hash. */
export type Version = { readonly rootseq: number; readonly rootref: Blobref };

/** A client commits, to the module of its own rank. Answered with a `Version`. */
export type Commit = ModuleRequest<'kvs.commit' | 'kvs.fence', InNamespace & Committing>;
type Committing = {
  readonly ops: readonly Op[];
  readonly flags: readonly CommitFlag[];
  /** Of `kvs.fence` alone. */
  readonly fence?: Fence;
};

/**
 * A commit that several clients make together: when `nprocs` of them have come under one name, what
 * all of them want is done as one transaction (`flux_kvs_fence`). Removed upstream in 2025.
 */
export type Fence = { readonly name: string; readonly nprocs: number };

/**
 * A follower passes a commit on to rank 0. There is no response: the setroot is the answer, with
 * the name.
 */
export type Relaycommit = ModuleRequest<
  'kvs.relaycommit' | 'kvs.relayfence',
  InNamespace & Committing & { readonly name: string }
>;

/**
 * Answered with `{ val }`, or ENOENT. Either with a namespace, whose current root it is then, or at
 * a root that the caller names.
 */
export type Lookup = ModuleRequest<'kvs.lookup', LookupFields>;
export type LookupFields = {
  readonly key: string;
  readonly flags: readonly string[];
  readonly namespace?: string;
  readonly rootdir?: Dirref;
  /** Only returned to the caller. */
  readonly rootseq?: number;
};

/** The same with the version that was read; there ENOENT is no error, but an answer as well. */
export type LookupPlus = ModuleRequest<'kvs.lookup-plus', LookupFields>;

export type LookedUp =
  | (Version & { readonly val: TreeObj })
  | (Version & { readonly errno: number });

export type Getroot = ModuleRequest<'kvs.getroot', InNamespace>;

/** Answered when this rank has that version, or a later one. */
export type WaitVersion = ModuleRequest<
  'kvs.wait-version',
  InNamespace & { readonly rootseq: number }
>;

/**
 * One object, for the rank below. So it was before there was a content service: today it is
 * `content.load`, of a module with a cache of its own.
 */
export type Load = ModuleRequest<'kvs.load', { readonly ref: Blobref }>;
export type Loaded = { readonly object: Dir | Val };

/** The original's own tool for tests: a rank that hears of no new root until it is resumed. */
export type SetrootPause = ModuleRequest<'kvs.setroot-pause' | 'kvs.setroot-unpause', InNamespace>;

type Dropcache = ModuleRequest<'kvs.dropcache'>;

export type NamespaceCreate = ModuleRequest<'kvs.namespace-create', InNamespace>;
export type NamespaceRemove = ModuleRequest<'kvs.namespace-remove', InNamespace>;
export type NamespaceList = ModuleRequest<'kvs.namespace-list'>;

/** Tells all ranks of a new version: the names of its commits, and the keys that they named. */
export type Setroot = Published<
  `kvs.namespace-${string}-setroot`,
  InNamespace & Version & { readonly names: readonly string[]; readonly keys: readonly string[] }
>;

/** Or that there is none, and why. */
export type CommitError = Published<
  `kvs.namespace-${string}-error`,
  InNamespace & { readonly names: readonly string[]; readonly errnum: number }
>;

export type Created = Published<`kvs.namespace-${string}-created`, InNamespace & Version>;
export type Removed = Published<`kvs.namespace-${string}-removed`, InNamespace>;

export type KvsRequest =
  | Commit
  | Lookup
  | LookupPlus
  | Getroot
  | WaitVersion
  | Load
  | SetrootPause
  | Dropcache
  | NamespaceList;

/** To rank 0 only. */
type LeaderRequest = Relaycommit | NamespaceCreate | NamespaceRemove;

export type KvsInput =
  | KvsRequest
  | LeaderRequest
  | Setroot
  | CommitError
  | Removed
  | Response
  | Subscribed
  | { readonly type: 'check' };

/** A rank hears of a namespace from now on: the RPC for its root had this matchtag. */
export type Subscribed = { readonly type: 'subscribed'; readonly key: string };
