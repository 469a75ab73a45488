import { describe, expect, it } from 'vitest';
import { begins, ends, executes } from '../../testing/events/request-events.ts';
import { judgeEvents } from '../../testing/events/event-builder.ts';
import { holds, type ClaimInfo } from '../claims/claim.ts';
import { eachEventually, eventually, judgeMissingEvent, onOperationEnd } from './eventually.ts';

const WORDS: ClaimInfo = { name: 'it-happens', kind: 'eventually', sentence: '', source: '' };

describe('an eventually claim', () => {
  const claim = eventually(
    WORDS,
    () =>
      ({ kind, node, index }) =>
        kind === 'fact' ? holds(`${node} did it.`, 1, [index]) : null,
    'It did not happen.',
  );

  it('holds from the first occurrence', () => {
    const story = [begins('A', 'A#1'), executes('S1', 'A#1'), executes('S2', 'A#1')];
    expect(judgeEvents(claim, story)).toEqual(holds('S1 did it.', 1, [1]));
  });

  it('is violated if nothing happens, and unknown if the run was truncated', () => {
    const sentence = 'It did not happen.';
    const never = { outcome: 'violated', sentence, witness: [1], premises: 1 };
    expect(judgeEvents(claim, [begins('A', 'A#1'), ends('A', 'A#1')])).toEqual(never);
    expect(judgeEvents(claim, [], true)).toMatchObject({ outcome: 'unknown', witness: [] });
  });

  it('can check operations when they end', () => {
    const ok = onOperationEnd(({ outcome, ended }) =>
      outcome === 'ok' ? holds('', 1, [ended]) : null,
    );
    const story = [
      begins('A', 'A#1'),
      ends('A', 'A#1', 'fail'),
      begins('A', 'A#2'),
      ends('A', 'A#2'),
    ];
    expect(judgeEvents(eventually(WORDS, ok, ''), story).witness).toEqual([3]);
  });

  it('creates a new observer for every run', () => {
    const second = eventually(
      WORDS,
      () => {
        let seen = 0;
        return () => (++seen === 2 ? holds('Twice.', 2) : null);
      },
      'Once at most.',
    );
    expect(judgeEvents(second, [executes('S', 'r')]).outcome).toBe('violated');
    expect(judgeEvents(second, [executes('S', 'r')]).outcome).toBe('violated');
  });
});

describe('an eventually claim for each client', () => {
  const claim = eachEventually(WORDS, ['A', 'B'], () => {
    let ended = 0;
    return {
      shows: ({ outcome }) => (ended++, outcome === 'ok'),
      fine: () => `Both, of ${ended}.`,
      otherwise: (who) => `${who} did not.`,
    };
  });
  const [a, b] = ['A', 'B'].map((node) => [begins(node, node), ends(node, node)]);
  const fails = [begins('B', 'B#0'), ends('B', 'B#0', 'fail')];

  it('holds once all clients pass, with each one’s last pass as the witness', () => {
    expect(judgeEvents(claim, [...b!, ...a!, ...fails, ...b!])).toEqual(
      holds('Both, of 4.', 2, [3, 7]),
    );
  });

  it('does not hold while a client has not passed', () => {
    const story = [...a!, ...fails];
    expect(judgeEvents(claim, story)).toMatchObject({
      outcome: 'violated',
      sentence: 'B did not.',
    });
    expect(judgeEvents(claim, story, true)).toMatchObject({ outcome: 'unknown', witness: [1] });
    expect(judgeEvents(claim, []).sentence).toBe('A and B did not.');
  });
});

it('a missing event is reported with the witness of partial progress', () => {
  const partly = { witness: [3], premises: 1 };
  expect(judgeMissingEvent('B did not.', { events: 9, cut: false }, partly)).toMatchObject(partly);
  expect(judgeMissingEvent('B did not.', { events: 9, cut: true }, partly)).toMatchObject({
    outcome: 'unknown',
    witness: [3],
  });
});
