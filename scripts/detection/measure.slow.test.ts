/** The built command finds the textbook bugs that the lessons' minimal models miss. */
import { expect, it } from 'vitest';
import { readMutants } from '../mutants/list.ts';
import { createBaselineCheck, detect } from './measure.ts';
import { withProduct } from './product.ts';
import { findSystem, listSuite, orderByHint } from './suite.ts';

const TIMEOUT = 300_000;

it.each([
  ['raft: appends without checking the previous entry', 'log-matching'],
  ['raft: counts replies to requests from other terms', 'leader-completeness'],
  ['ring: neither the fixed Master nor its members compare epochs', 'stopped-before-phase-2'],
])(
  'explore catches “%s”',
  async (name, claim) => {
    const { edits, command } = findMutant(name);
    const { caught } = await withProduct([], (unchanged) =>
      detect(edits, [command], createBaselineCheck(unchanged)),
    );
    expect(caught).toEqual({ claim, command: expect.stringMatching(/^explore models\//) });
  },
  TIMEOUT,
);

it(
  'rejects a command that also fails without the mutant',
  async () => {
    const { edits, command } = findMutant('raft: appends without checking the previous entry');
    const checked = withProduct(edits, (broken) => createBaselineCheck(broken)(command));
    await expect(checked).rejects.toThrow('fails without a mutant');
  },
  TIMEOUT,
);

function findMutant(name: string) {
  const { edits, list, safety } = readMutants().find((one) => one.name === name)!;
  return { edits, command: orderByHint(listSuite(findSystem(list)!), safety!.hint)[0]! };
}
