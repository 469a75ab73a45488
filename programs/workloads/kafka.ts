/** The `kafka` workload: clients append to logs, poll them in order, and commit their offsets. */
import { getFields, type Fields } from '../../sim-core/base/text/fields.ts';
import { kafka } from '../../sim-core/checkers/workloads/kafka/check.ts';
import { getKind } from '../../sim-core/checkers/workloads/kafka/steps.ts';
import { isMarkedFinal, isOk } from '../../sim-core/checkers/workloads/results.ts';
import type { Warning } from '../../sim-core/checkers/workloads/workload.ts';
import type { Draw } from './draw.ts';
import { DEFAULT_TIMEOUT } from './calls.ts';
import { createKafkaClient } from './kafka-client.ts';
import { createKeyPool } from './key-pool.ts';
import { addServers, listUnfinished, nameServers, omitFindings } from './report.ts';
import { reportFinals } from './report.ts';
import type { Operation, TestWorkload, WorkloadCheck, WorkloadSettings } from './workload.ts';

const CLAIM = 'log-is-consistent';

/** Marks a run in which no list has a commit. That counts only if it is true of all runs. */
export const NO_LISTED_COMMIT: Warning = {
  kind: 'no-listed-commit',
  sentence:
    'Committed offsets were not tested: no list_committed_offsets returned an acknowledged ' +
    'commit. Store the offsets of commit_offsets, or raise --time-limit if you do.',
};

/** The number of keys with the latest sends that a client sometimes assigns at once. */
const RECENT_KEYS = 4;

export function createKafka(settings: WorkloadSettings): TestWorkload {
  return {
    claim: CLAIM,
    timeout: DEFAULT_TIMEOUT,
    createGenerator: (draw) => createGenerator(draw, settings),
    simplify({ type, keys }) {
      if (type !== 'assign' || !Array.isArray(keys) || keys.length < 2) return [];
      return keys.map((_, index) => ({ type, keys: keys.toSpliced(index, 1) }));
    },
    createFinal(requests) {
      const sends: Record<string, number> = {};
      for (const { type, key } of requests)
        if (type === 'send') sends[String(key)] = (sends[String(key)] ?? 0) + 1;
      return { type: 'drain', sends };
    },
    isFinalReadOnly: true,
    isUpdate: ({ name }) => name === 'send',
    createClient: createKafkaClient,
    check,
  };
}

/** As in Jepsen, one request in eight is an `assign`, and a third of those take several keys. */
function createGenerator(draw: Draw, settings: WorkloadSettings): () => Fields {
  const pool = createKeyPool(draw, settings);
  let recent: readonly string[] = [];
  return () => {
    if (draw(100) === 0) return { type: 'crash' };
    if (draw(8) === 0) {
      const keys = new Set([String(pool.drawKey()), ...(draw(3) === 0 ? recent : [])]);
      return { type: 'assign', keys: [...keys] };
    }
    if (draw(2) === 0) return { type: 'poll' };
    const { key, value } = pool.drawWrite();
    recent = [...new Set([String(key), ...recent])].slice(0, RECENT_KEYS);
    return { type: 'send', key: String(key), msg: value };
  };
}

function check(history: readonly Operation[]): WorkloadCheck {
  // A client keeps its offsets after a timeout, so a poll without a result has consumed nothing.
  const operations = history
    .filter((one) => !isAboutCommits(one) && (one.name !== 'poll' || isOk(one)))
    .map((one) => ({ ...one, process: one.lane }));
  const isDrained = history.some(isMarkedFinal) && listUnfinished(history).length === 0;
  const checked = omitFindings(
    kafka.check(operations, {}),
    isDrained ? [] : ['unseen-message'],
    '',
  );
  const warnings = [...checked.warnings, ...warnOfCommits(history)];
  const result = nameServers({ ...checked, warnings }, history);
  return reportFinals(
    { claim: CLAIM, checker: kafka, request: 'poll', missing: 'unseen-message' },
    result,
    history,
  );
}

function isAboutCommits(operation: Operation): boolean {
  const kind = getKind(operation);
  return kind === 'commit' || kind === 'list';
}

/** A wrong committed offset is a violation only if it makes a client skip a message. */
function warnOfCommits(history: readonly Operation[]): Warning[] {
  const { findings } = kafka.check(history.filter(isAboutCommits), {});
  const warnings = findings.map(({ type, sentence, witness }) => ({
    kind: type,
    sentence: `${addServers(sentence, history, witness)} Maelstrom accepts that.`,
  }));
  return history.some(listsCommit) ? warnings : [...warnings, NO_LISTED_COMMIT];
}

/** The offset 0 may also stand for no commit. */
function listsCommit(operation: Operation): boolean {
  if (getKind(operation) !== 'list' || !isOk(operation)) return false;
  return Object.values(getFields(operation.value)).some((offset) => Number(offset) > 0);
}
