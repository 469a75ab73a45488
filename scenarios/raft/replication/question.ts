/** The leader has said ok, and dies. What does the next one have? */
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { logsIn, serversWriting } from '../logs.ts';

export const question: Question = {
  stop: { kind: 'crash' },

  ask(run) {
    const value = lastOk(run);
    return {
      text: prose`The leader has just told A ok for *${value}*, and dies now. Will the next leader
        have this value?`,
      choices: [
        { text: 'yes', because: 'A was told ok.' },
        { text: 'no', because: 'It was on the dead server alone.' },
        { text: 'not before the dead one is back', because: 'It is still on its disk.' },
      ],
    };
  },

  tell(run) {
    const death = run.first({ kind: 'crash' });
    const value = death ? lastOk(run.before(death)) : '';
    const next = run.first({ kind: 'fact', type: 'leads', after: { kind: 'crash' } });
    const having = serversWriting(value, logsIn(next ? run.before(next) : run));
    const name = next?.node ?? '';
    const hasIt = having.includes(name);
    const count = having.length;
    return {
      right: hasIt ? 0 : 1,
      happened: `${name} leads now, and ${hasIt ? 'has' : 'does not have'} *${value}*.`,
      because:
        run.variant !== 'after-one'
          ? prose`A was told ok only when enough servers had it. No server can be elected now that
            does not.`
          : count === 1
            ? 'Only the dead leader had it. It had not waited for the others.'
            : hasIt
              ? `${count} servers had it, and ${name} was one of them.`
              : `${count} servers had it, but not ${name}. It was elected all the same.`,
      decides: next,
      label: `${name} is elected`,
      shows: next,
      measure: count,
    };
  },

  often: (variant) =>
    variant === 'after-one'
      ? {
          ask: 'In how many of 100 runs is the value lost?',
          counts: [1],
          yes: 'lost the value',
          no: 'kept the value',
          by: { title: 'How many servers had it, the dead leader included', unit: 'times' },
        }
      : null,
  next: {
    ask: 'Which guarantee is violated?',
    answer: 'Raft’s: each leader has all that was acknowledged. This one had said ok too soon.',
  },
};

function lastOk(run: Played): string {
  const ok = run.last({ kind: 'send', type: 'ClientReply', data: { status: 'OK' } });
  return saidIn(ok, 'response');
}
