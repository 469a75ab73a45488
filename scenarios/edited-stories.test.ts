/** Edited runs whose stories were once misleading or mechanical. */
import { expect, it } from 'vitest';
import {
  crash,
  heal,
  isolate,
  oneWay,
  partition,
  pause,
  restart,
} from '../sim-core/network/faults.ts';
import { runForDisplay } from '../sim-core/run/display/display-run.ts';
import { SCENARIOS } from './all.ts';
import { drop, faultAt } from './testing/run-edited.ts';
import { describeFault } from '../sim-core/lesson/words/describe-fault.ts';

/** Returns the generated sentences. */
function tell(run: string, ...interventions): string {
  return listBeats(run, ...interventions)
    .flatMap(({ text, authored }) => (authored === undefined ? text : []))
    .join('\n');
}

function listBeats(run: string, ...interventions) {
  const [scenario, variant, seed] = run.split(' ');
  const spec = { scenario, variant, seed: Number(seed), parameters: {}, interventions };
  const shown = runForDisplay(SCENARIOS, spec, { asks: false, isFrozen: false });
  if (!shown.ok) throw new Error(shown.error);
  return shown.value.beats;
}

it('keeps the loss that stalls a ring, and tells the stall after a later crash', () => {
  const beats = listBeats('ring/resize as-written-lossy 2', faultAt(750, crash('B')));
  expect(beats.map(({ text }) => text).join('\n')).toMatch(
    /\*new list\* is lost.*\nYou crash B\.\n.*\nA member stayed stopped/,
  );
});

it('tells only what has happened before an edit, where the author looks ahead', () => {
  const [first] = listBeats('proxy/driver datagrams 1', faultAt(60, crash('master'))).filter(
    ({ text }) => text.includes('datagram'),
  );
  expect(first?.text).toBe('A task’s datagram is lost, and the master gets no error.');
});

it('lets a message wait at a paused node, and names the node that never decides', () => {
  expect(tell('classics/two-generals two-messengers-at-once 3126', faultAt(62.302, pause('B'))))
    .toMatchInlineSnapshot(`
      "You pause B.
      A’s “attack at dawn” to B waits, because B is paused.
      B never decides; the unedited run does not have this problem."
    `);
});

it('does not call a stalled ring cured, or tell its locks', () => {
  const story = tell('ring/stale-ack any-answer 6077', faultAt(392.076, isolate('B')));
  expect(story).toContain('Master’s “SYNC 1: stop” to B is dropped by the partition');
  expect(story).toContain('The claim “the ring resumes” is violated');
  expect(story).not.toMatch(/With your edit|acquires/);
});

it('does not call a run cured whose client fails instead', () => {
  const story = tell('queries/redis-lost flushed 3972', faultAt(3978.5, crash('FlowDB')));
  expect(story).toContain('B’s get of Q fails');
  expect(story).not.toContain('With your edit');
});

it('does not repeat a restart that the author tells', () => {
  const last = { ...drop('rank0', 'C', 'kvs.commit response'), do: 'last' };
  expect(tell('kvs/replacement-updates appended 3', last)).toMatch(/^You [^\n]*\nNothing else/);
});

it('says that the lesson undoes an edit, and omits executions and small delays', () => {
  expect(tell('raft/expired-session a-new-session 3447', faultAt(139.109, crash('S3'))))
    .toMatchInlineSnapshot(`
    "You crash S3.
    B’s “RegisterClient” to S3 is lost because S3 is down.
    The lesson separates A from all other nodes.
    The lesson restarts S3.
    The lesson heals all partitions.
    A’s add returns 1; without your edit it returns 2.
    B’s third read returns 1; without your edit it returns 2.
    With your edit, this run avoids the outcome “A command was executed twice”."
  `);
});

it('calls a message what its arrow says', () => {
  expect(tell('pubsub/slow-subscriber credit 2689', drop('P', 'B', 'news', 19))).toContain(
    'You drop P’s “msg 20” to B',
  );
});

it('tells the message that explains a long delay, and no record', () => {
  expect(tell('kvs/watch-chaining chained 1236', faultAt(1, isolate('wreck')), faultAt(90, heal())))
    .toMatchInlineSnapshot(`
    "You separate wreck from all other nodes.
    wreck’s “new job 7” to rank1 is held by the partition.
    You heal all partitions.
    wreck’s commit of lwj.next-id completes, 81.2 ms later than without your edits."
  `);
});

