/** The `g-counter` and `pn-counter` workloads: at the end, every node has the sum of all adds. */
import type { Fields } from '../../sim-core/base/text/fields.ts';
import { pnCounter } from '../../sim-core/checkers/workloads/counters.ts';
import { isMarkedFinal, isOk } from '../../sim-core/checkers/workloads/results.ts';
import type { Finding } from '../../sim-core/checkers/workloads/workload.ts';
import type { Draw } from './draw.ts';
import { ACKNOWLEDGEMENT, callOnce, DEFAULT_TIMEOUT, expectField } from './calls.ts';
import { FINAL_READ, isInteger, toRead } from './calls.ts';
import { findServer, omitFindings, reportFinals } from './report.ts';
import type { Call, Operation, TestWorkload, WorkloadCheck } from './workload.ts';

const CLAIM = 'counter-converges';
const VALUE = expectField('value', 'an integer', (value) => (isInteger(value) ? value : undefined));

export function createCounter(leastDelta: number): TestWorkload {
  return {
    claim: CLAIM,
    timeout: DEFAULT_TIMEOUT,
    createGenerator: (draw) => () => drawRequest(draw, leastDelta),
    createFinal: () => FINAL_READ,
    isFinalReadOnly: true,
    isUpdate,
    createClient: () => callOnce(toCall),
    check,
  };
}

/** Maelstrom draws ten deltas and ten reads alike, and skips the deltas that are too low. */
function drawRequest(draw: Draw, leastDelta: number): Fields {
  const delta = leastDelta + draw(15 - leastDelta);
  return delta < 5 ? { type: 'add', delta } : { type: 'read' };
}

function toCall(request: Fields): Call {
  if (request['type'] === 'read') return toRead(request, VALUE);
  return { body: request, name: 'add', input: request['delta'] ?? null, ...ACKNOWLEDGEMENT };
}

function isUpdate({ name, input }: Operation): boolean {
  return name === 'add' && input !== 0;
}

function check(history: readonly Operation[]): WorkloadCheck {
  const checked = pnCounter.check(history, {});
  // Without final reads, the checker would take other reads for them.
  const result = omitFindings(checked, history.some(isMarkedFinal) ? [] : ['wrong-final-read'], '');
  const nameServer = (finding: Finding): Finding => {
    const { sentence, culprit } = finding;
    const server = findServer(history, culprit);
    const named = sentence
      .replace(`${culprit.lane}'s final read`, `The final read of ${server}`)
      .replace(new RegExp(`^${culprit.lane} read \\S+(?=,)`), `$& from ${server}`);
    const isFinal = finding.type === 'wrong-final-read';
    return { ...finding, sentence: named, ...(isFinal && { title: `${server}’s total is wrong` }) };
  };
  const findings = result.findings.map(nameServer);
  // A node that always reads 0 is right until an add is acknowledged.
  const isIdle = findings.length === 0 && !history.some((one) => isUpdate(one) && isOk(one));
  return reportFinals(
    { claim: CLAIM, checker: pnCounter, request: 'read', missing: 'wrong-final-read' },
    { ...result, findings, premises: isIdle ? 0 : result.premises },
    history,
  );
}
