/**
 * Question: a fourth server has just joined, and one of the first three crashes. How long does A
 * wait?
 */
import { formatGap, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const CRASH = { kind: 'crash', node: 'S3' } as const;

export const question: Question = {
  // The run stops right after the event that the question is about.
  stop: (run) => run.events[(run.first(CRASH)?.index ?? Infinity) + 1] ?? null,

  ask: () => ({
    text: prose`Leader S1 has been asked to add S4, and has begun to send it the log. Now a write
      from A arrives, and S3 crashes for good.`,
    choices: [
      {
        text: 'The write commits before it reaches S4',
        because: 'Two of the original three remain.',
      },
      {
        text: 'The write commits, but only after it reaches S4',
        because: 'S4 is needed for a majority.',
      },
      {
        text: 'The write cannot commit without S3',
        because: 'One of the voters is missing.',
        whyNot: 'S1, S2 and S4 are up, and they are a majority of either three voters or four.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const ack = run.first({ kind: 'end', node: 'A', why: 'ok', after: CRASH });
    const request = ack?.request ?? '';
    const begin = run.all({ kind: 'begin', node: 'A' }).find((one) => one.request === request);
    const committed = findEntryFacts(run, 'applied', request)[0];
    const copied = findEntryFacts(run, 'appended', request).find(({ node }) => node === 'S4');
    const isLate = (committed?.index ?? Infinity) > (copied?.index ?? Infinity);
    const right = ack === null ? 2 : isLate ? 1 : 0;
    return {
      right,
      happened: ack
        ? `A’s write is acknowledged after ${formatGap(begin ?? null, ack)}.`
        : 'A’s write is never acknowledged.',
      because: isLate
        ? prose`S4 is one of four voters, and three are needed. S1 and S2 had to wait until S4 had
          the log.`
        : prose`S4 receives the log as a learner and does not vote yet. S1 and S2 are two of
          three.`,
      decides: copied ?? null,
      label: 'S4 has the write too',
      shows: ack,
    };
  },

  next: {
    ask: 'Would it be better to add S4 before another server fails?',
    answer: prose`Yes. Until a new server has the log, adding it can only make things worse, because
      a majority becomes larger.`,
  },
};

/** Returns the servers' facts about the entry that holds this request. */
function findEntryFacts(
  run: RunHistory,
  type: 'appended' | 'applied',
  request: string,
): readonly TraceEvent[] {
  return run.all({ kind: 'fact', type }).filter(({ data }) => {
    const { command } = data as unknown as { readonly command: Command | null };
    return command !== null && `${command.clientId}#${command.sequenceNum}` === request;
  });
}

interface Command {
  readonly clientId: string;
  readonly sequenceNum: number;
}
