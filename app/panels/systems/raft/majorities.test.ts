/** Majorities at each moment of a run that ends with two disjoint majorities. */
import { describe, expect, it } from 'vitest';
import { hasChangingMembers } from '../../../model/trace-index/logs/members.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { buildTrace } from '../../../timeline/testing/build-trace.ts';
import { findFirstDisjoint } from './disjoint.ts';
import { computeMajorities } from './majorities-at.ts';
import { formatContender, summarizeMajorities, describeContender } from './majority-text.ts';
import { membershipBug } from './testing/membership-bug.ts';

const bug = membershipBug();

const describeAt = (trace, ms: number) => {
  const majorities = computeMajorities(trace, trace.lastBefore(ms * 1000));
  const descriptions = majorities.contenders.map((contender) => {
    return `${formatContender(contender)}. ${describeContender(contender).join(' ')}`;
  });
  return [summarizeMajorities(majorities), ...descriptions];
};

describe('two leaders that remove one server each', () => {
  it('start with one majority of all servers', () => {
    expect(describeAt(bug, 1)).toEqual([
      'S1 is leader, and its last entry is on 4 of 4',
      'S1 leads term 1. Members: S1, S2, S3, S4. Supported by S1, S2, S3, S4: 4 of 4, a majority.',
    ]);
  });

  it('use different configurations before either change is committed', () => {
    expect(describeAt(bug, 3)).toEqual([
      'S2 is leader, and its last entry is on 3 of 4',
      'S2 leads term 2. Members: S1, S2, S3, S4. Supported by S2, S3, S4: 3 of 4, a majority.',
      'S1 leads term 1. Members: S1, S3, S4. This configuration is not committed yet. ' +
        'Supported by S1: 1 of 3, no majority yet.',
    ]);
  });

  it('end with two disjoint majorities', () => {
    expect(describeAt(bug, 5)[0]).toBe('Two majorities share no server');
    expect(describeAt(bug, 6)).toEqual([
      'Two majorities share no server',
      'S1 leads term 3. Members: S1, S3, S4. Supported by S1, S4: 2 of 3, a majority.',
      'S2 leads term 2. Members: S2, S3, S4. Supported by S2, S3: 2 of 3, a majority.',
    ]);
  });
});

describe('two majorities that share no server', () => {
  it('are found wherever the playhead is', () => {
    const event = findFirstDisjoint(bug);
    expect(describeAt(bug, bug.at(event) / 1000)[0]).toBe('Two majorities share no server');
    expect(describeAt(bug, bug.at(event) / 1000 - 1)[0]).not.toBe('Two majorities share no server');
  });

  it('do not occur in a run without membership changes', () => {
    const { trace } = sampleRun({ scenario: 'raft/replication', variant: 'after-all' });
    expect(findFirstDisjoint(trace)).toBeNull();
  });
});

describe('a leader', () => {
  const members = (voters: string, outgoing = '', learners = '') => {
    const [now = [], before = [], learn = []] = [voters, outgoing, learners].map((names) => {
      return names === '' ? [] : names.split(' ');
    });
    return { voters: now, outgoing: before, learners: learn, learnersNext: [] };
  };
  /** S1 is leader in term 2, and the servers named in `on` have its last entry. */
  const createTrace = (configuration: ReturnType<typeof members>, on: string, terms = {}) => {
    const names = ['S1', 'S2', 'S3', 'S4', 'S5'];
    const events = names.map((node) => {
      const isOn = node === 'S1' || on.includes(node);
      const log = [{ term: 1, command: null }, ...(isOn ? [{ term: 2, command: null }] : [])];
      const context = { log, currentTerm: terms[node] ?? 2, commitIndex: 1, configuration };
      const state = node === 'S1' || terms[node] ? 'leader' : 'follower';
      return { ms: 1, kind: 'step' as const, node, state, context };
    });
    return buildTrace(names, events);
  };

  it('reports the servers that are catching up', () => {
    const { trace } = sampleRun({
      scenario: 'raft/new-voter',
      variant: 'a-learner-first',
      seed: 1,
    });
    expect(describeAt(trace, 1700).join(' ')).toContain('S4 must catch up before voting.');
  });

  it('needs a majority of both configurations during joint consensus', () => {
    const joint = members('S1 S4 S5', 'S1 S2 S3');
    expect(describeAt(createTrace(joint, 'S4'), 1)).toEqual([
      'S1 is leader, and its last entry is on 2 of 3 new, 1 of 3 old',
      'S1 leads term 2. Members: S1, S4, S5 (new) and S1, S2, S3 (old). Supported by S1, S4: ' +
        '2 of 3 new, 1 of 3 old, not yet a majority of both.',
    ]);
    expect(describeAt(createTrace(joint, 'S2 S4'), 1)[0]).toBe(
      'S1 is leader, and its last entry is on 2 of 3 new, 2 of 3 old',
    );
  });

  it('does not count itself once it is no longer a member', () => {
    expect(describeAt(createTrace(members('S2 S3'), 'S2'), 1)).toEqual([
      'S1 is leader, and its last entry is on 1 of 2',
      'S1 leads term 2. Members: S2, S3. S1 is not a member, so it does not count itself. ' +
        'Supported by S2: 1 of 2, no majority yet.',
    ]);
  });

  it('does not count learners', () => {
    const run = createTrace(members('S1 S2 S3', '', 'S4'), 'S4');
    expect(describeAt(run, 1)[1]).toContain(
      'Supported by S1: 1 of 3, no majority yet. S4 is a learner.',
    );
    expect(computeMajorities(run, run.length - 1).servers.map(({ role }) => role)).toEqual([
      'votes',
      'votes',
      'votes',
      'learns',
      'is no member',
    ]);
  });

  it('may share servers with the majority of a newer leader', () => {
    const all = members('S1 S2 S3 S4 S5');
    const run = createTrace(all, 'S2 S3', { S2: 3 });
    expect(describeAt(run, 1)[0]).toBe('S1 is leader, and its last entry is on 3 of 5');
    expect(describeAt(run, 1)[2]).toContain('S2 has moved to a newer term.');
  });
});

it('shows majorities only for runs with membership changes', () => {
  const { trace } = sampleRun({ scenario: 'raft/election', variant: 'three' });
  expect(hasChangingMembers(trace)).toBe(false);
  expect(hasChangingMembers(bug)).toBe(true);
});
