/** Leadership transfer: how long clients wait when the leader has to restart. */
import {
  A_COMMAND_COMMITS,
  LONGEST_WAIT,
  NO_LEADER_FOR_LONG,
  SAFETY,
  STILL_ANSWERS,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, observed, prose, type Lesson } from '../../../shared/vocabulary.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const restarts = { kind: 'crash', node: 'S1' } as const;
const requested = { kind: 'begin', node: 'Operator' } as const;

const always = { ...safe, 'still-answers': holds, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/handing-over',
  title: 'A leader has to restart',
  concept: 'Leadership transfer',
  alsoCalled: ['TimeoutNow', 'rolling update', 'graceful shutdown', 'maintenance'],
  theme: 'consensus',
  level: 'beginner',
  setting: prose`S1 to S3 are Raft servers, and A is a client that sends one command after another.
    Followers time out after 150 to 300 ms without a heartbeat.`,
  explanation: prose`Followers learn that a leader is gone only from its silence, so even a planned
    restart costs an election timeout. Leadership transfer avoids the wait: the leader tells an
    up-to-date follower to start an election at once.`,
  reading: citeThesis('basics', 'Leadership transfer extension'),
  fix: {
    variant: 'transfer',
    text: prose`Before it stops, S1 brings S2’s log up to date and sends it \`TimeoutNow\`. S2
      starts an ordinary election at once, so the gap is a few message delays instead of an election
      timeout.`,
  },
  question: 'The leader must restart for a software upgrade. How long do its clients wait?',
  source: raftThesis('Section 3.10'),
  text: [
    prose`Raft continues without the leader, S1, but not immediately. The others cannot know that S1
      is restarting. They wait for an election timeout, as if S1 had crashed, and only then elect a
      new leader. Until then no command is executed, and servers that still consider S1 the leader
      redirect client A to S1.`,
    prose`An operator who knows that S1 will restart can *transfer leadership* first. S1 stops
      accepting commands, brings S2’s log up to date and then asks S2 to start an election
      immediately. To the other servers it looks as if S2 had a very short timeout. So the election
      rules need no exception, and S1 can restart as a follower.`,
    prose`If S2 does not win, for example because it crashes, S1 resumes as leader after an election
      timeout. The operator can then try another server.`,
  ],
  advice: prose`This brief unavailability can be avoided by having the leader transfer its
    leadership to another server before it steps down.`,
  challenge: prose`In the variant *unannounced restart*, let S1 restart very quickly: in 20 ms. Why
    does A wait so much longer than 20 ms?`,
  goal: {
    variant: 'restart',
    by: { down: [20, 50] },
    shows: [{ violated: 'no-leader-for-long' }],
    why: prose`A server always starts as a follower, even if it was leader before. S1 restarted
      quickly, but then waited for an election timeout like the others.`,
  },
  seed: 1,
  parameters: [
    { name: 'down', title: 'S1 restarts within', unit: 'ms', least: 20, most: 2000, usual: 600 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply', 'TransferLeadership', 'TimeoutNow'],
    holds: [{ name: 'leader', part: 'raft', path: ['leaderId'] }],
  },
  claims: [NO_LEADER_FOR_LONG, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  measures: [LONGEST_WAIT],
  pairs: [
    {
      name: 'shorter-silence',
      sentence: 'If the leader transfers leadership first, its client waits less.',
      measure: 'longest-wait',
      less: 'transfer',
      than: 'restart',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'restart',
      title: 'unannounced restart',
      kind: 'correct',
      rule: 'This is standard Raft, and the leader is simply stopped, without telling the others.',
      ends: 'no leader for an election timeout',
      expect: { ...always, 'no-leader-for-long': observed(breaks) },
      story: [
        {
          when: restarts,
          text: 'S1 stops for its restart, and the others are not notified.',
          label: 'Leader stops unannounced',
        },
        {
          when: {
            kind: 'deliver',
            node: 'A',
            type: 'ClientReply',
            after: restarts,
            data: { status: 'NOT_LEADER', leaderHint: 'S1' },
          },
          unless: { kind: 'restart' },
          text: prose`A has tried {peer} and is redirected to S1, which {peer} still considers the
            leader.`,
          label: 'Sent back to the stopped S1',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'stands', after: restarts },
          text: prose`{node} has heard from no leader for an election timeout and becomes a
            candidate in term {term}.`,
          label: 'Election timeout at last',
        },
        {
          when: { kind: 'fact', type: 'leads', after: restarts },
          text: '{node} is elected in term {term}, and commands are executed again.',
          soFar: '{node} is elected in term {term}, so commands can be executed again.',
          label: 'No leader until now',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'transfer',
      title: 'leadership transfer',
      kind: 'fixed',
      rule: prose`This is Raft with leadership transfer: the Operator first has S1 tell S2 to start
        an election at once, and stops S1 afterwards.`,
      ends: 'a new leader at once',
      expect: { ...always, 'no-leader-for-long': holds },
      story: [
        {
          when: requested,
          text: 'The operator asks S1 to transfer leadership to S2.',
          label: 'Transfer to S2 requested',
        },
        {
          when: { kind: 'send', node: 'S1', type: 'TimeoutNow' },
          text: 'S2’s log is up to date with S1’s, so S1 asks S2 to start an election immediately.',
          label: 'S2 is up to date',
        },
        {
          when: { kind: 'fact', node: 'S2', type: 'leads', after: requested },
          text: 'S2 is elected, and no server had to wait for a timeout.',
          label: 'S2 leads without a timeout',
          looksBeyond: true,
        },
        {
          when: restarts,
          text: 'S1 is no longer leader and can be restarted.',
          label: 'S1 stops as a follower',
        },
      ],
    },
  ],
};
