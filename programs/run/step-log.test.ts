import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { readStepLog } from './step-log.ts';

const BODY = { type: 'share', values: Array.from({ length: 300 }, (_, n) => n), msg_id: 3 };
const MESSAGE = { src: 'n0', dest: 'n1', body: BODY };
const LINE = JSON.stringify(MESSAGE);

it.each([
  ['Go', '2026/01/01 00:00:12 Received {c1 n0 {"type":"read","msg_id":1}}'],
  ['Go', '2026/01/01 00:00:12 Received {n1 n0 {"type":"sync"}}'],
  ['Go', `2026/01/01 00:00:12.000123 node.go:88: Sent ${LINE}`],
  ['Go', 'got {Src:c1 Dest:n0 Body:[123 34 125]}'],
  ['Ruby', 'Received {:id=>5, :src=>"c1", :dest=>"n0", :body=>{:type=>"read", :msg_id=>1}}'],
  ['Ruby', 'Sent {dest: "c1", src: "n0", body: {type: "read_ok", in_reply_to: 1}}'],
  ['Ruby', `Received ${JSON.stringify(`${LINE}\n`)}`],
  ['Ruby', 'Echoing {:type=>"echo", :echo=>"Please echo 5", :msg_id=>1}'],
  [
    'Python',
    "Sent\n{'body': {'msg_id': 1,\n          'type': 'x'},\n 'dest': 'n1',\n 'src': 'n0'}",
  ],
  ['Python', "INFO:root:handling Request(src='c1', dest='n0', body={'type': 'read'})"],
  ['JavaScript', `Got ${LINE}`],
  ['JavaScript', `Sending ${inspect(MESSAGE)}`],
  ['JavaScript', `Sending ${inspect(MESSAGE, { colors: true })}`],
  ['JavaScript', `{"level":"info","time":12,"msg":"received","message":${LINE}}`],
  ['Rust', `[2026-01-01T00:00:12.000123Z INFO  maelstrom::runtime] Received ${LINE}`],
  ['Rust', 'in: Message { src: "c1", dst: "n0", body: Body { id: Some(1), payload: Read } }'],
])('leaves a message in %s to the inspector (%#)', (_, entry) => {
  const { own, whole } = readStepLog(`before\n${entry}\nafter`);
  expect(own).toBe('before\nafter');
  expect(whole.split('\n')).toHaveLength(3);
});

it.each([
  'Became leader for term 2',
  'Received a vote from n1 (2 of 3)',
  'topology {n0: [n1], n1: [n0]}',
  'state {\n  type: "leader",\n  term: 2\n}',
  'unclosed {\nnext',
  'queue [{"src":"n0","dest":"n1","body":{"type":"a","msg_id":1}}]',
  '[node] request timed out: {"type": "share", "msg_id": 4}',
  "Retrying RPC request to n1 { type: 'share', msg_id: 4 }",
  'No handler for {:src=>"c1", :dest=>"n0", :body=>{:type=>"read"}}',
  'I am a follower, so my leader gets {"src":"c1","dest":"n0","body":{}}',
])('keeps %j', (text) => {
  expect(readStepLog(text)).toEqual({ own: text, whole: null });
});

it('keeps a line of the program after many messages', () => {
  const { own, whole } = readStepLog(`${`Sent ${LINE}\n`.repeat(25)}done`);
  expect(own).toBe('done');
  expect(whole).toMatch(/… and 6 more lines$/);
});
