// A node that does nothing, for any workload. It `refuses` with the code in the next argument, is
// `mute`, or `forgets`: it acknowledges every request, and always reads an empty state.
import { mode, serve } from './node.mjs';

if (process.argv.includes('ticks')) setInterval(() => {}, 60_000);

function toEmptyReply({ type, key, txn }) {
  if (type === 'cas' || (type === 'read' && key !== undefined)) return { type: 'error', code: 20 };
  if (type === 'txn') return { txn: txn.map((_, index) => runStep(txn.slice(0, index + 1))) };
  const value = process.argv.includes('g-set') ? [] : 0;
  return { echo: null, id: 0, messages: [], value, offset: 0, offsets: {}, msgs: {} };
}

/** A transaction sees its own writes. */
function runStep(steps) {
  const [kind, key] = steps.at(-1);
  const writes = steps.filter((step) => step[0] !== 'r' && step[1] === key);
  if (kind !== 'r' || writes.length === 0) return steps.at(-1);
  const values = writes.map((step) => step[2]);
  return [kind, key, writes[0][0] === 'append' ? values : values.at(-1)];
}

function answer(body) {
  if (mode === 'refuses') return { type: 'error', code: Number(process.argv[3]) };
  return mode === 'mute' ? null : toEmptyReply(body);
}

serve(new Proxy({}, { get: (_, type) => (/^(init|topology)$/.test(type) ? undefined : answer) }));
