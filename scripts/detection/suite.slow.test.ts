import { describe, expect, it } from 'vitest';
import { readMutants } from '../mutants/list.ts';
import { findSystem, listSuite, orderByHint, SYSTEMS } from './suite.ts';

describe.each(SYSTEMS)('%s', (system) => {
  const mutants = readMutants().filter(({ list }) => findSystem(list) === system);
  const suite = listSuite(system);

  it('has mutants that are either safety mutants or excluded for a reason', () => {
    expect(mutants.length).toBeGreaterThan(10);
    const unclear = mutants.filter(({ safety, excluded }) => !safety === !excluded);
    expect(unclear.map(({ name }) => name)).toEqual([]);
  });

  it('has hints that move a command to the front, and remove none', () => {
    for (const hint of mutants.flatMap(({ safety }) => safety?.hint ?? [])) {
      const ordered = orderByHint(suite, hint);
      expect(ordered[0]?.args.join(' ')).toContain(hint);
      expect(new Set(ordered)).toEqual(new Set(suite));
    }
  });
});
