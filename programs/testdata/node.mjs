// The plumbing of the test nodes. A handler returns the fields of its reply.
import { createInterface } from 'node:readline';

export const self = { name: '', peers: [] };
/** The variant, from the command line. */
export const [mode = ''] = process.argv.slice(2);
const calls = new Map();
let lastId = 0;

export function send(dest, body) {
  console.log(JSON.stringify({ src: self.name, dest, body }));
}

export function call(dest, body) {
  const id = ++lastId;
  send(dest, { ...body, msg_id: id });
  return new Promise((resolve) => {
    const finish = (reply) => {
      clearTimeout(timer);
      calls.delete(id);
      resolve(reply);
    };
    const timer = setTimeout(finish, 500, { type: 'error', code: 0 });
    calls.set(id, finish);
  });
}

export function serve(handlers) {
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const { src, body } = JSON.parse(line);
    if ('in_reply_to' in body) return calls.get(body.in_reply_to)?.(body);
    if (body.type === 'init') {
      self.name = body.node_id;
      self.peers = body.node_ids.filter((name) => name !== self.name);
    }
    const fields = await handlers[body.type]?.(body, src);
    if (fields === null || !('msg_id' in body)) return;
    send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
  });
}
