/**
 * Question: a read is pending at a deposed leader. What reply does the client get when the
 * partition heals?
 */
import { getField, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const HEALED = { kind: 'heal' } as const;
const WRITTEN = { kind: 'end', node: 'C', why: 'ok', nth: 2 } as const;

const BY_NAME = 'named-by-the-caller';
const NAMED = 'S1 matches confirmations by request ID, and an old one for A is in flight.';
const NUMBERED = 'S1 asks them to confirm its leadership in a new round.';

export const question: Question = {
  stop: (run) => {
    const healed = run.first(HEALED);
    const soFar = healed ? run.before(healed) : run;
    return soFar.first({ kind: 'begin', node: 'B', after: WRITTEN }) ? healed : null;
  },

  ask: ({ variant }) => ({
    text: prose`B reads *x* at S1. The others have a new leader, and C changed *x* from 1 to 2.
      ${variant === BY_NAME ? NAMED : NUMBERED} The network heals. What does B get?`,
    choices: [
      { text: 'try another server', because: 'S1 learns that it is no longer leader.' },
      { text: 'the value 1', because: 'A reply confirms that S1 is leader.' },
      { text: 'the value 2', because: 'S1 catches up before it replies.' },
    ],
  }),

  tell(run) {
    const received = run.first({ kind: 'deliver', node: 'B', type: 'ClientReply', after: HEALED });
    const reply = run.first({ kind: 'send', node: 'S1', peer: 'B', type: 'ClientReply' });
    const cause = reply ? findCause(reply, run) : null;
    const value = getField(received, 'response');
    const right = value === '' ? 0 : value === '1' ? 1 : 2;
    return {
      right,
      happened: ['Try another server.', 'The value 1.', 'The value 2.'][right]!,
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
