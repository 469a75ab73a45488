/**
 * Lease renewal. While its process is alive, this part renews the process's leases in Redis every
 * half lease.
 *
 *   idle --keep--> keeping --renews: extends the leases--> keeping --the last is dropped--> idle
 */
import { call, defineMachine, update, when } from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { redis } from '../../../shared/redis/index.ts';

export type Keeper = {
  readonly lease: number;
  /** The leases held. This is a list because they are renewed in acquisition order. */
  readonly kept: readonly { readonly query: string; readonly number: string }[];
};

type Keep = { readonly type: 'keep'; readonly query: string; readonly number: string };
type Drop = { readonly type: 'drop'; readonly query: string };

const { createMachine } = defineMachine<Keeper, Keep | Drop>()('renews');

export const keeperMachine = createMachine({
  id: 'keeper',
  context: ({ input: { opened } }) => ({ lease: Number(opened['lease']), kept: [] }),
  initial: 'idle',
  on: { keep: { actions: update(keep) }, drop: { actions: update(drop) } },
  states: {
    idle: { always: { guard: when(hasLeases), target: 'keeping' } },
    keeping: {
      always: { guard: when(hasNoLeases), target: 'idle' },
      after: { renews: { target: 'keeping', reenter: true, actions: call(renew) } },
    },
  },
});

function keep({ kept }: Keeper, { query, number }: Keep): Partial<Keeper> {
  const index = kept.findIndex((one) => one.query === query);
  return { kept: index < 0 ? [...kept, { query, number }] : kept.with(index, { query, number }) };
}

function drop({ kept }: Keeper, { query }: Drop): Partial<Keeper> {
  return { kept: kept.filter((one) => one.query !== query) };
}

function hasLeases({ kept }: Keeper): boolean {
  return kept.length > 0;
}

function hasNoLeases(keeper: Keeper): boolean {
  return !hasLeases(keeper);
}

function renew({ kept, lease }: Keeper): readonly PartCall[] {
  return kept.map(({ query, number }) =>
    redis({ type: 'EVAL', script: 'renew', keys: [query], args: [number, String(lease)] }),
  );
}
