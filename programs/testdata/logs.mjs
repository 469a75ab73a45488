// A broadcast that tells each peer once, with a library that logs every message.
import { createInterface } from 'node:readline';
import { self, send, serve } from './node.mjs';

const print = console.log;
console.log = (line) => {
  console.error('Sending', JSON.parse(line));
  print(line);
};
createInterface({ input: process.stdin }).on('line', (line) => console.error('Received', line));

const values = new Set();
serve({
  broadcast({ message }) {
    console.error(`sharing ${message}`);
    values.add(message);
    for (const peer of self.peers) send(peer, { type: 'share', message });
  },
  share: ({ message }) => void values.add(message),
  read: () => ({ messages: [...values] }),
});