it('tells the partition that an edit heals, and a message that it frees', () => {
  const beats = listBeats('raft/leader-in-the-minority keeps-on 1', faultAt(480, heal()));
  const story = beats.map(({ text }) => text).join('\n');
  expect(story).toMatch(/partition .*S1.*\n(.*\n)*You heal/);
  expect(story).toContain('to S4 arrives; without your edit it is dropped by the partition.');
});

it('tells a write that overtakes another, but not a small delay', () => {
  const delayBy = (by: number) =>
    tell('store/put-versus-update both-update 19', {
      ...drop('A', 'server', 'update'),
      do: 'delay',
      by,
    });
  expect(delayBy(50_000)).toContain(
    'sedan for B before server stores car = roadster for A; without',
  );
  expect(delayBy(349)).not.toContain('later than');
});

it('tells a repeated call as a retry, and no other later call', () => {
  const lost = (n) => drop('server', 'A', 'reply', n);
  expect(tell('store/aba versioned 9355', lost(0))).toContain(
    'A tries again, and its get of car returns',
  );
  const story = tell('store/client-order sequential 2', lost(0));
  expect(story).toContain('A’s first update of stock3 ends with an unknown outcome');
  expect(story).not.toMatch(/tries again|second update/);
});

it('says that a swap succeeds, not which old value it returns', () => {
  const late = { ...drop('B', 'server', 'compare_and_swap'), do: 'delay', by: 50_012 };
  expect(tell('store/aba versioned 8508', late)).toMatchInlineSnapshot(`
    "You delay B’s “CAS car: roadster 1→sedan 2” to server by 50 ms.
    B’s compare_and_swap of car fails: unmatched_content (no match); without your edit it succeeds.
    C’s compare_and_swap of car fails: unmatched_content (no match); without your edit it succeeds."
  `);
});

it('tells a second execution once, in the verdict', () => {
  const twice = { ...drop('A', 'server', 'compare_and_swap'), do: 'duplicate' };
  expect(tell('store/counter compare-and-swap 7', twice).match(/A#2/g)).toHaveLength(1);
});

it('says why a broker exits', () => {
  const edits = [faultAt(5, crash('rank1')), faultAt(10, restart('rank1'))];
  expect(tell('kvs/global-notification event 1', ...edits)).toContain(
    'rank4 exits after it receives “unknown child: disconnect” from rank1; rank3 exits too.',
  );
});

it('says that the Master drops a paused member, and compares no beliefs', () => {
  const story = tell('ring/jobs on-raft 11', faultAt(1400, pause('A')));
  expect(story).toContain('Master declares A dead');
  expect(story).not.toMatch(/believes|regards/);
});

it('says why a claim is no longer exercised', () => {
  const story = tell('pubsub/slow-joiner subscriptions 11', faultAt(262, pause('A')));
  expect(story).toContain('is not exercised: A is paused');
});

it('does not call a run cured while a node stays cut off', () => {
  const edits = [faultAt(730.428, isolate('S4')), faultAt(1960.627, restart('S3'))];
  expect(tell('raft/new-voter a-voter-at-once 8762', ...edits)).not.toContain('With your edits');
});

it('compares a node’s last screen with its last screen', () => {
  const lost = drop('Alice', 'sequencer', 'submit', 1);
  expect(tell('classics/causal-broadcast sequencer-with-fifo-links 14', lost)).toContain(
    'shows the posts Q1, A1; without your edit it shows the posts Q1, Q2, A1.',
  );
});

it('does not take another edit for a random fault', () => {
  const swarm = { do: 'swarm', on: { num: 1, of: 1 }, until: 636_915, kinds: ['slowness'] };
  const story = tell('proxy/sixty-percent all 2683', swarm, faultAt(84.904, isolate('worker_3')));
  expect(story.match(/worker_3 from all other nodes/g)).toHaveLength(1);
});

it('names the worker that answers a call', () => {
  const story = tell('rpc/paranoid-pirate heartbeats-renew 7142', faultAt(0, isolate('B')));
  expect(story).toMatch(/without your edit it is answered by W\d/);
});

it.each([partition, oneWay])('says that a side of a partition is empty', (split) => {
  expect(describeFault(split(['A', 'B', 'server'], []))).toBe(
    'a partition with nobody on one side',
  );
});

it('does not count one timer as two', () => {
  const timer = { node: 'S1', part: 'raft', timer: 'electionTimeout', key: '', n: 0 };
  const story = tell('raft/election nearly-equal 1', { do: 'collide', timers: [timer, timer] });
  expect(story).toContain('timer with itself');
});
