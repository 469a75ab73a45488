/** Question: how many workers get the first broadcast after the sleep. */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WORKERS = ['worker_1', 'worker_2'];

export const question: Question = {
  // Stopping any later would reveal the order in which the processes wake up.
  stop: { kind: 'step', enters: 'sleeping' },

  ask: () => ({
    text: prose`The three processes start within 0.7 s, in any order, and each polls on its own
      schedule. The master broadcasts its message once.`,
    choices: [
      { text: 'Both workers get the message', because: 'By then all must be ready.' },
      {
        text: 'Exactly one worker gets the message',
        because: 'One of them is ready first.',
        violates: 'broadcast-is-missed',
      },
      {
        text: 'Neither worker gets the message',
        because: 'The workers are still asleep.',
        violates: 'broadcast-is-missed',
      },
    ],
  }),
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const got = WORKERS.filter((node) => {
      return run.first({ kind: 'begin', node, type: 'work', data: { tag: 'begin' } });
    });
    const awake = run.first({ kind: 'end', node: 'master', type: 'Proxy' });
    const last = run.events.findLast(({ kind, node, type }) => {
      return kind === 'end' && type === 'Proxy' && WORKERS.includes(node);
    });
    const by = formatGap(awake, last ?? null);
    const isLate = (timeFrom(awake, last ?? null) ?? 0) > 0;
    const isAll = got.length === WORKERS.length;
    return {
      right: 2 - got.length,
      happened: isAll
        ? 'Both workers got the message.'
        : `${got[0] ? `Only ${got[0]}` : 'Neither worker'} got the message.`,
      because: !isAll
        ? prose`A worker subscribes when it wakes up, and the last one woke up ${by}
          ${isLate ? 'after' : 'before'} the master${isLate ? '' : ', which was too late'}. All
          sleep for the same time, so the outcome depends on who discovers the others first.`
        : run.variant === 'handshake'
          ? 'A worker that replies has subscribed, and the master waited for those replies.'
          : prose`This time the master woke up last, ${by} after the workers. They had
              subscribed by then.`,
      decides: awake,
      label: 'The master is awake',
      shows: isAll ? run.last({ kind: 'begin', type: 'work' }) : (last ?? null),
      measure: measureLead(run),
    };
  },

  often: (variant) =>
    variant === 'handshake'
      ? null
      : {
          ask: 'In how many of 100 runs does a worker miss the message?',
          counts: [1, 2],
          yes: 'did not reach both workers',
          no: 'reached both workers',
          by: { title: 'Master’s wake-up, relative to the last worker’s', unit: 'ms' },
        },
};

/** Returns the master's wake-up relative to the last worker's, or null if a node never wakes. */
function measureLead(run: RunHistory): number | null {
  const findWakeUp = (node: string) => run.first({ kind: 'end', node, type: 'Proxy', why: 'ok' });
  const leads = WORKERS.flatMap((node) => timeFrom(findWakeUp(node), findWakeUp('master')) ?? []);
  return leads.length < WORKERS.length ? null : Math.min(...leads);
}
