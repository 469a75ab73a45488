/** Tests of message labels, with payloads from real traces. */
import { expect, it } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { FAMILY } from '../../../scenarios/kvs/family.ts';
import { FAMILY as RAFT } from '../../../scenarios/raft/family.ts';
import { FAMILY as PROXY } from '../../../scenarios/proxy/family.ts';
import { toDisplayMessage } from '../../../sim-core/trace/display-message.ts';
import { isErrorReply, getMessageLabels } from './labels.ts';

const WORDS = FAMILY.guide.words!;

const msg = { matchtag: 1, route: [] };
const put = (key: string, data: string) => ({ key, dirent: { type: 'val', data }, flags: [] });
const commit = (...ops: Json[]) => ({ msg, namespace: 'primary', flags: [], ops });
const dir = { type: 'dir', data: { car: { type: 'val', data: 'sedan' }, bus: {} } };
const rootref = 'hash64-eafb40e11944b996';

it.each<[string, string, Json]>([
  ['kvs.commit car=sedan', 'kvs.commit', commit(put('car', 'sedan'))],
  ['kvs.commit car=gone', 'kvs.commit', commit({ key: 'car', dirent: null, flags: [] })],
  ['kvs.commit car, bus', 'kvs.commit', commit(put('car', 'sedan'), put('bus', 'coach'))],
  ['kvs.commit response rootseq 3', 'kvs.commit response', { msg, rootref, rootseq: 3 }],
  ['kvs.lookup car', 'kvs.lookup', { msg, namespace: 'primary', flags: [], key: 'car' }],
  ['kvs.lookup car flags WATCH', 'kvs.lookup', { msg, flags: ['WATCH'], key: 'car' }],
  ['kvs.lookup response old', 'kvs.lookup response', { msg, val: { type: 'val', data: 'old' } }],
  ['kvs.lookup response ENOENT', 'kvs.lookup response', { msg: { ...msg, errnum: 2 } }],
  ['kvs.load object eafb', 'kvs.load', { msg, ref: rootref }],
  ['kvs.load response object car, bus', 'kvs.load response', { msg, object: dir }],
  [
    'setroot 3',
    'kvs.namespace-primary-setroot',
    { seq: 3, namespace: 'primary', rootref, rootseq: 3, names: ['A'], keys: ['car'] },
  ],
])('says “%s”', (words, type, data) => {
  const said = toDisplayMessage({ type, data }, WORDS);
  expect(getMessageLabels(said.type, said.data, said.short)[0]).toBe(words);
});

it.each([
  ['update 2', { payload: 2 }],
  ['update', { payload: {} }],
  ['update', { payload: null }],
])('labels a MARO message “%s”', (words, { payload }) => {
  const body = { payload, session_id: 'worker_1#1.master', source: 'worker_1', tag: 'update' };
  for (const data of [{ body }, { body, connection: 1, envelope: [] }] as Json[]) {
    const said = toDisplayMessage({ type: 'update', data }, PROXY.guide.words!);
    expect(getMessageLabels(said.type, said.data)[0]).toBe(words);
  }
});

it.each<[string, string, Json]>([
  ['vote: no', 'RequestVoteReply', { term: 3, voteGranted: false }],
  ['accepted: yes', 'AppendEntriesReply', { term: 3, success: true, matchIndex: 4 }],
  ['write x', 'ClientRequest', { clientId: 'C1', command: { op: 'write', value: 'x' } }],
  ['OK x', 'ClientReply', { status: 'OK', response: 'x', leaderHint: null }],
  ['NOT_LEADER', 'ClientReply', { status: 'NOT_LEADER', response: null, leaderHint: null }],
])('summarises a Raft message as “%s”', (words, type, data) => {
  const { short } = toDisplayMessage({ type, data }, RAFT.guide.words!);
  expect(getMessageLabels(type, data, short)).toEqual([words]);
});

it('keeps a message’s type and other fields next to its summary', () => {
  const data = { term: 3, voteGranted: false };
  const said = toDisplayMessage({ type: 'RequestVoteReply', data }, RAFT.guide.words!);
  expect(said).toEqual({ type: 'RequestVoteReply', short: 'vote: no', data: { term: 3 } });
});

it('fills a summary from records and lists', () => {
  const words = { says: { move: 'to {range.upto}: {keys} {entries} {none.at.all}' } };
  const data = { range: { upto: 7 }, keys: ['a', 'b'], entries: { car: {}, bus: {} } };
  expect(toDisplayMessage({ type: 'move', data }, words).short).toBe('to 7: a b car, bus');
  expect(toDisplayMessage({ type: 'move', data: null }, words).short).toBeUndefined();
});

it('leaves messages of other protocols unchanged', () => {
  const other = { alias: 'car', flags: ['a'] };
  expect(toDisplayMessage({ type: 'a', data: other }, WORDS).data).toBe(other);
  expect(toDisplayMessage({ type: 'a', data: null }, WORDS).data).toBe(null);
});

const isRejected = (data: Json) => {
  const said = toDisplayMessage({ type: 'kvs.lookup response', data }, WORDS);
  return isErrorReply(said.type, said.data);
};

it('distinguishes a rejection from the end of a stream', () => {
  expect(isRejected({ msg: { ...msg, errnum: 2 } })).toBe(true);
  expect(isRejected({ msg: { ...msg, errnum: 61 } })).toBe(false);
  expect(isRejected({ msg })).toBe(false);
});
