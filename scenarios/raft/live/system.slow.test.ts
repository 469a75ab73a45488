import { describe, expect, test } from 'vitest';
import { run } from '../../../sim-core/run/run.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { raft } from './system.ts';
import { toScenario } from '../../shared/live/system.ts';
import { unwrap } from '../../shared/live/testing/play.ts';
import { flattenEvents } from '../../shared/live/testing/run-past.ts';
import { Session } from '../../shared/live/testing/session.ts';

const scenario = toScenario(raft);
const start = (variant = 'correct', size = 3) =>
  new Session(scenario, { variant, parameters: { size } });
const getStatus = ({ player }: Session) => player.view.status;

test.each([
  [0, [[], ['A write 1'], []], []],
  [1, [['A write 1'], ['B write 3'], ['A write 2']], []],
  [2, [['A write 1'], ['B write 2'], ['A read 1']], ['register-is-linearizable']],
])('suggestion %i has its promised outcome', (index, promised, violated) => {
  const { session, results } = Session.follow(scenario, raft.suggestions[index]);
  expect(results).toEqual(promised);
  expect(session.listViolated()).toEqual(violated);
});

test.each([2, 3])('the cluster survives a crash and a split with seed %i', (seed) => {
  const session = new Session(scenario, { seed });
  expect(session.do('A write 1', 200)).toEqual(['A write 1']);
  expect(session.do('crash leader; A write 2', 1000)).toEqual(['A write 2']);
  session.do('restart crashed', 200);
  const split = 'partition leader follower A; A write 3; B write 4';
  expect(session.do(split, 1200)).toEqual(['B write 4']);
  expect(session.do('heal', 400)).toEqual(['A write 3']);
  const { verdicts } = unwrap(session.player.finish());
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
});

test('a client that reaches both sides of a partition finds the majority', () => {
  const session = start('correct', 5);
  session.do('A write 1', 200);
  const { leader } = getStatus(session).aliases;
  const next = `S${(Number(leader.slice(1)) % 5) + 1}`;
  const others = ['S1', 'S2', 'S3', 'S4', 'S5'].filter((one) => one !== leader && one !== next);
  const line = `partition leader ${next} | ${others.join(' ')}; A write 2`;
  expect(session.do(line, 1200)).toEqual(['A write 2']);
});

test('an unanswered command is pending until the run is finished', () => {
  const session = start();
  session.do('crash S1; crash S2; write 1', 300);
  const getVerdict = () => session.player.view.verdicts.at(-1);
  expect(getVerdict()).toMatchObject({ claim: 'every-command-ends', code: 'pending' });
  unwrap(session.player.finish());
  expect(getVerdict()).toMatchObject({ outcome: 'violated' });
});

test('a restarted client works again, and a restarted server catches up in batches', () => {
  const session = start();
  session.do(`crash follower; ${'A write 1;'.repeat(25)}`, 2800);
  session.do('restart crashed; A write 2; crash A; restart A', 400);
  expect(session.do('crash leader; A write 3; A read', 1200)).toEqual(['A write 3', 'A read 3']);
  expect(session.listViolated()).toEqual([]);
});

describe('members', () => {
  test('a spare joins, and a removed server does not disturb the leader', () => {
    const session = start();
    const { leader, follower } = getStatus(session).aliases;
    expect(session.do('add spare; remove follower', 1000)).toHaveLength(2);
    expect(getStatus(session)).toMatchObject({ aliases: { leader }, spares: [follower] });
    const labels = getStatus(session).offers.map(({ on, label }) => `${on}: ${label}`);
    expect(labels).toContain(`${follower}: Add to the cluster`);
    expect(session.do('write 1; read', 300)).toEqual(['A write 1', 'A read 1']);
    expect(session.listViolated()).toEqual([]);
  });

  test('a server that was removed while it was down stops campaigning', () => {
    const session = start();
    session.do('crash follower; remove crashed', 400);
    session.do('restart crashed', 1500);
    const { trace } = unwrap(session.player.look(session.player.view.ends, 500_000));
    const recent = openTrace(trace);
    const types = Array.from({ length: recent.length }, (_, event) => recent.event(event).type);
    expect(types).not.toContain('RequestVote');
  });

  test.each([{ prevote: 1 }, { snapshots: 1 }, { prevote: 1, snapshots: 1 }])(
    'with %j, a server learns of a removal that it missed',
    (parameters) => {
      const session = new Session(scenario, { parameters });
      session.do('write 1; write 2; write 3', 500);
      session.do('crash S1; remove S1', 400);
      session.do('crash leader; restart S3', 1000);
      const { ends } = session.player.view;
      session.do('restart S1', 2000);
      const { trace } = run(scenario, session.player.spec, { record: true });
      const requests = flattenEvents(openTrace(trace)).filter(({ at, node, peer, type }) => {
        return at > ends && node === 'S1' && peer === 'S2' && type.endsWith('Vote');
      });
      expect(requests.length).toBeGreaterThan(0);
      expect(requests.length).toBeLessThanOrEqual(parameters.prevote ? 1 : 3);
    },
  );

  test.each([
    ['', 'add S1', 'S1 is a member.'],
    ['', 'remove S4', 'S4 is not a member.'],
    ['remove S3', 'remove S2', 'The cluster keeps at least 2 members.'],
  ])('after “%s”, “%s” gets a hint', (first, line, error) => {
    const session = start();
    session.do(first, 300);
    expect(session.player.act(line)).toMatchObject({ ok: false, error });
  });
});

describe('only the bug violates its claim', () => {
  const SCRIPTS: Record<string, (session: Session) => void> = {
    'early-ack'(session) {
      session.do('partition leader A; A write 2', 800);
    },
    'local-reads'(session) {
      session.do('partition leader A; B write 2', 1000);
      session.do('A read', 100);
    },
    'no-sessions'(session) {
      session.do('A write 2', 30);
      session.do('isolate A', 200);
      session.do('heal', 500);
    },
    'unsaved-votes'(session) {
      session.do('crash leader; restart crashed', 30);
      session.do('partition S1 | S2; timeout S1 electionTimeout; hold S1 S3 RequestVote');
      session.do('timeout S2 electionTimeout', 30);
      session.do('crash S3; restart S3; release S1 S3', 60);
    },
  };

  test.each(raft.bugs)('$id', ({ id, violates }) => {
    const play = (variant: string) => {
      const session = start(variant);
      session.do('A write 1', 200);
      SCRIPTS[id](session);
      return session.listViolated();
    };
    expect(play(id)).toContain(violates[0]);
    expect(play('correct')).toEqual([]);
  });
});
