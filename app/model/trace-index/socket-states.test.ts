import { expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { getSocketLabel } from './socket-states.ts';

const { trace } = sampleRun({ scenario: 'rpc/blocked-forever', variant: 'no-time-out', seed: 5 });

it('shows the state of a socket, and nothing while its node is down', () => {
  expect(listLabels('C')).toEqual(['REQ ready', 'REQ waiting']);
  const taken = ['REP ready', 'REP working'];
  expect(listLabels('S')).toEqual([...taken, '', ...taken, 'REP ready']);
});

it('has no label for lanes without sockets', () => {
  const run = sampleRun({ scenario: 'ring/jobs', variant: 'with-a-key', seed: 4 });
  expect(getSocketLabel(run.trace, 0, run.trace.length - 1)).toBe('');
});

/** Returns a node's labels without consecutive repeats. */
function listLabels(node) {
  const lane = trace.nodes.findIndex(({ name }) => name === node);
  const all = Array.from({ length: trace.length }, (_, event) =>
    getSocketLabel(trace, lane, event),
  );
  return all.filter((label, event) => label !== all[event - 1] && !(event === 0 && label === ''));
}
