// Snapshot isolation on one node, which allows write skew.
import { setTimeout } from 'node:timers/promises';
import { serve } from './node.mjs';

const lists = new Map();

serve({
  async txn({ txn }) {
    const snapshot = new Map(lists);
    const own = new Map(lists);
    const steps = txn.map(([kind, key, value]) => {
      if (kind === 'r') return [kind, key, own.get(key) ?? []];
      own.set(key, [...(own.get(key) ?? []), value]);
      return [kind, key, value];
    });
    await setTimeout(100);
    const written = txn.filter(([kind]) => kind === 'append').map(([, key]) => key);
    if (written.some((key) => lists.get(key) !== snapshot.get(key))) return { type: 'error', code: 30 };
    for (const key of written) lists.set(key, own.get(key));
    return { txn: steps };
  },
});
