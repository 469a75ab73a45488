/** Who counts in which majority: at each moment of the run in which two of them share no server. */
import { describe, expect, it } from 'vitest';
import { hasChangingMembers } from '../../survey/logs/members.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { recorded } from '../../timeline/testing/recorded.ts';
import { firstApart } from './apart.ts';
import { majoritiesAt } from './majorities-at.ts';
import { contenderWords, findingOf, sentencesOf } from './majority-words.ts';
import { membershipBug } from './testing/membership-bug.ts';

const bug = membershipBug();

const toldAt = (trace, ms: number) => {
  const majorities = majoritiesAt(trace, trace.lastBefore(ms * 1000));
  const said = majorities.contenders.map((contender) => {
    return `${contenderWords(contender)}. ${sentencesOf(contender).join(' ')}`;
  });
  return [findingOf(majorities), ...said];
};

describe('two leaders that remove one server each', () => {
  it('begin with a majority that all share', () => {
    expect(toldAt(bug, 1)).toEqual([
      'S1 leads, and its last entry is on 4 of 4',
      'S1 leads term 1. Its members: S1, S2, S3, S4. ' +
        'On its side: S1, S2, S3, S4: 4 of 4, a majority.',
    ]);
  });

  it('go by different members before either change is committed', () => {
    expect(toldAt(bug, 3)).toEqual([
      'S2 leads, and its last entry is on 3 of 4',
      'S2 leads term 2. Its members: S1, S2, S3, S4. ' +
        'On its side: S2, S3, S4: 3 of 4, a majority.',
      'S1 leads term 1. Its members: S1, S3, S4. ' +
        'These members are pending: their entry is not committed yet. ' +
        'On its side: S1: 1 of 3, no majority yet.',
    ]);
  });

  it('have two majorities in the end, and no server is in both', () => {
    expect(toldAt(bug, 5)[0]).toBe('Two majorities share no server');
    expect(toldAt(bug, 6)).toEqual([
      'Two majorities share no server',
      'S1 leads term 3. Its members: S1, S3, S4. On its side: S1, S4: 2 of 3, a majority.',
      'S2 leads term 2. Its members: S2, S3, S4. On its side: S2, S3: 2 of 3, a majority.',
    ]);
  });
});

describe('two majorities that share no server', () => {
  it('are found wherever the playhead is', () => {
    const event = firstApart(bug);
    expect(toldAt(bug, bug.at(event) / 1000)[0]).toBe('Two majorities share no server');
    expect(toldAt(bug, bug.at(event) / 1000 - 1)[0]).not.toBe('Two majorities share no server');
  });

  it('are in no run whose members never change', () => {
    const { trace } = sampleRun({ scenario: 'raft/replication', variant: 'after-all' });
    expect(firstApart(trace)).toBeNull();
  });
});

describe('a server that leads', () => {
  const members = (voters: string, outgoing = '', learners = '') => {
    const [now = [], before = [], learn = []] = [voters, outgoing, learners].map((names) => {
      return names === '' ? [] : names.split(' ');
    });
    return { voters: now, outgoing: before, learners: learn, learnersNext: [] };
  };
  /** S1 leads term 2, and its last entry is on those that are named. */
  const led = (configuration: ReturnType<typeof members>, on: string, terms = {}) => {
    const names = ['S1', 'S2', 'S3', 'S4', 'S5'];
    const events = names.map((node) => {
      const isOn = node === 'S1' || on.includes(node);
      const log = [{ term: 1, command: null }, ...(isOn ? [{ term: 2, command: null }] : [])];
      const context = { log, currentTerm: terms[node] ?? 2, commitIndex: 1, configuration };
      const state = node === 'S1' || terms[node] ? 'leader' : 'follower';
      return { ms: 1, kind: 'step' as const, node, state, context };
    });
    return recorded(names, events);
  };

  it('says whom it brings up to date', () => {
    const { trace } = sampleRun({
      scenario: 'raft/new-voter',
      variant: 'a-learner-first',
      seed: 1,
    });
    expect(toldAt(trace, 1700).join(' ')).toContain('It brings S4 up to date, to vote later.');
  });

  it('needs a majority of the old members and of the new ones while they change', () => {
    const joint = members('S1 S4 S5', 'S1 S2 S3');
    expect(toldAt(led(joint, 'S4'), 1)).toEqual([
      'S1 leads, and its last entry is on 2 of 3 new, 1 of 3 old',
      'S1 leads term 2. Its members: S1, S4, S5, and until the change is over S1, S2, S3. ' +
        'On its side: S1, S4: 2 of 3 new, 1 of 3 old, not yet a majority of both.',
    ]);
    expect(toldAt(led(joint, 'S2 S4'), 1)[0]).toBe(
      'S1 leads, and its last entry is on 2 of 3 new, 2 of 3 old',
    );
  });

  it('does not count itself where it is no member any more', () => {
    expect(toldAt(led(members('S2 S3'), 'S2'), 1)).toEqual([
      'S1 leads, and its last entry is on 1 of 2',
      'S1 leads term 2. Its members: S2, S3. S1 itself is none of them: it leads, and does not ' +
        'count. On its side: S2: 1 of 2, no majority yet.',
    ]);
  });

  it('does not count those that only learn', () => {
    const run = led(members('S1 S2 S3', '', 'S4'), 'S4');
    expect(toldAt(run, 1)[1]).toContain(
      'On its side: S1: 1 of 3, no majority yet. S4 only learns.',
    );
    expect(majoritiesAt(run, run.length - 1).servers.map(({ role }) => role)).toEqual([
      'votes',
      'votes',
      'votes',
      'learns',
      'is no member',
    ]);
  });

  it('may share servers with the majority of a newer leader', () => {
    const all = members('S1 S2 S3 S4 S5');
    const run = led(all, 'S2 S3', { S2: 3 });
    expect(toldAt(run, 1)[0]).toBe('S1 leads, and its last entry is on 3 of 5');
    expect(toldAt(run, 1)[2]).toContain('S2 has gone on to a newer term.');
  });
});

it('majorities are told of where members change', () => {
  const { trace } = sampleRun({ scenario: 'raft/election', variant: 'three' });
  expect(hasChangingMembers(trace)).toBe(false);
  expect(hasChangingMembers(bug)).toBe(true);
});
