/** The claims of the store's lessons, under faults that a viewer adds by hand. */
import { holdByHand } from '../testing/by-hand.ts';
import { SCENARIOS } from './scenarios.ts';

holdByHand(SCENARIOS, {
  'exactly-once': 'a call is lost, and its client does not send it again',
  'conflict-refused': 'the call that would have been refused is lost',
  'cas-loop-ends': 'a client has no answer, and gives up',
  'reopen-completes': 'the call that would have opened another stream is lost',
  'every-loss-is-noticed': 'the answer that would have told of the loss is lost',
  'letter-lost': 'the answer with the letters is lost',
  'lock-never-free': 'a client has the lock and was not told, or the server forgot when it expires',
  'removed-anothers-lock': 'a client that had no answer removes again',
  'refused-by-own-put': 'a client has forgotten its put, or was not told',
  'told-exists-by-own-put': 'a client that restarts has forgotten its put',
  'client-knows-in-the-end': 'a client that restarts has forgotten its put',
  found: 'the question that a client asks the ring is lost',
  'writes-do-not-wait': 'the question that a client asks the ring is lost',
});
