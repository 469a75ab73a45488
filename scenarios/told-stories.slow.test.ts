/** The stories that `sim-core/run/story/` tells of real runs, edited and unedited. */
import { describe, expect, it } from 'vitest';
import { assert } from '../sim-core/base/assert.ts';
import { ms } from '../sim-core/base/time.ts';
import type { Beat } from '../sim-core/lesson/lesson.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { crash, heal, isolate, pause, restart, resume } from '../sim-core/network/faults.ts';
import { runForDisplay } from '../sim-core/run/display/display-run.ts';
import { extractSteps } from '../sim-core/run/steps/extract-steps.ts';
import { WHOLE_RUN } from '../sim-core/run/story/beat.ts';
import type { Intervention } from '../sim-core/spec/spec.ts';
import { openTrace } from '../sim-core/trace/trace.ts';
import { scenario as lamport } from './classics/lessons/lamport-clocks/scenario.ts';
import { scenario as announcement } from './kvs/lessons/global-notification/scenario.ts';
import { scenario as slowHandler } from './kvs/lessons/slow-handler/scenario.ts';
import { SCENARIOS as MODELS } from './models/scenarios.ts';
import { FAMILY as queries } from './queries/family.ts';
import { scenario as lostRequest } from './queries/lessons/lost-request/scenario.ts';
import { scenario as election } from './raft/lessons/election/scenario.ts';
import { FAMILY as raft } from './raft/family.ts';
import { scenario as figure8 } from './raft/lessons/figure-8/scenario.ts';
import { scenario as handOver } from './raft/lessons/handing-over/scenario.ts';
import { scenario as staleRead } from './raft/lessons/stale-read/scenario.ts';
import { FAMILY as ring } from './ring/family.ts';
import { scenario as suspicion } from './ring/lessons/false-suspicion/scenario.ts';
import { scenario as slowJoiner } from './ring/lessons/slow-joiner/scenario.ts';
import { scenario as counter } from './store/lessons/counter/scenario.ts';
import { FAMILY as store } from './store/family.ts';
import { scenario as migration } from './store/lessons/migration-hole/scenario.ts';
import { scenario as oneCopy } from './store/lessons/one-copy/scenario.ts';
import { scenario as threads } from './store/lessons/thread-safe/scenario.ts';
import { withCachedBuilds } from './testing/cached-builds.ts';
import { drop, faultAt } from './testing/run-edited.ts';

const RAFT = { scenario: withCachedBuilds(election), variant: 'five', seed: 3 };
const STORE = {
  scenario: withCachedBuilds(counter),
  variant: counter.lesson.variants[0]!.id,
  seed: 7,
};
const GET = { from: 'A', to: 'server', type: 'get', n: 0, copy: 0 };
const LEADER_CRASHES = faultAt(600, crash('S4'));

function show({ scenario, variant, seed }: typeof RAFT, ...interventions: Intervention[]) {
  const spec = { scenario: scenario.lesson.id, variant, seed, parameters: {}, interventions };
  const shown = runForDisplay([scenario], spec, { asks: false, isFrozen: false });
  assert(shown.ok, 'the run is valid');
  const { beats, trace, verdicts } = shown.value;
  return { beats, verdicts, trace: openTrace(trace), texts: beats.map(({ text }) => text) };
}

/** Replaces the story, in a lesson that belongs to no family's list. */
function withStory(run: typeof RAFT, story: readonly Beat[]): typeof RAFT {
  const { lesson } = run.scenario;
  const variants = lesson.variants.map((variant) => ({ ...variant, story }));
  const scenario: Scenario = { ...run.scenario, lesson: { ...lesson, id: 'my/lesson', variants } };
  return { ...run, scenario };
}

