/** Tests the claims about lost replies, holding and violated, on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { delivers, sends } from '../../../../sim-core/testing/events/request-events.ts';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  clientKnowsInTheEnd,
  everybodyIsAnswered,
  noReplyIsNoFailure,
  refusedByOwnPut,
  retryUndoesAnother,
} from './reply-claims.ts';
import { believes, calls, commits, ends, notices, states } from '../testing/history-builders.ts';

const EXISTS = '!alias_already_exists';

/** A call that the store executes, with the store's facts about it. */
function executes(request: string, type: string, content: string, version: number): EventBuilder[] {
  const executed = states('server', 'executed', request, { request });
  const written = version > 0 ? [commits(request, `car=${content}`, version)] : [];
  return [calls(request, type, 'car', { content }), executed, ...written];
}

const putUnanswered = [...executes('A#1', 'put', 'roadster', 1), ends('A#1', '?')]; // 0 to 3

describe('a client is rejected by its own put', () => {
  it('when it retries a put that succeeded', () => {
    const again = [...executes('A#2', 'put', 'roadster', 0), ends('A#2', EXISTS)];
    expect(judgeEvents(refusedByOwnPut(), [...putUnanswered, ...again])).toEqual({
      outcome: 'violated',
      sentence: "A's put of car was rejected because of its own earlier put.",
      witness: [2, 6],
      premises: 1,
    });
  });

  it('but not when another client owns the entry', () => {
    const late = [...executes('B#1', 'put', 'sedan', 0), ends('B#1', EXISTS)];
    const verdict = judgeEvents(refusedByOwnPut(), [...putUnanswered, ...late]);
    expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('but not when another client has put it since, however late the reply', () => {
    const story = [
      ...putUnanswered,
      commits('B#1', 'car=', 2),
      commits('B#2', 'car=sedan', 3),
      ...executes('A#2', 'put', 'roadster', 0),
      commits('B#3', 'car=', 4),
      commits('A#9', 'car=coupe', 5), // The rejection is still in flight.
      ends('A#2', EXISTS),
    ];
    expect(judgeEvents(refusedByOwnPut(), story).outcome).toBe('holds');
  });
});

describe('a client concludes', () => {
  it.each([
    ['correctly that it has the car', believes('A', 'car', 'roadster'), 'holds'],
    ['correctly that another client has it', notices('B', 'car', null), 'holds'],
    ['wrongly that another client has it', notices('A', 'car', null), 'violated'],
    ['wrongly that it has the car', believes('B', 'car', 'sedan'), 'violated'],
  ])('%s', (_, conclusion, outcome) => {
    expect(judgeEvents(clientKnowsInTheEnd(), [...putUnanswered, conclusion]).outcome).toBe(
      outcome,
    );
  });

  it('wrongly, and the witness shows the write that it missed', () => {
    const story = [...putUnanswered, notices('A', 'car', null)];
    expect(judgeEvents(clientKnowsInTheEnd(), story)).toMatchObject({
      sentence: 'A thinks that car is another’s, but it is its own.',
      witness: [2, 4],
    });
  });
});

describe('a retry undoes another client’s write', () => {
  const first = [...executes('A#1', 'update', 'roadster', 1), ends('A#1', '?')];
  const between = commits('B#1', 'car=sedan', 2);
  const again = executes('A#2', 'update', 'roadster', 3);

  it('when the first attempt was executed', () => {
    expect(judgeEvents(retryUndoesAnother(), [...first, between, ...again])).toEqual({
      outcome: 'violated',
      sentence: "A's update of car was executed twice. The second time it undid B's write.",
      witness: [2, 4, 7],
      premises: 1,
    });
  });

  it.each<[string, EventBuilder[], number]>([
    ['there was no write in between', [...first, ...again], 1],
    [
      'the first attempt was lost',
      [calls('A#1', 'update', 'car', { content: 'roadster' }), ends('A#1', '?'), between, ...again],
      1,
    ],
    ['the first attempt got a reply', [...first.slice(0, 3), ends('A#1'), between, ...again], 0],
    ['the content is different', [...first, between, ...executes('A#2', 'update', 'coupe', 3)], 0],
  ])('but not when %s', (_, story, premises) => {
    const verdict = judgeEvents(retryUndoesAnother(), story);
    expect(verdict).toMatchObject({ outcome: 'holds', premises });
  });
});

describe('a missing reply', () => {
  const request = [calls('A#1', 'put', 'car'), sends('A', 'server', 'A#1'), delivers(1, 'server')];
  const reply = [sends('server', 'A', 'A#1'), delivers(3, 'A')];

  it.each<[string, EventBuilder[], object]>([
    ['may count as unknown', [...request, ends('A#1', '?')], { outcome: 'holds', premises: 1 }],
    [
      'must not count as a failure',
      [...request, ends('A#1', EXISTS)],
      { outcome: 'violated', witness: [3] },
    ],
    [
      'must not count as a success',
      [...request, ends('A#1')],
      { outcome: 'violated', witness: [3] },
    ],
    [
      'is not the same as an error reply',
      [...request, ...reply, ends('A#1', EXISTS)],
      { outcome: 'holds', premises: 0 },
    ],
  ])('%s', (_, story, verdict) => {
    expect(judgeEvents(noReplyIsNoFailure(), story)).toMatchObject(verdict);
  });

  it('does not satisfy everybody-is-answered', () => {
    const story = [...request, ends('A#1', '?')];
    expect(judgeEvents(everybodyIsAnswered(['A']), story).outcome).toBe('violated');
    const again = [...story, calls('A#2', 'put', 'car'), ends('A#2', EXISTS)];
    expect(judgeEvents(everybodyIsAnswered(['A']), again)).toMatchObject({
      outcome: 'holds',
      sentence: 'Every client got at least one reply.',
    });
  });
});
