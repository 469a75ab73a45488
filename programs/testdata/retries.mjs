// A set or a counter that sends each addition to every peer. The variant says how it retries:
// `backs-off <ms>` doubles its delay for ever, which is correct. `gives-up` stops after four
// attempts, and `on-change` sends everything, but only after a change.
import { mode, self, send, serve } from './node.mjs';

const firstDelay = Number(process.argv[3]);
const items = new Map();
const acknowledged = new Set();
let [added, sent] = [0, 0];

function tell(peer, id, attempt) {
  if (acknowledged.has(`${peer} ${id}`) || (mode === 'gives-up' && attempt === 4)) return;
  send(peer, { type: 'tell', entries: [[id, items.get(id)]] });
  setTimeout(tell, mode === 'gives-up' ? 1000 : firstDelay * 2 ** attempt, peer, id, attempt + 1);
}

function add({ message, element, delta }) {
  const id = `${self.name}-${added++}`;
  items.set(id, { value: message ?? element, delta });
  if (mode !== 'on-change') for (const peer of self.peers) tell(peer, id, 0);
}

if (mode === 'on-change')
  setInterval(() => {
    if (items.size > sent)
      for (const peer of self.peers) send(peer, { type: 'tell', entries: [...items] });
    sent = items.size;
  }, 1500);

serve({
  add,
  broadcast: add,
  tell({ entries }, peer) {
    for (const [id, item] of entries) items.set(id, item);
    if (mode !== 'on-change') send(peer, { type: 'told', id: entries[0][0] });
  },
  told: ({ id }, peer) => void acknowledged.add(`${peer} ${id}`),
  read() {
    const values = [...items.values()].map(({ value }) => value);
    const total = [...items.values()].reduce((sum, { delta }) => sum + delta, 0);
    if (process.argv.includes('counter')) return { value: total };
    return process.argv.includes('g-set') ? { value: values } : { messages: values };
  },
});
