/** Custom workloads: the validation of a user's object, and of whatever its functions return. */
import { isDeepStrictEqual } from 'node:util';
import { describeUnknownField, getFields, isObject } from '../../sim-core/base/text/fields.ts';
import type { Fields } from '../../sim-core/base/text/fields.ts';
import { canonical, type Json } from '../../sim-core/base/json.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { formatList } from '../../sim-core/base/text/format.ts';
import { isMarkedFinal } from '../../sim-core/checkers/workloads/results.ts';
import { callOnce, DEFAULT_TIMEOUT, FINAL } from './calls.ts';
import type { CustomOperation, CustomWorkload, MessageBody } from './custom-workload.ts';
import { listUnfinished, withholdPass } from './report.ts';
import type { Body, Call, Operation, TestWorkload, WorkloadCheck } from './workload.ts';

const MEMBERS = ['claim', 'generate', 'result', 'check', 'final', 'timeout'];
const OUTCOMES = ['holds', 'violated', 'unknown'] as const;
/** These errors describe the data, such as a missing key, so they answer a final request. */
const ANSWERS: readonly (number | null)[] = [20, 21, 22];
const REQUEST = 'a JSON object with a "type", such as { type: "read" }';

export function adaptWorkload(given: unknown): Result<TestWorkload> {
  const problem = findProblem(given);
  if (problem !== null) return err(problem);
  const custom = given as CustomWorkload;
  const { claim, final, timeout } = custom;
  return ok({
    claim,
    timeout: timeout === undefined ? DEFAULT_TIMEOUT : Math.ceil(timeout * 1000),
    isTimeoutGiven: timeout !== undefined,
    hasOwnErrors: true,
    createGenerator(draw) {
      let drawn = 0;
      const drawChecked = (count: number): number => {
        if (Number.isInteger(count) && count >= 1 && count <= 2 ** 32) return draw(count);
        throw new Error(`The workload called draw(${count}). Pass an integer from 1 to 2^32.`);
      };
      return () => {
        const body = toRequest(custom.generate(drawChecked, ++drawn));
        if (body === undefined) throw new Error(`The workload's generate must return ${REQUEST}.`);
        return { body };
      };
    },
    ...(final && { createFinal: () => ({ body: toRequest(final) ?? null, isFinal: true }) }),
    createClient: () => callOnce((request) => toCall(custom, request)),
    check: (history) => checkWithFinals(custom, history),
  });
}

function findProblem(given: unknown): string | null {
  if (typeof given !== 'object' || given === null)
    return 'A workload must be a name, or an object with claim, generate and check.';
  const { claim, generate, result, check, final, timeout }: Record<string, unknown> = Object(given);
  const isPlain = Object.getPrototypeOf(given) === Object.prototype;
  const extra = isPlain ? Object.keys(given).find((name) => !MEMBERS.includes(name)) : undefined;
  if (extra !== undefined) return describeUnknownField('A workload has no member', extra, MEMBERS);
  if (typeof claim !== 'string' || !/^[a-z][a-z\d-]{0,59}$/.test(claim))
    return "The workload's claim must be a short name in lower case, such as lock-is-exclusive.";
  if (typeof generate !== 'function') return "The workload's generate must be a function.";
  if (typeof check !== 'function') return "The workload's check must be a function.";
  if (result !== undefined && typeof result !== 'function')
    return "The workload's result must be a function.";
  if (final !== undefined && toRequest(final) === undefined)
    return `The workload's final must be ${REQUEST}.`;
  if (timeout !== undefined && !(typeof timeout === 'number' && timeout > 0 && timeout <= 3.6e6))
    return "The workload's timeout must be a positive number of milliseconds, up to an hour.";
  return null;
}

function toRequest(given: unknown): Body | undefined {
  const body = copyJson(given);
  return isObject(body) && typeof body['type'] === 'string' && body['type'] ? body : undefined;
}

/** Returns undefined unless the value is plain data. Undefined fields are omitted. */
function copyJson(value: unknown, depth = 0): Json | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined;
  if (typeof value !== 'object' || depth > 100) return undefined;
  const isArray = Array.isArray(value);
  if (!isArray && Object.prototype.toString.call(value) !== '[object Object]') return undefined;
  const entries: [string | number, Json][] = [];
  for (const [name, item] of isArray ? value.entries() : Object.entries(value)) {
    if (item === undefined && !isArray) continue;
    const copy = copyJson(item, depth + 1);
    if (copy === undefined) return undefined;
    entries.push([name, copy]);
  }
  return isArray ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

