import { expect, it } from 'vitest';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import { isErrorReply, getMessageLabels, getOperationLabels } from './labels.ts';
import { getDelayLabel, getLossLabel } from './reasons.ts';

const put: Operation = {
  node: 'A',
  lane: 0,
  n: 0,
  process: 0,
  name: 'put',
  key: 'car',
  args: { alias: 'car', content: 'roadster' },
  begun: 0,
  ended: 1,
  outcome: 'ok',
  value: null,
  error: '',
};

it('labels a call and its outcome, from longest to shortest', () => {
  expect(getOperationLabels(put)).toEqual([
    'put car=roadster: ok',
    'put roadster: ok',
    'put: ok',
    'ok',
  ]);
});

it('labels reads, rejections and unknown outcomes', () => {
  const get = { ...put, name: 'get', args: { alias: 'car' } };
  expect(getOperationLabels({ ...get, value: 'sedan' })[0]).toBe('get car → sedan');
  expect(getOperationLabels({ ...get, value: null })[0]).toBe('get car → nothing');
  const write = { ...put, name: 'write', key: 'state machine', args: { value: 3 }, value: 3 };
  expect(getOperationLabels(write)).toEqual(['write 3: ok', 'write 3: ok', 'write: ok', 'ok']);
  const asked = { ...put, name: 'acquire', key: '', args: { owner: 'A' } };
  const granted = { ...asked, value: { granted: true, owner: 'A' } };
  expect(getOperationLabels(granted)[0]).toBe('acquire owner A → granted true, owner A');
  const version = { rootref: 'hash64-a934f1b2c3d4', rootseq: 5 };
  expect(getOperationLabels({ ...asked, value: version })[3]).toBe('→ rootseq 5');
  const rejected = { ...put, outcome: 'fail', error: 'alias_already_exists' } as const;
  expect(getOperationLabels(rejected)[3]).toBe('alias_already_exists');
  const unknown = { ...put, outcome: 'info', error: 'timeout' } as const;
  expect(getOperationLabels(unknown)[0]).toBe('put car=roadster: unknown: timeout');
});

it('counts the records in a list', () => {
  const messages = [{ source: 'A' }, { source: 'B' }];
  const called = { ...put, name: 'on_update', args: { messages }, value: messages };
  expect(getOperationLabels(called)[0]).toBe('on_update 2 messages → 2 results');
  const one = { ...called, args: { messages: messages.slice(1) }, value: null };
  expect(getOperationLabels(one)[0]).toBe('on_update 1 message: ok');
});

it('shows a swap’s old and new values, whether or not it succeeded', () => {
  const args = { alias: 'car', comparand: 'free', content: 'sedan' };
  const swap = { ...put, name: 'compare_and_swap', args, value: 'free' };
  expect(getOperationLabels(swap)).toEqual([
    'compare_and_swap car free→sedan: ok',
    'compare_and_swap free→sedan: ok',
    'compare_and_swap: ok',
    'ok',
  ]);
  const rejected = { ...swap, outcome: 'fail', error: 'unmatched_content' } as const;
  expect(getOperationLabels(rejected)[1]).toBe('compare_and_swap free→sedan: unmatched_content');
});

it('shows the value that a write replaced, if the reply has it', () => {
  const write = { ...put, name: 'get_update', key: 'n', value: '10' };
  const words = getOperationLabels({ ...write, args: { alias: 'n', content: '11' } });
  expect(words.slice(0, 2)).toEqual(['get_update n=11: was 10', 'get_update 11: was 10']);
});

it('names further arguments', () => {
  const args = { alias: 'car', content: 'sedan', expiry: 7 };
  expect(getOperationLabels({ ...put, args })[0]).toBe('put car=sedan expiry 7: ok');
});

