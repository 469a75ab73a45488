/** A message comes while the master waits for another one. */
import { timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const checksIn = { kind: 'deliver', node: 'master', type: 'check_in' } as const;
const asks = { kind: 'send', node: 'master', type: 'question' } as const;
const answer = { kind: 'deliver', node: 'master', type: 'answer' } as const;

export const question: Question = {
  // Before the master asks, and before worker_2 does.
  stop: (run) =>
    run.events.find(({ kind, node, type }) => {
      return kind === 'send' && (type === 'check_in' || (node === 'worker_1' && type === 'update'));
    }) ?? null,

  ask: () => ({
    text: prose`The master is going to ask worker_1 something, and worker_2 has a question for the
      master at about that time. When will the master answer worker_2?`,
    choices: [
      { text: 'after it has worker_1’s answer', because: 'It does one thing after the other.' },
      { text: 'as soon as it reads the question', because: 'It has nothing else to do.' },
      { text: 'never', because: 'It only looks for worker_1’s answer.' },
    ],
  }),

  tell(run) {
    const comes = run.first(checksIn);
    const handled = run.first({ kind: 'begin', node: 'master', type: 'on_check_in' });
    const [asked, answered] = [run.first(asks), run.first(answer)];
    const isMeanwhile = isBetween(comes, asked, answered);
    const measure = timeFrom(answered, comes);
    if (!handled) {
      return {
        right: 2,
        decides: comes,
        label: 'put aside',
        shows: answered,
        measure,
        happened: 'The master never answers worker_2.',
        because: prose`The question came while the master was waiting in \`send\` for worker_1’s
          answer. \`send\` reads all messages, and puts aside what is not that answer.`,
      };
    }
    const hasWaited = isMeanwhile && handled.index > (answered?.index ?? 0);
    return {
      right: hasWaited ? 0 : 1,
      decides: comes,
      shows: handled,
      measure,
      label: 'The master reads it at once',
      happened: 'The master answered as soon as it had read the question.',
      because:
        run.variant === 'one-loop'
          ? 'One loop reads all messages here, and has a handler for each.'
          : prose`The question came ${
              (comes?.index ?? 0) < (asked?.index ?? 0)
                ? 'before the master began to wait for worker_1'
                : 'when the master already had worker_1’s answer'
            }. Between the two it would have been put aside.`,
    };
  },

  often: (variant) =>
    variant === 'nested'
      ? {
          ask: 'In how many of 100 runs does worker_2 wait for ever?',
          counts: [2],
          yes: 'waited for ever',
          no: 'got an answer',
          by: { title: 'When worker_2’s question came, from worker_1’s answer', unit: 'ms' },
        }
      : null,
};

type Placed = { readonly index: number } | null;

function isBetween(event: Placed, from: Placed, until: Placed): boolean {
  const index = event?.index ?? 0;
  return index > (from?.index ?? Infinity) && index < (until?.index ?? Infinity);
}
