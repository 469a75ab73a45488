/** A leader that has to restart: how long do clients wait? */
import {
  A_COMMAND_COMMITS,
  LONGEST_WAIT,
  NO_LEADER_FOR_LONG,
  SAFETY,
  STILL_ANSWERS,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const restarts = { kind: 'crash', node: 'S1' } as const;
const asked = { kind: 'begin', node: 'Operator' } as const;

const always = { ...safe, 'still-answers': holds, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/handing-over',
  title: 'A leader has to restart',
  alsoCalled: [
    'leadership transfer',
    'TimeoutNow',
    'rolling update',
    'graceful shutdown',
    'maintenance',
  ],
  theme: 'consensus',
  question: 'S1 leads, and needs an update. How long do its clients wait?',
  source: raftThesis('Section 3.10'),
  text: [
    prose`Raft goes on without S1, but not at once. The others cannot know that S1 is restarting.
      They wait for an election time-out, as if it had died, and only then elect another leader.
      Until then no command is carried out, and A is sent back to S1 by servers that still take it
      for the leader.`,
    prose`An operator who knows that S1 is going to restart can have it *hand over* first. S1 takes
      no more commands, sends S2 what is still missing in its log, and then tells it to stand for
      election now. To the other servers it looks as if S2’s time-out had been very short. So the
      rules of elections need no exception, and S1 can restart as a follower.`,
    prose`If S2 does not win, because it dies, say, S1 goes on leading after an election time-out.
      Then the operator can try another server.`,
  ],
  advice: prose`This brief unavailability can be avoided by having the leader transfer its
    leadership to another server before it steps down.`,
  challenge: prose`Just restart S1, but make it very fast: 20 ms. Why does A wait for so much longer
    than that?`,
  goal: {
    variant: 'restart',
    by: { down: [20, 50] },
    shows: [{ violated: 'no-leader-for-long' }],
    why: prose`A server that starts is a follower, even if it was the leader before. So S1 was back
      soon, but it waited for an election time-out like the others.`,
  },
  seed: 1,
  parameters: [
    { name: 'down', title: 'S1 restarts within', unit: 'ms', least: 20, most: 2000, usual: 600 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply', 'TransferLeadership', 'TimeoutNow', 'RequestVote'],
    holds: [{ name: 'leader', part: 'raft', path: ['leaderId'] }],
  },
  claims: [NO_LEADER_FOR_LONG, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  measures: [LONGEST_WAIT],
  pairs: [
    {
      name: 'shorter-silence',
      sentence: 'If the leader hands over first, its client waits for less time.',
      measure: 'longest-wait',
      less: 'transfer',
      than: 'restart',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'restart',
      title: 'just restart',
      ends: 'no leader for an election time-out',
      expect: { ...always, 'no-leader-for-long': breaks },
      story: [
        { when: restarts, text: 'S1 stops, to be restarted. The others are not told.' },
        {
          when: {
            kind: 'deliver',
            node: 'A',
            type: 'ClientReply',
            after: restarts,
            data: { status: 'NOT_LEADER', leaderHint: 'S1' },
          },
          unless: { kind: 'restart' },
          text: 'A has asked another server, and is sent back to S1: that still counts as the leader.',
        },
        {
          when: { kind: 'fact', type: 'stands', after: restarts },
          text: 'A server has not heard from S1 for an election time-out, and stands for election.',
        },
        {
          when: { kind: 'fact', type: 'leads', after: restarts },
          text: 'There is a leader again, and commands are carried out.',
        },
      ],
    },
    {
      id: 'transfer',
      title: 'hand over first',
      ends: 'the next leader is there at once',
      expect: { ...always, 'no-leader-for-long': holds },
      story: [
        { when: asked, text: 'The operator asks S1 to hand over to S2.' },
        {
          when: { kind: 'send', node: 'S1', type: 'TimeoutNow' },
          text: 'S2’s log has all that S1’s has. S1 tells it to stand for election now.',
        },
        {
          when: { kind: 'fact', node: 'S2', type: 'leads', after: asked },
          text: 'S2 is elected, and no server had to wait for a time-out.',
        },
        { when: restarts, text: 'S1 no longer leads, and can be restarted.' },
      ],
    },
  ],
};
