/** News that needs no answer: does the call wait for one? */
import { apart } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const tells = { kind: 'send', node: 'master', type: 'news' } as const;

const HOW: Readonly<Record<string, string>> = {
  send: 'worker_1 some news with `send`, and needs no answer',
  isend: 'worker_1 some news with `isend`, and needs no answer',
  answered: 'worker_1 some news with `send`, and worker_1 will answer',
  ibroadcast: 'all workers some news with `ibroadcast`, and needs no answer',
};

export const question: Question = {
  stop: tells,

  ask: ({ variant }) => ({
    text: prose`The master tells ${HOW[variant] ?? ''}. When will it begin its own
      work?`,
    choices: [
      { text: 'at once', because: 'There is nothing to wait for.' },
      { text: 'when worker_1 has read the news', because: 'Then it knows that it has arrived.' },
      { text: 'never', because: 'The call waits for an answer all the same.' },
    ],
  }),

  tell(run) {
    const told = run.first(tells);
    const own = run.first({ kind: 'begin', node: 'master', type: 'work' });
    const read = run.first({ kind: 'end', node: 'worker_1', type: 'work' });
    if (!own) {
      return {
        right: 2,
        decides: read,
        label: 'worker_1 does not answer',
        shows: null,
        happened: 'The master never begins its own work.',
        because: prose`\`send\` always waits for an answer, whatever kind of message it is. worker_1
          has read the news, and does not answer.`,
      };
    }
    const waited = own.index > (read?.index ?? 0);
    return {
      right: waited ? 1 : 0,
      decides: own,
      shows: own,
      label: waited ? 'The answer is there' : 'The call has returned',
      happened: waited ? 'The master waited for the answer.' : 'The master went on at once.',
      because: waited
        ? prose`\`send\` returned with worker_1’s answer, after ${apart(told, own)}. So the master
            knows that the news was read.`
        : prose`A call with an *i* in front returns at once. The news was still on its way, and the
            master will not know whether it arrived.`,
    };
  },
};
