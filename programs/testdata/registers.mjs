// Transactions on registers. With `forget`, nothing outlives a transaction. With `interleave`, the
// steps of concurrent transactions alternate, so writes are dirty.
import { setTimeout } from 'node:timers/promises';
import { serve } from './node.mjs';

const [mode] = process.argv.slice(2);
const stored = new Map();

serve({
  async txn({ txn }) {
    const rows = mode === 'forget' ? new Map() : stored;
    for (const step of txn) {
      const [kind, key, value] = step;
      if (kind === 'w') rows.set(key, value);
      else step[2] = rows.get(key) ?? null;
      if (mode === 'interleave') await setTimeout(50 * Math.random());
    }
    return { txn };
  },
});