describe('an edit', () => {
  it.each<readonly [Intervention, string, string]>([
    [{ do: 'drop', ...GET }, 'lose', 'You drop A’s “get” to server'],
    [{ do: 'delay', by: ms(10), ...GET }, 'delay', 'You delay A’s “get” to server by 10 ms.'],
    [{ do: 'duplicate', ...GET }, 'duplicate', 'You duplicate A’s “get” to server'],
    [{ do: 'loseReplies', from: 0, until: ms(900) }, 'lose', 'You drop every reply until 900 ms'],
    [faultAt(1, pause('B')), 'pause', 'You pause B.'],
    [faultAt(1, isolate('B')), 'partition', 'You separate B from all other nodes.'],
    [faultAt(1, { type: 'clockStep', node: 'A', by: -ms(5) }), 'clock', 'You move A’s clock back'],
    [
      { do: 'when', when: { kind: 'deliver', type: 'get' }, fault: crash('$node') },
      'crash',
      'You crash server.',
    ],
  ])('is a step at its event: %o', (edit, kind, words) => {
    const { beats, trace } = show(STORE, edit);
    const told = beats.filter(({ text }) => text.startsWith(words));
    expect(told.map(({ event }) => trace.kind(event))).toEqual([kind]);
    expect(told[0]?.label).toMatch(/^You /);
  });

  it('is a step where the timer that it hurries fires', () => {
    const plain = show(RAFT).trace;
    const events = Array.from({ length: 40 }, (_, index) => plain.event(index));
    const { node, part, type, peerPart, n } = events.find(({ kind }) => kind === 'timerSet')!;
    const timer = { node, part, timer: type, key: peerPart, n };
    const { beats, trace } = show(RAFT, { do: 'hurry', at: ms(20), ...timer });
    expect(trace.event(beats[0]!.event)).toMatchObject({ kind: 'timerFired', node, at: ms(20) });
    expect(beats[1]?.text).toContain(`${node} becomes a candidate in term 1`);
  });

  it('is not a step if it matched nothing', () => {
    expect(show(STORE, drop('A', 'server', 'get', 99)).beats).toEqual(show(STORE).beats);
  });

  it('is never left out of a long story', () => {
    const edits = Array.from({ length: 14 }, (_, n) =>
      faultAt(n + 1, n % 2 ? heal() : isolate('B')),
    );
    expect(show(STORE, ...edits).texts.filter((text) => text.startsWith('You '))).toHaveLength(14);
  });
});

describe('the consequences', () => {
  it('of a crashed leader are the next election', () => {
    expect(show(RAFT, LEADER_CRASHES).texts.slice(-3)).toEqual([
      'You crash S4, the leader in term 1.',
      'S2 becomes a candidate in term 2, because it times out.',
      'S2 becomes leader in term 2.',
    ]);
  });

  it('include an operation that no longer ends', () => {
    const run = { scenario: migration, variant: 'try-again', seed: 32 };
    expect(show(run, drop('N1', 'A', 'reply')).texts.join(' ')).toContain(
      'A’s update of car is still open when the run ends; without your edit it succeeds.',
    );
  });

  it('include an exit, and the restart before the node’s next step', () => {
    const run = { scenario: announcement, variant: 'watches', seed: 1 };
    const { texts } = show(run, drop('rank6', 'rank2', 'kvs.load'));
    expect(texts.slice(-2)).toEqual([
      'rank6 exits after it receives “control disconnect” from rank2.',
      'rank6 restarts.',
    ]);
    expect(texts.join(' ')).not.toContain('the same');
  });

  it('include the other nodes that exit, and a successful retry', () => {
    const run = { scenario: announcement, variant: 'event', seed: 710 };
    const edits = [faultAt(28.686, crash('rank2')), faultAt(29.686, restart('rank2'))];
    const text = show(run, ...edits).texts.join(' ');
    expect(text).toMatch(/rank\d exits.*; rank\d exits too/);
    expect(text).toMatch(
      /first publish .* unknown outcome.*tries again, and its publish of tonight returns/,
    );
  });

  it('include a restart that the author only announces', () => {
    const { variants, seed } = handOver.lesson;
    const run = { scenario: { ...handOver, family: raft }, variant: variants[0].id, seed };
    const { texts } = show(run, faultAt(1500, pause('S1')));
    expect(texts).toEqual(
      expect.arrayContaining([variants[0].story[0].text, 'The lesson restarts S1.']),
    );
  });

  it('include the final crash of a node that you restart', () => {
    const run = { scenario: oneCopy, variant: 'four-copies', seed: 507 };
    const edits = [faultAt(100.001, crash('N2')), faultAt(140.896, restart('N2'))];
    expect(show(run, ...edits).texts).toContain('The lesson crashes N2.');
  });

  it('include the first change in the succession of leaders', () => {
    const run = { scenario: figure8, variant: 'counts-old-terms', seed: 206 };
    expect(show(run, faultAt(450.461, crash('S1'))).texts).toContain(
      'S2 becomes leader in term 5; without your edit the next leader is S3.',
    );
  });

  it('include a ring member that the Master drops', () => {
    const run = { scenario: { ...suspicion, family: ring }, variant: 'lease', seed: 812 };
    const text = show(run, faultAt(500, pause('D'))).texts.join(' ');
    expect(text).toContain('Master declares D dead');
    expect(text).not.toContain('sync_to');
  });

  it('include the fate that the edited message has without the edit', () => {
    const run = { scenario: staleRead, variant: 'read-index', seed: 1 };
    const vote = { from: 'S2', to: 'S1', type: 'RequestVote', n: 0, copy: 0 };
    expect(show(run, { do: 'delay', by: ms(600), ...vote }).texts.join(' ')).toContain(
      ', and it arrives; without your edit it is dropped by the partition.',
    );
    expect(show(run, { do: 'drop', ...vote }).texts.join(' ')).toContain(
      '; even without your edit, it is dropped by the partition.',
    );
  });

  it('name the thread that calls', () => {
    const run = { scenario: { ...threads, family: store }, variant: 'mutex', seed: 313 };
    expect(show(run, drop('A', 'server', 'get')).texts.join(' ')).toContain(
      'T2’s get of counter on A ends with an unknown outcome (timeout)',
    );
  });

  it('are said to be none only if no role, result or verdict changes', () => {
    const none = /No claim is violated, with or without your edit/;
    expect(show(RAFT, faultAt(600, crash('S1'))).beats.at(-1)).toMatchObject({
      event: WHOLE_RUN,
      text: expect.stringMatching(none),
    });
    expect(show(RAFT, LEADER_CRASHES).texts.join(' ')).not.toMatch(none);
  });
});

