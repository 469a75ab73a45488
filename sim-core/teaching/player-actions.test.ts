/** Grouping of interventions into player actions. */
import { expect, it } from 'vitest';
import { toPlayerActions } from './player-actions.ts';

const fault = (at, type, node, more = {}) => ({ do: 'fault', at, fault: { type, node, ...more } });
const ALL = ['drop', 'delay', 'crash', 'crash for', 'pause for', 'fire', 'collide'] as const;
const listActions = (...edits) => {
  const actions = toPlayerActions(edits, ALL);
  return actions.ok
    ? actions.value.map(({ tool, node, at, lasts }) => [tool, node, at, lasts])
    : actions;
};

it('counts a crash and its restart as one action, in either order', () => {
  expect(listActions(fault(30, 'restart', 'A'), fault(10, 'crash', 'A'))).toEqual([
    ['crash for', 'A', 10, 20],
  ]);
});

it('pairs each crash with the next restart of the same node', () => {
  const edits = [
    fault(10, 'crash', 'A'),
    fault(15, 'restart', 'B'),
    fault(5, 'crash', 'B'),
    fault(20, 'restart', 'A'),
    fault(30, 'crash', 'A'),
  ];
  expect(listActions(...edits)).toEqual([
    ['crash for', 'A', 10, 10],
    ['crash for', 'B', 5, 10],
    ['crash', 'A', 30, 0],
  ]);
});

it('rejects an edit that no tool makes, and lists the allowed tools', () => {
  const getError = (one, ...tools) => toPlayerActions([one], tools).error;
  expect(getError(fault(10, 'pause', 'A'), 'crash', 'pause for')).toBe(
    '“A is paused at 0.01 ms” is not allowed here. You can crash a node permanently or pause ' +
      'a node for a while.',
  );
  expect(getError(fault(10, 'restart', 'A'), 'crash for')).toMatch(/^“A restarts/);
  const wiped = fault(20, 'restart', 'A', { disk: 'empty' });
  expect(getError(wiped, 'crash for')).toMatch(/^“A restarts with an empty disk/);
  expect(getError(fault(10, 'crash', 'A', { unsynced: 'lost' }), 'crash')).toMatch(
    /is not allowed/,
  );
  expect(getError({ do: 'loseReplies', from: 0, until: 9 }, 'drop')).toMatch(/You can drop a/);
});