function toCall(custom: CustomWorkload, request: Fields): Call {
  const body = getFields(request['body'] ?? null);
  const { type, ...input } = body;
  return {
    body,
    name: String(type),
    input: Object.keys(input).length === 0 ? null : input,
    details: request['isFinal'] === true ? FINAL : {},
    read(reply) {
      const { type: _type, msg_id: _id, in_reply_to: _request, ...fields } = reply;
      if (custom.result === undefined) return ok(fields);
      const result = custom.result(toMessageBody(reply), toMessageBody(body));
      if (result === undefined) return err("the workload's result function rejects it");
      const value = copyJson(result);
      if (value !== undefined) return ok(value);
      throw new Error(
        "The workload's result must return JSON, or undefined for a malformed reply.",
      );
    },
  };
}

/** Returns a copy, because a request is used again in other runs. */
function toMessageBody(body: Body): MessageBody {
  return { ...structuredClone(body), type: String(body['type']) };
}

function toCustomOperation(operation: Operation): CustomOperation {
  const { name, input, outcome, value, code, lane: client, server, begun, ended } = operation;
  const { key = '', ...args } = structuredClone(getFields(input));
  return {
    name,
    key: typeof key === 'string' ? key : canonical(key),
    args,
    outcome,
    value,
    code,
    client,
    server,
    isFinal: isMarkedFinal(operation),
    begun,
    ended,
  };
}

/** The user's check does not say whether a violation could pass, so any violation may. */
function checkWithFinals(custom: CustomWorkload, history: readonly Operation[]): WorkloadCheck {
  const check = callCheck(custom, history);
  if (!history.some(isMarkedFinal)) return check;
  if (check.verdicts[0]?.outcome === 'violated')
    return {
      ...check,
      mayRecover: true,
      isViolatedEarlier: isViolatedEarlier(custom, history, check),
    };
  const answered = history.filter((one) => isMarkedFinal(one) && ANSWERS.includes(one.code));
  const nodes = listUnfinished(history).filter(
    (node) => !answered.some((one) => one.server === node),
  );
  if (nodes.length === 0) return check;
  const sentence = `The final request to ${formatList(nodes)} did not succeed.`;
  return { ...withholdPass(check, sentence), mayRecover: true, isUnanswered: true };
}

function isViolatedEarlier(
  custom: CustomWorkload,
  history: readonly Operation[],
  check: WorkloadCheck,
): boolean {
  try {
    const earlier = callCheck(
      custom,
      history.filter((one) => !isMarkedFinal(one)),
    );
    const [before, after] = [earlier, check].map(({ verdicts }) => verdicts[0]);
    if (before?.outcome !== 'violated' || !isDeepStrictEqual(before.witness, after?.witness))
      return false;
    return before.witness.length > 0 || earlier.sentence === check.sentence;
  } catch {
    // The check relies on the final requests.
    return false;
  }
}

function callCheck(custom: CustomWorkload, history: readonly Operation[]): WorkloadCheck {
  const { claim } = custom;
  const returned: unknown = custom.check(history.map(toCustomOperation));
  const { outcome: named, sentence, witness = [] }: Record<string, unknown> = Object(returned);
  const outcome = OUTCOMES.find((one) => one === named);
  if (outcome === undefined || typeof sentence !== 'string' || sentence === '')
    throw new Error(
      "The workload's check must return { outcome, sentence } without awaiting anything. " +
        'The outcome is "holds", "violated" or "unknown".',
    );
  const events = listEvents(witness, history);
  const premises = history.filter((one) => one.outcome === 'ok').length;
  return {
    verdicts: [{ claim, kind: 'always', outcome, sentence, witness: events, premises }],
    findings: [],
    sentence,
    warnings: [],
    figures: {},
  };
}

function listEvents(witness: unknown, history: readonly Operation[]): number[] {
  const known = new Set<unknown>(history.flatMap(({ begun, ended }) => [begun, ended]));
  const events = (Array.isArray(witness) ? witness : [null]).flatMap((item: unknown) => {
    const { begun, ended }: Record<string, unknown> = Object(item);
    return typeof item === 'number' ? [item] : [begun, ended];
  });
  if (!events.every((event) => known.has(event)))
    throw new Error(
      "The witness of the workload's check must be a list of operations from the history, or of " +
        'their begun and ended numbers.',
    );
  return [...new Set(events.map(Number))].sort((a, b) => a - b);
}
