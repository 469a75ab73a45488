/** Question: the leader acknowledges a write and crashes. Does the next leader have it? */
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { replayLogs, serversWriting } from '../logs.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'crash' },

  ask: ({ parameters }) => ({
    text: prose`The leader of ${String(parameters['servers'])} servers has just acknowledged a
      write, and now crashes for good. Its last messages may reach only some of the followers, or
      none.`,
    choices: [
      { text: 'The next leader has the write', because: 'The write was acknowledged.' },
      {
        text: 'The next leader lacks the write',
        because: 'Only the crashed server is sure to have it.',
        violates: 'committed-entry-lost',
      },
      {
        text: 'The write returns when the old leader restarts',
        because: 'It is still on the old leader’s disk.',
      },
      {
        text: 'No next leader can be elected',
        because: 'The followers’ logs no longer agree.',
        whyNot: prose`A majority is still up, and all of them can vote for the one whose log is most
          up to date.`,
      },
    ],
  }),
  order: [3, 0, 1],
  sampled,

  tell(run) {
    const crash = run.first({ kind: 'crash' });
    const value = crash ? getLastAckedValue(run.before(crash)) : '';
    const next = run.first({ kind: 'fact', type: 'leads', after: { kind: 'crash' } });
    const holders = serversWriting(value, replayLogs(next ? run.before(next) : run));
    const name = next?.node ?? '';
    const hasValue = holders.includes(name);
    const count = holders.length;
    return {
      right: hasValue ? 0 : 1,
      happened: `${name} is now leader and ${hasValue ? 'has' : 'lacks'} the write of *${value}*.`,
      because:
        run.variant !== 'after-one'
          ? prose`The write was acknowledged only when enough servers had it. A server without the
            write can no longer win an election.`
          : count === 1
            ? 'Only the crashed leader had the value. That leader had not waited for the others.'
            : hasValue
              ? `${count} servers had it, and ${name} was one of them.`
              : `${count} servers had it, but not ${name}, which was elected anyway.`,
      decides: next,
      label: `${name} is elected`,
      shows: next,
      measure: value === '' ? null : count,
    };
  },

  often: (variant) =>
    variant === 'after-one'
      ? {
          ask: 'In how many of 100 runs is the value lost?',
          counts: [1],
          yes: 'lost the value',
          no: 'kept the value',
          by: { title: 'Servers that had the value, including the crashed leader', unit: 'times' },
        }
      : null,
  next: {
    ask: 'Which guarantee is violated?',
    answer:
      'Raft’s guarantee that every leader has everything that was acknowledged. This leader ' +
      'acknowledged too early.',
  },
};

function getLastAckedValue(run: RunHistory): string {
  const ok = run.last({ kind: 'send', type: 'ClientReply', data: { status: 'OK' } });
  return getField(ok, 'response');
}