it('labels a request with its arguments and a reply with its value', () => {
  expect(getMessageLabels('put', { alias: 'car', content: 'sedan' })).toEqual([
    'put car=sedan',
    'put sedan',
    'put',
  ]);
  expect(getMessageLabels('heartbeat', null)).toEqual(['heartbeat']);
  expect(getMessageLabels('reply', { error: null, content: null })).toEqual(['ok']);
  expect(getMessageLabels('reply', { error: null, content: 'sedan' })).toEqual(['sedan']);
  expect(getMessageLabels('reply', { error: 'alias_not_found', content: null })).toEqual([
    'alias_not_found',
  ]);
});

it('shows the request number of a numbered reply, otherwise its value', () => {
  const value = { number: 2, result: 7 };
  const asked = { ...put, name: 'call', args: { number: 3 }, value };
  expect(getOperationLabels(asked)[0]).toBe('call 3 → reply 2');
  expect(getOperationLabels({ ...asked, args: {} })[0]).toBe('call → number 2, result 7');
});

it('labels a consensus message without its index fields', () => {
  const append = { leaderId: 'S1', prevLogIndex: 4, prevLogTerm: 2, leaderCommit: 3 };
  expect(getMessageLabels('AppendEntries', { term: 3, entries: [], ...append })).toEqual([
    'AppendEntries term 3',
    'AppendEntries',
  ]);
  const voters = ['S1', 'S3'];
  const removal = {
    clientId: 'A',
    sequenceNum: 1,
    command: { op: 'RemoveServer', oldServer: 'S2' },
  };
  const changes = [
    { command: removal, configuration: { voters } },
    { command: null, configuration: { voters, outgoing: ['S1', 'S2'] } },
  ].map((entry) => ({ term: 3, ...entry }));
  expect(getMessageLabels('AppendEntries', { term: 3, entries: changes, ...append })[1]).toBe(
    '−S2 S1 S3',
  );
  const entries = [{ term: 3, command: null }];
  expect(getMessageLabels('AppendEntries', { term: 3, entries, ...append })[0]).toBe(
    'AppendEntries term 3, 1 entry',
  );
  const commands = ['a', 'b', 'c', 'd'].map((value) => ({ term: 3, command: { op: 'w', value } }));
  expect(getMessageLabels('AppendEntries', { term: 3, entries: commands, ...append })).toEqual([
    'AppendEntries term 3, 4 entries',
    'a b c +1',
  ]);
  expect(getMessageLabels('RequestVoteReply', { term: 3, voteGranted: false })[0]).toBe(
    'RequestVoteReply term 3, no',
  );
  const request = { clientId: 'C1', sequenceNum: 1, command: { op: 'write', value: 'x' } };
  expect(getMessageLabels('ClientRequest', request)[0]).toBe('ClientRequest write x');
  const reply = { status: 'OK', response: 'x', leaderHint: null };
  expect(getMessageLabels('ClientReply', reply)[0]).toBe('ClientReply OK, x');
});

it('recognises an error reply', () => {
  expect(isErrorReply('reply', { error: 'alias_not_found', content: null })).toBe(true);
  expect(isErrorReply('reply', { error: null, content: 'sedan' })).toBe(false);
  expect(isErrorReply('put', { alias: 'car', content: 'sedan' })).toBe(false);
});

it('truncates long values', () => {
  const [long = ''] = getMessageLabels('put', { alias: 'x'.repeat(400) });
  expect(long).toHaveLength('put '.length + 22);
});

it('gives the reason for a loss or a delay', () => {
  const losses = ['loss', 'partition', 'you', 'reset', 'down', 'full', 'closed'].map(getLossLabel);
  expect(losses).toEqual([
    'lost',
    'lost: partition',
    'dropped by you',
    'lost: connection reset',
    'lost: node down',
    'lost: link full',
    'lost: closed',
  ]);
  expect(getLossLabel('receiver unknown')).toBe('lost: receiver unknown');
  const delays = ['retransmission', 'partition', 'clog', 'you', ''].map(getDelayLabel);
  expect(delays).toEqual([
    'resent',
    'held: partition',
    'held: clogged',
    'delayed by you',
    'delayed',
  ]);
});