describe('an authored sentence', () => {
  const stands: Beat = { when: { kind: 'fact', type: 'stands' }, text: '{node} asks for votes.' };
  const leads: Beat = { when: { kind: 'fact', type: 'leads' }, text: 'Somebody wins.' };
  const forever: Beat = { ...leads, text: '{node} leads forever.', looksBeyond: true };
  const flagged = withStory(RAFT, [stands, leads, forever]);
  const listAuthored = (run: typeof RAFT, ...edits: Intervention[]) =>
    show(run, ...edits).beats.flatMap(({ text, authored }) => (authored === undefined ? [] : text));

  it('stays before an edit, unless it looks beyond its event', () => {
    expect(listAuthored(flagged)).toHaveLength(3);
    expect(listAuthored(flagged, LEADER_CRASHES)).toEqual(['S4 asks for votes.', 'Somebody wins.']);
  });

  it('is left out if a message in its causal past is delayed', () => {
    const vote = { from: 'S3', to: 'S4', type: 'RequestVoteReply', n: 0, copy: 0 };
    const edit: Intervention = { do: 'delay', by: 1, ...vote };
    expect(listAuthored(flagged, edit)).toEqual(['S4 asks for votes.']);
  });

  it('is replaced after a concurrent fault, and if a message that it sends is dropped', () => {
    expect(listAuthored(flagged, faultAt(1, { type: 'clockStep', node: 'S1', by: 1 }))).toEqual([]);
    expect(listAuthored(flagged, drop('S4', 'S1', 'RequestVote'))).toEqual(['Somebody wins.']);
  });

  it('is replaced in any edited run if its lesson flags no sentence', () => {
    expect(listAuthored(withStory(RAFT, [stands, leads]), LEADER_CRASHES)).toEqual([]);
  });

  it('stays even if it looks beyond its event, if a partition affects no message', () => {
    const run = { scenario: slowHandler, variant: 'inline', seed: 609 };
    const blocks = /^Work on A’s report starts/;
    expect(listAuthored(run, faultAt(707, isolate('A')))[0]).toMatch(blocks);
    expect(listAuthored(run, faultAt(200, crash('rank1'))).join()).not.toMatch(blocks);
  });

  it('stays even if it looks beyond its event, if a pause delays nothing', () => {
    const edits = [faultAt(0.5, pause('S1')), faultAt(1, resume('S1'))];
    expect(listAuthored(flagged, ...edits)).toHaveLength(3);
    expect(listAuthored(flagged, faultAt(0.5, pause('S1')))).not.toHaveLength(3);
  });

  it('is replaced if a placeholder has no value', () => {
    const { texts } = show(withStory(RAFT, [{ ...leads, text: '{node} has {nothing}.' }]));
    expect(texts).toContain('S4 becomes leader in term 1.');
    expect(texts.join()).not.toContain('{');
  });
});

