/** A leader behind a wall, with too few others. What does it say to its client? */
import { apart } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'A', nth: 2 },

  ask: () => ({
    text: prose`S1 leads, but a wall has cut it off from three of the five servers. A asks S1 to
      write *2*. What will A be told while the wall stands?`,
    choices: [
      { text: 'ok', because: 'S1 is the leader.' },
      { text: 'that it has failed', because: 'S1 has no majority.' },
      { text: 'nothing', because: 'S1 waits for the others.' },
      { text: 'to ask another server', because: 'S1 notices that it is cut off.' },
    ],
  }),

  tell(run) {
    const falls = run.first({ kind: 'heal' });
    const soFar = falls ? run.before(falls) : run;
    const asked = run.first({ kind: 'begin', node: 'A', nth: 2 });
    const end = soFar.first({ kind: 'end', node: 'A', nth: 2 });
    const sentAway = soFar.first({
      kind: 'deliver',
      node: 'A',
      type: 'ClientReply',
      data: { status: 'NOT_LEADER' },
      after: { kind: 'begin', node: 'A', nth: 2 },
    });
    const resigns = soFar.first({ kind: 'fact', node: 'S1', type: 'resigns' });
    const right = end ? (end.why === 'ok' ? 0 : 1) : sentAway ? 3 : 2;
    return {
      right,
      happened: ['Ok.', 'That it has failed.', 'Nothing.', 'To ask another server.'][right]!,
      because: sentAway
        ? prose`S1 had not heard from a majority for too long, and stepped down. It does not say
          “failed”: it cannot know that.`
        : prose`For all S1 knows, the others are only slow, and so it waits for them. No answer is
          not a no.`,
      decides:
        resigns ??
        run.first({
          kind: 'fact',
          node: 'S1',
          type: 'appended',
          after: { kind: 'begin', node: 'A', nth: 2 },
        }),
      label: resigns
        ? `S1 steps down, after ${apart(asked, resigns)}`
        : 'in its log, and no further',
      shows: sentAway ?? end ?? falls,
    };
  },

  next: {
    ask: 'Whose promise is broken?',
    answer: 'None. A was never told anything that is not true.',
  },
};
