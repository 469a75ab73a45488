/**
 * Echo: each reply has the payload of its request. Maelstrom records the reply's whole body, with
 * the payload in the field `echo`. A bare payload is accepted too.
 *
 *     p0 |- echo "a", returns {echo: "b"} -|     a wrong reply
 */
import { toIdentity } from '../models/model.ts';
import { countLarge } from '../../base/text/format.ts';
import { isObject } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { conclude, formatJson, isOk, Violations } from './results.ts';
import type { Workload, WorkloadOperation, WorkloadResult } from './workload.ts';

export const echo: Workload = {
  name: 'echo',
  noun: 'an echo server',
  property: 'Every reply has the payload of its request.',
  source: 'Maelstrom, doc/workloads.md, Echo',
  fits: ({ name }) => name === 'echo',
  isRecognised: (operations) => operations.length > 0,
  check: checkEchoes,
};

function checkEchoes(operations: readonly WorkloadOperation[]): WorkloadResult {
  const violations = new Violations(['wrong-echo']);
  const answered = operations.filter(isOk);
  for (const call of answered) {
    const sent = toIdentity(call.input);
    const payload = getPayload(call.value);
    if (toIdentity(payload) === sent || toIdentity(call.value) === sent) continue;
    violations.add('wrong-echo', () => ({
      title: 'An echo is wrong',
      sentence: `${call.lane} sent ${formatJson(call.input)} and received ${formatJson(payload)}.`,
      culprit: call,
    }));
  }
  const wrong = violations.count('wrong-echo');
  const unanswered = operations.length - answered.length;
  const replies = countLarge(answered.length, 'reply');
  const warning =
    `${countLarge(unanswered, 'request')} failed or got no reply. ` +
    'Maelstrom rejects such a run, although no reply is wrong.';
  return conclude(violations.list(), {
    sentence: `Every reply has the payload of its request (${replies}).`,
    extent: `${countLarge(wrong, 'reply')} of ${answered.length} had the wrong payload.`,
    premises: answered.length,
    witness: answered.slice(-1),
    warnings: unanswered > 0 && wrong === 0 ? [{ kind: 'unanswered', sentence: warning }] : [],
    figures: { replies: answered.length, wrong, unanswered },
  });
}

function getPayload(reply: Json): Json {
  return isObject(reply) && reply['echo'] !== undefined ? reply['echo'] : reply;
}
