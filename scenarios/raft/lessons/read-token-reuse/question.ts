/**
 * Question: a read is pending at a deposed leader. What reply does the client get when the
 * partition heals?
 */
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const HEALED = { kind: 'heal' } as const;
const WRITTEN = { kind: 'end', node: 'C', why: 'ok', nth: 2 } as const;

const BY_NAME = 'named-by-the-caller';

export const question: Question = {
  stop: (run) => {
    const healed = run.first(HEALED);
    const soFar = healed ? run.before(healed) : run;
    return soFar.first({ kind: 'begin', node: 'B', after: WRITTEN }) ? healed : null;
  },

  ask(run) {
    const hasRetried = run.first({ kind: 'send', node: 'A', type: 'ClientQuery', nth: 2 }) !== null;
    const retry = hasRetried ? ', followed by A’s retry of an old read' : '';
    return {
      text: prose`While S1 was cut off, a new leader changed *x* from 1 to 2. B’s read then queued
        at S1${retry}. Now delayed messages arrive, perhaps with an ack for A’s first attempt.`,
      choices: [
        {
          text: 'S1 redirects B to another server',
          because: 'S1 learns that it is no longer leader.',
        },
        {
          text: 'S1 answers B with the value *1*',
          because: 'An ack confirms that S1 is leader.',
          violates: 'read-older-than-acknowledged',
        },
        {
          text: 'S1 answers B with the value *2*',
          because: 'S1 catches up before it replies.',
          whyNot: prose`S1 can learn of *2* only from a higher term, which makes it step down and
            redirect B.`,
        },
      ],
    };
  },
  order: [1, 2, 0],
  sampled,

  tell(run) {
    const received = run.first({ kind: 'deliver', node: 'B', type: 'ClientReply', after: HEALED });
    const reply = run.first({ kind: 'send', node: 'S1', peer: 'B', type: 'ClientReply' });
    const cause = reply ? findCause(reply, run) : null;
    const value = getField(received, 'response');
    const right = value === '' ? 0 : value === '1' ? 1 : 2;
    return {
      right,
      happened: [
        'B is asked to try another server.',
        'B reads the stale value *1*.',
        'B reads the new value *2*.',
      ][right]!,
      because:
        right === 1
          ? prose`${cause?.peer ?? ''} confirmed A’s first request long ago. That confirmation
            arrived only now, and counted for A’s retry and every read that had waited longer.`
          : prose`S1 saw a higher term before anything confirmed B’s read.`,
      decides: cause,
      label: right === 1 ? 'a stale confirmation' : 'a higher term',
      shows: received,
    };
  },

  often: (variant) =>
    variant === BY_NAME
      ? {
          ask: 'In how many of 100 runs does B read the stale value?',
          counts: [1],
          yes: 'gave B the stale value',
          no: 'did not',
        }
      : null,
};

/** Returns the message that S1 was handling when it sent this reply. */
function findCause(reply: TraceEvent, run: RunHistory): TraceEvent | null {
  return run.before(reply).last({ kind: 'deliver', node: 'S1' });
}
