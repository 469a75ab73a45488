/**
 * Elle's short histories of transactions, which may omit the processes or the invocations. The
 * missing parts are filled in, so that the rest of the reader sees an ordinary history.
 */
import { canonical } from '../../../base/json.ts';
import { ok, type Result } from '../../../base/result.ts';
import { isTransaction } from '../../../checkers/transactions/steps.ts';
import { refuseUnnamed, type Entries, type Entry } from '../entries.ts';

export function completeEntries(read: Entries): Result<Entries> {
  const unnamed = read.entries.find(({ process }) => process === '');
  const isInvoked = read.entries.some(({ type, isNemesis }) => type === 'invoke' && !isNemesis);
  if (isInvoked && !unnamed) return ok(read);
  const clients = read.entries.filter(({ isNemesis }) => !isNemesis);
  const isShort =
    clients.length > 0 &&
    clients.every(({ value, process }) => isTransaction(value) && (process === '') === !!unnamed);
  if (!isShort) return unnamed ? refuseUnnamed(unnamed) : ok(read);
  const invoked = isInvoked ? read : addInvocations(read);
  return ok(unnamed ? addProcesses(invoked) : invoked);
}

function addInvocations(read: Entries): Entries {
  const entries = read.entries.flatMap((entry): Entry[] =>
    entry.isNemesis ? [entry] : [{ ...entry, type: 'invoke', error: null }, entry],
  );
  const notice = 'The history has no invocations, so each transaction is drawn at its completion.';
  return { ...read, entries, notices: [...read.notices, notice], lacksInvocations: true };
}

/** A completion belongs to the open invocation with the same steps. Idle processes are reused. */
function addProcesses(read: Entries): Entries {
  const open = new Map<string, string[]>();
  const idle: string[] = [];
  let processes = 0;
  let ambiguous = 0;
  const entries = read.entries.map((entry) => {
    if (entry.isNemesis) return entry;
    const signature = describeSteps(entry);
    const candidates = open.get(signature) ?? [];
    open.set(signature, candidates);
    const isInvocation = entry.type === 'invoke';
    if (!isInvocation && candidates.length > 1) ambiguous ||= entry.line;
    const process = (isInvocation ? idle.pop() : candidates.shift()) ?? String(processes++);
    if (isInvocation) candidates.push(process);
    else if (entry.type !== 'info') idle.push(process);
    return { ...entry, process };
  });
  const notice = 'The entries have no process, so the lanes are guessed.';
  const sentence =
    `The completion on line ${ambiguous} fits several invocations. ` +
    'Give each entry its :process.';
  const gap = { sentence, undermines: 'both', isAboutTime: true } as const;
  const gaps = ambiguous ? [...read.gaps, gap] : read.gaps;
  return { ...read, entries, notices: [...read.notices, notice], gaps, lacksProcesses: true };
}

/** Leaves out what the reads returned. */
function describeSteps({ value }: Entry): string {
  const steps = isTransaction(value) ? value : [];
  return canonical(steps.map((step) => (/^:?r/.test(String(step[0])) ? step.slice(0, 2) : step)));
}
