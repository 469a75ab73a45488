/** Pairing of invocations with completions, and the lanes of the resulting operations. */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import { isEqualJson, isList } from '../../../checkers/models/model.ts';
import type { WorkloadOperation } from '../../../checkers/workloads/workload.ts';
import type { Gap } from '../checkable.ts';
import type { Entry } from '../entries.ts';

/** An invocation and its completion, with their positions among the entries. */
export interface Call {
  readonly invocation: Entry;
  readonly start: number;
  completion: Entry | null;
  /** -1 without a completion. */
  end: number;
}

/** Returns the clients' calls in order of invocation. The remaining entries describe faults. */
export function pairEntries(entries: readonly Entry[]): Result<Call[]> {
  const calls: Call[] = [];
  const open = new Map<string, Call | null>();
  for (let position = 0; position < entries.length; position++) {
    const entry = entries[position]!;
    const { process, type, isNemesis } = entry;
    const call = open.get(process);
    if (type === 'invoke') {
      if (isNemesis) continue;
      if (call) {
        const earlier = `the one on line ${call.invocation.line} has not completed`;
        return refuse(entry, `invokes an operation, but ${earlier}. Use a new process number.`);
      }
      const invoked = { invocation: entry, start: position, completion: null, end: -1 };
      calls.push(invoked);
      open.set(process, invoked);
    } else if (call) {
      call.completion = entry;
      call.end = position;
      open.set(process, null);
    } else if (type !== 'info' && !isNemesis) {
      return refuse(
        entry,
        'completes an operation that it has not invoked. Add the “invoke” entry.',
      );
    }
  }
  return ok(calls);
}

function refuse({ line, process }: Entry, problem: string): Result<never> {
  return err(withLine(line, `process ${quoted(process)} ${problem}`));
}

/** @param unpaired the entries that belong to no call */
export function listMismatches(calls: readonly Call[], unpaired: readonly Entry[]): Gap[] {
  const gaps: Gap[] = [];
  const { invocation, completion } = calls.find(isMismatched) ?? {};
  if (invocation && completion) {
    const describe = ({ name, key, line }: Entry): string =>
      `${quoted(name)}${key === null ? '' : ` of ${quoted(key)}`} on line ${line}`;
    const sentence =
      `The completion, ${describe(completion)}, does not match its invocation, ` +
      `${describe(invocation)}. The check follows the invocation. Make the two agree.`;
    gaps.push({ sentence, undermines: 'both', line: invocation.line });
  }
  const keyless = calls.find((call) => !hasKey(call) && mayMatter(call));
  if (keyless && calls.some(hasKey)) {
    const { line } = keyless.invocation;
    const sentence =
      `The operation on line ${line} has no :key, but others do. ` +
      'It was checked as an operation on a separate object. Give it a key.';
    gaps.push({ sentence, undermines: 'both', line });
  }
  const strays = unpaired.filter(({ isNemesis }) => !isNemesis);
  const names = new Set(strays.length > 0 ? calls.map((call) => call.invocation.name) : []);
  const known = strays.filter(({ name }) => names.has(name));
  const update = known.find(({ name }) => !QUERIES.has(name));
  const stray = update ?? known[0];
  if (stray) {
    const { name, line } = stray;
    const sentence = `The ${quoted(name)} on line ${line} has no invocation, and was not checked.`;
    // Its outcome is unknown, so it could explain a result, but never contradict one.
    gaps.push({ sentence, undermines: update && 'violated' });
  }
  return gaps;
}

/** The operations that change nothing. */
const QUERIES: ReadonlySet<string> = new Set(['read', 'get']);

function mayMatter({ invocation, completion }: Call): boolean {
  if (completion?.type === 'ok') return true;
  return completion?.type !== 'fail' && !QUERIES.has(invocation.name);
}

function hasKey({ invocation, completion }: Call): boolean {
  return (invocation.key ?? completion?.key ?? null) !== null;
}

function isMismatched({ invocation: { name, key }, completion }: Call): boolean {
  if (!completion) return false;
  const isRenamed = completion.name !== name && (completion.fields['f'] ?? null) !== null;
  return isRenamed || (key !== null && (completion.key ?? key) !== key);
}

/** The operations whose invocation's value is only a placeholder for the result. */
export const READS: ReadonlySet<string> = new Set(['read', 'get', 'dequeue']);

/** The operations of Elle and of Kafka's tests, whose value is a list of steps. */
export const STEP_LISTS: ReadonlySet<string> = new Set(['txn', 'send', 'poll']);

/** False if the completion only repeats the invocation's value. */
export function hasResult({ name, outcome, input, value }: WorkloadOperation): boolean {
  return outcome === 'ok' && (READS.has(name) || (value !== null && !isEqualJson(input, value)));
}

export function isPair(value: Json): value is readonly [Json, Json] {
  return isList(value) && value.length === 2;
}

interface Process {
  readonly name: string;
  readonly first: Call;
  last: Call;
}

/** Bounds the search for the number of workers, so that it stays linear. */
const MAX_WORKERS = 1000;

/** Above this number of lanes, processes share a lane whenever their calls do not interleave. */
const MAX_LANES = 200;

/**
 * Returns the lane of each process, in the lanes' order. After an `:info`, Jepsen's worker p
 * continues as process p + c. The file does not state c, so the least c that fits is used. A lane
 * is named after its first process.
 */
export function assignLanes(calls: readonly Call[], hasWorkers: boolean): Map<string, string> {
  const byName = new Map<string, Process>();
  for (const call of calls) {
    const { process: name } = call.invocation;
    const known = byName.get(name);
    if (known) known.last = call;
    else byName.set(name, { name, first: call, last: call });
  }
  const processes = [...byName.values()];
  const names = [...byName.keys()];
  if (!names.every((name) => /^(?:0|[1-9]\d{0,14})$/.test(name))) {
    return new Map(names.map((name) => [name, name]));
  }
  let workers = hasWorkers ? countWorkers(processes, isReplaced) : Infinity;
  if (Math.min(workers, names.length) > MAX_LANES) workers = countWorkers(processes, isSucceeded);
  const firsts = new Map<number, string>();
  const lanes = new Map<string, string>();
  for (const name of names.sort((a, b) => +a - +b)) {
    if (!firsts.has(+name % workers)) firsts.set(+name % workers, name);
    lanes.set(name, `p${firsts.get(+name % workers)}`);
  }
  return lanes;
}

/** True if one process's last call ended with `:info` before another's first call began. */
function isReplaced(last: Call, first: Call): boolean {
  return last.completion?.type === 'info' && last.end < first.start;
}

/** Old logs omit the `:info` of a process that crashed. */
function isSucceeded(last: Call, first: Call): boolean {
  return (last.completion ? last.end : last.start) < first.start;
}

/**
 * Returns `Infinity` if no number fits.
 * @param processes in the order of their first invocations
 */
function countWorkers(processes: readonly Process[], canFollow: typeof isReplaced): number {
  for (let workers = 1; workers <= MAX_WORKERS; workers++) {
    const latest = new Map<number, Call>();
    const fits = processes.every(({ name, first, last }) => {
      const before = latest.get(+name % workers);
      latest.set(+name % workers, last);
      return !before || canFollow(before, first);
    });
    if (fits) return workers;
  }
  return Infinity;
}
