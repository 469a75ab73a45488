import { expect, it } from 'vitest';
import { sampleRun } from '../testing/sample-run.ts';
import { socketWords } from './socket-states.ts';

const { trace } = sampleRun({ scenario: 'rpc/blocked-forever', variant: 'no-time-out', seed: 5 });

it('shows the state of a socket, and nothing while its node is down', () => {
  expect(wordsOn('C')).toEqual(['REQ ready', 'REQ waiting']);
  const taken = ['REP ready', 'REP working'];
  expect(wordsOn('S')).toEqual([...taken, '', ...taken, 'REP ready']);
});

it('has no label for lanes without sockets', () => {
  const run = sampleRun({ scenario: 'ring/jobs', variant: 'with-a-key', seed: 4 });
  expect(socketWords(run.trace, 0, run.trace.length - 1)).toBe('');
});

/** Returns a node's labels without consecutive repeats. */
function wordsOn(node) {
  const lane = trace.nodes.findIndex(({ name }) => name === node);
  const all = Array.from({ length: trace.length }, (_, event) => socketWords(trace, lane, event));
  return all.filter((words, event) => words !== all[event - 1] && !(event === 0 && words === ''));
}
