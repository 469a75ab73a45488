/** The `lin-kv` workload: reads, writes and compare-and-set on linearizable registers. */
import type { Fields } from '../../sim-core/base/text/fields.ts';
import { ms } from '../../sim-core/base/time.ts';
import type { HistoryOperation } from '../../sim-core/checkers/histories/history.ts';
import { groupBy } from '../../sim-core/checkers/linearizability/linearizability-parts.ts';
import { isList } from '../../sim-core/checkers/models/model.ts';
import { casRegister } from '../../sim-core/checkers/models/register.ts';
import type { RecordedVerdict } from '../../sim-core/formats/exchange/recording/recording.ts';
import { judgeKeys, toVerdicts } from '../../sim-core/formats/imports/history/judge.ts';
import type { KeyVerdict } from '../../sim-core/formats/imports/history/judge.ts';
import type { Draw } from './draw.ts';
import { ACKNOWLEDGEMENT, callOnce, expectAnything } from './calls.ts';
import { addServers } from './report.ts';
import type { Call, Operation, TestWorkload, WorkloadCheck } from './workload.ts';
import type { WorkloadSettings } from './workload.ts';

const CLAIM = 'linearizable';
const VALUES = 5;
const READ = { isReadOnly: true, absentCode: 20, ...expectAnything('value') };
const CAS = { ordinaryErrors: [20, 22], ...ACKNOWLEDGEMENT };

/** The cost of the search grows quickly with the unknown outcomes on one key. */
const REQUESTS_PER_KEY = 64;

const NOTHING_CHECKED: RecordedVerdict = {
  claim: CLAIM,
  kind: 'always',
  outcome: 'holds',
  sentence: 'No operation has a result that could be wrong.',
  witness: [],
  premises: 0,
};

export function createKeyValue({ latency, keyCount }: WorkloadSettings): TestWorkload {
  const keys = keyCount ?? 2;
  return {
    claim: CLAIM,
    timeout: ms(Math.max(1000, Math.ceil(10 * latency))),
    createGenerator(draw) {
      let drawn = 0;
      return () => drawRequest(draw, Math.floor(drawn++ / REQUESTS_PER_KEY) + draw(keys));
    },
    createClient: () => callOnce(toCall),
    check,
  };
}

function drawRequest(draw: Draw, key: number): Fields {
  const kind = draw(6);
  if (kind < 3) return { type: 'read', key };
  if (kind === 3) return { type: 'write', key, value: draw(VALUES) };
  return { type: 'cas', key, from: draw(VALUES), to: draw(VALUES) };
}

function toCall(body: Fields): Call {
  const { type, value = null, from = null, to = null } = body;
  const call = { body, name: String(type), key: String(body['key']) };
  if (type === 'read') return { ...call, input: null, ...READ };
  if (type === 'write') return { ...call, input: value, ...ACKNOWLEDGEMENT };
  return { ...call, input: [from, to], ...CAS };
}

/** Stops at the first key that is not linearizable, because explaining a violation is costly. */
function check(history: readonly Operation[]): WorkloadCheck {
  const judged: KeyVerdict[] = [];
  for (const operations of groupBy(toCalls(history), ({ key }) => key).values()) {
    judged.push(...judgeKeys({ model: casRegister, initial: {}, operations, notices: [] }, {}));
    if (judged.at(-1)?.outcome === 'violated') break;
  }
  const [worst = NOTHING_CHECKED] = toVerdicts(casRegister, judged);
  const sentence = addServers(worst.sentence, history, listConflicting(judged.at(-1), history));
  const isIdle = worst.outcome === 'holds' && !history.some(seesWrite);
  return {
    verdicts: [{ ...worst, claim: CLAIM, sentence, ...(isIdle && { premises: 0 }) }],
    findings: [],
    sentence,
    warnings: [],
    figures: { keys: judged.length },
  };
}

/** A store that keeps nothing can answer every other operation correctly. */
function seesWrite({ name, outcome, value }: Operation): boolean {
  return outcome === 'ok' && (name === 'cas' || (name === 'read' && value !== null));
}

/** Returns the operation that no order explains, and the earlier one that it contradicts. */
function listConflicting(
  verdict: KeyVerdict | undefined,
  history: readonly Operation[],
): Operation[] {
  if (!verdict?.culprit) return [];
  const { culprit, witness } = verdict;
  return history.filter(({ begun, ended }) => {
    return begun === culprit.begun || (ended < culprit.begun && witness.includes(ended));
  });
}

/** As in Maelstrom, a failed operation has no effect, and says nothing about the value. */
function toCalls(history: readonly Operation[]): HistoryOperation[] {
  const processes = new Map<string, number>();
  return history.flatMap(({ lane, process, name, key, input, outcome, value, begun, ended }) => {
    if (outcome === 'fail' || (outcome === 'info' && name === 'read')) return [];
    const [from = null, to = null] = isList(input) ? input : [];
    const number = processes.get(process) ?? processes.size;
    processes.set(process, number);
    return {
      node: lane,
      process: number,
      name,
      key,
      args: name === 'cas' ? { from, to } : name === 'write' ? { value: input } : {},
      request: '',
      begun,
      ended: outcome === 'ok' ? ended : Infinity,
      outcome,
      value,
      error: '',
      point: -1,
    };
  });
}
