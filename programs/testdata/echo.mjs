// An echo node. The first argument says how it misbehaves, at its third request.
import net from 'node:net';
import { mode, send, serve } from './node.mjs';

const MISTAKES = {
  rejects: () => Promise.reject(new Error('third request')),
  exits: () => process.exit(3),
  prints: () => console.log('hello'),
  misaddresses: () => send('n99', { type: 'hello' }),
  forgets: () => ({}),
  alters: () => ({ echo: 'other' }),
  ignores: () => null,
  misnumbers: () => (send('c1', { type: 'echo_ok', in_reply_to: 1 }), null),
  listens: (echo) => (net.createServer(), { echo }),
  loops() {
    for (;;);
  },
  floods() {
    for (;;) send('n0', { type: 'hello' });
  },
};
let count = 0;

serve({
  init: () => (mode === 'silent' ? null : {}),
  echo({ echo }) {
    console.error(`request ${++count}`);
    if (mode === 'refuses') return { type: 'error', code: 10, text: 'not yet' };
    return count === 3 && mode in MISTAKES ? MISTAKES[mode](echo) : { echo };
  },
  generate: () => ({ type: 'error', code: 11 }),
});