describe('a violation', () => {
  const untold = withStory(STORE, []);
  const { verdicts, beats, trace } = show(untold);
  const { sentence, witness } = verdicts.find(({ outcome }) => outcome === 'violated')!;

  it('is stated at the end of its witness if no authored sentence does that', () => {
    expect(beats.find(({ isAboutClaim }) => isAboutClaim)).toMatchObject({
      event: witness.at(-1),
      text: expect.stringContaining(sentence),
    });
    expect(show(STORE).beats.every(({ authored }) => authored !== undefined)).toBe(true);
  });

  it('is stated at the end of the run if a call never returns', () => {
    const run = { scenario: { ...lostRequest, family: queries }, variant: 'after-taking-it' };
    const edited = show({ ...run, seed: 464 }, faultAt(2037.857, isolate('Redis')));
    const { event } = edited.beats.find(({ text }) => text.startsWith('A user waited forever'));
    expect(edited.trace.event(event)).toMatchObject({ kind: 'end', node: 'C' });
  });

  it('concludes a counterexample, which has one beat per step', () => {
    const steps = extractSteps(trace).map(({ step }) => step);
    const replay = show(STORE, { do: 'steps', steps });
    const stated = replay.verdicts.find(({ outcome }) => outcome === 'violated')!;
    expect(replay.beats.findIndex(({ event }) => event === WHOLE_RUN)).toBe(steps.length);
    expect(replay.texts.at(-1)).toContain(stated.sentence);
    const captions = replay.beats.filter(({ label }) => label !== undefined);
    expect(captions.length).toBeGreaterThan(1);
    expect(captions.length).toBeLessThanOrEqual(6);
  });
});

describe('a generated sentence', () => {
  it('states a verdict apart from the result that causes it', () => {
    expect(
      show(STORE, { ...drop('server', 'B', 'reply', 1), do: 'delay', by: 70e6 }).texts.slice(-2),
    ).toEqual([
      'B’s update of counter ends with an unknown outcome (timeout); ' +
        'without your edit it succeeds.',
      'The claim “everybody counts” is violated: B never had an increment acknowledged in time; ' +
        'without your edit, the claim holds.',
    ]);
  });

  it('uses a model’s phrase for a node’s own state', () => {
    const scenario = MODELS.find(({ lesson }) => lesson.id === 'models/lamport-mutex');
    const { texts } = show({ scenario, variant: 'overtaking', seed: 598 });
    expect(texts).toContain('p3 enters the critical section.');
    expect(texts).toContain('p3 leaves the critical section.');
  });

  it('counts the links of a network change instead of listing them', () => {
    const nodes = ['A', 'B', 'server'];
    const links = nodes.flatMap((from) => nodes.flatMap((to) => (to === from ? [] : { from, to })));
    const rules = links.map((link) => ({ type: 'loss', chance: { num: 1, of: 99 }, ...link }));
    expect(show(STORE, faultAt(1, { type: 'weather', rules })).texts).toContain(
      'You change the network: loss 1 in 99 on 6 links.',
    );
  });

  it('names the claim that holds without the edit', () => {
    const sync = { from: 'Master', to: 'C', type: 'SYNC', n: 2, copy: 0 };
    const run = { scenario: slowJoiner, variant: 'sleep', seed: 350 };
    expect(show(run, { do: 'drop', ...sync }).texts.join(' ')).toContain(
      '; without your edit, the claim “the ring resumes” holds.',
    );
  });

  it('does not pair repeated marks by their values', () => {
    const run = { scenario: lamport, variant: 'max-plus-one', seed: 583 };
    const text = show(run, drop('P2', 'P3', 'm')).texts.join(' ');
    expect(text).toContain('You drop P2’s m');
    expect(text).not.toMatch(/later than|earlier than|does not happen/);
  });

  it('does not pair repeated messages by their numbers', () => {
    const run = { scenario: migration, variant: 'copy-then-join', seed: 32 };
    const { texts } = show(run, faultAt(30.535, pause('N3')), faultAt(152.366, resume('N3')));
    expect(texts).toContain('You pause N3.');
    expect(texts.join(' ')).not.toMatch(/later than|earlier than/);
  });
});
