// Retries each value until every peer has it. The variants `once`, `chatty` and `storm` are wrong.
import { call, mode, self, send, serve } from './node.mjs';

const values = new Set<number>();

async function share(peer: string, value: number): Promise<void> {
  const body = { type: 'share', value };
  if (mode !== '') return send(peer, body);
  while ((await call(peer, body)).type !== 'share_ok');
}

function spread(value: number): void {
  for (const peer of self.peers) void share(peer, value);
}

if (mode === 'chatty')
  setInterval(() => self.peers.forEach((peer) => send(peer, { type: 'ping' })), 200);

serve({
  broadcast({ message }: { message: number }) {
    if (mode === 'once') console.error(`sharing ${message}`);
    values.add(message);
    spread(message);
  },
  share({ value }: { value: number }) {
    values.add(value);
    if (mode === 'storm') spread(value);
  },
  read: () => ({ messages: [...values] }),
});
