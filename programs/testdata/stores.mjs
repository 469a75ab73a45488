// A key-value store, a counter and a log on the service that the first argument names. The log
// appends without a cas, which is wrong on any service. With `lazy`, a poll returns a cached log.
// With `mute`, an add of 3 takes effect and gets no reply.
import { call, mode as service, serve } from './node.mjs';

const pass = ({ msg_id: _, ...body }) => call(service, body);
const read = async (key, empty) => (await pass({ type: 'read', key })).value ?? empty;
const logs = {};

serve({
  read: async (body) => ('key' in body ? pass(body) : { value: await read('total', 0) }),
  write: pass,
  cas: pass,
  async add({ delta }) {
    for (;;) {
      const from = await read('total', 0);
      const change = { key: 'total', from, to: from + delta, create_if_not_exists: true };
      if ((await pass({ type: 'cas', ...change })).type === 'cas_ok') break;
    }
    return process.argv.includes('mute') && delta === 3 ? null : {};
  },
  async send({ key, msg }) {
    const log = await read(key, []);
    await pass({ type: 'write', key, value: [...log, msg] });
    return { offset: log.length };
  },
  async poll({ offsets }) {
    const msgs = {};
    for (const [key, from] of Object.entries(offsets)) {
      const loading = read(key, []).then((log) => (logs[key] = log));
      const log = process.argv.includes('lazy') ? (logs[key] ?? []) : await loading;
      msgs[key] = log.map((msg, offset) => [offset, msg]).slice(from);
    }
    return { msgs };
  },
  list_committed_offsets: () => ({ offsets: {} }),
});
