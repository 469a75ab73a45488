/** The `txn-list-append` and `txn-rw-register` workloads: transactions at an isolation level. */
import type { Fields } from '../../sim-core/base/text/fields.ts';
import { formatList } from '../../sim-core/base/text/format.ts';
import { canonical, type Json } from '../../sim-core/base/json.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { isList } from '../../sim-core/checkers/models/model.ts';
import { createModelWorkload } from '../../sim-core/checkers/transactions/elle-models.ts';
import { findUnknownModel } from '../../sim-core/checkers/transactions/levels.ts';
import { listSteps } from '../../sim-core/checkers/transactions/steps.ts';
import type { Finding, Workload } from '../../sim-core/checkers/workloads/workload.ts';
import { callOnce, DEFAULT_TIMEOUT } from './calls.ts';
import { createKeyPool } from './key-pool.ts';
import { findServer, report } from './report.ts';
import type { Call, Operation, TestWorkload, WorkloadCheck } from './workload.ts';
import type { WorkloadSettings } from './workload.ts';

const CLAIM = 'transactions-are-isolated';

/** The most transactions that a sentence explains one by one. */
const MAX_NAMED = 4;

/** The function of a step that writes. */
type Write = 'append' | 'w';

export function createTransactions(write: Write, settings: WorkloadSettings): Result<TestWorkload> {
  const unknown = findUnknownModel(settings.consistencyModels);
  if (unknown) return err(unknown);
  const checker = createModelWorkload(settings.consistencyModels, {});
  return ok({
    claim: CLAIM,
    timeout: DEFAULT_TIMEOUT,
    createGenerator(draw) {
      const pool = createKeyPool(draw, settings);
      const drawStep = (): Json => {
        if (draw(2) === 0) return ['r', pool.drawKey(), null];
        const { key, value } = pool.drawWrite();
        return [write, key, value];
      };
      return () => ({
        type: 'txn',
        txn: Array.from({ length: 1 + draw(settings.maxTxnLength) }, drawStep),
      });
    },
    simplify(request) {
      const steps = getSteps(request);
      if (steps.length < 2) return [];
      return steps.map((_, index) => ({ ...request, txn: steps.toSpliced(index, 1) }));
    },
    createClient: () => callOnce((request) => toCall(request, write)),
    check: (history) => check(history, checker),
  });
}

function getSteps({ txn = null }: Fields): readonly (readonly Json[])[] {
  return listSteps(txn);
}

function toCall(body: Fields, write: Write): Call {
  const asked = getSteps(body);
  return {
    body,
    name: 'txn',
    input: asked,
    ordinaryErrors: [30],
    replyFields: ['txn'],
    read({ txn }) {
      if (txn === undefined) return err('"txn" is missing');
      if (!isList(txn) || txn.length !== asked.length)
        return err('"txn" should be a list with one step for each step of the request');
      const expected = asked.map((step, index) => findExpected(step, txn[index] ?? null, write));
      const wrong = expected.findIndex((one) => one !== null);
      return wrong < 0 ? ok(txn) : err(`step ${wrong + 1} of "txn" should be ${expected[wrong]}`);
    },
  };
}

/** Returns the form that a completed step should have, or null if it has that form. */
function findExpected(asked: readonly Json[], step: Json, write: Write): string | null {
  const [kind, key] = asked;
  const [otherKind, otherKey, value = null] = isList(step) && step.length === 3 ? step : [];
  const isSame = otherKind === kind && otherKey === key;
  if (kind !== 'r') return isSame && value === asked[2] ? null : canonical(asked);
  if (isSame && (write === 'w' || value === null || isList(value))) return null;
  return `["r",${canonical(key)},x], where x is ${write === 'w' ? 'the value' : 'a list'} or null`;
}

const ZERO = 'A key without a value is read as 0. The protocol asks for null.';

function check(history: readonly Operation[], checker: Workload): WorkloadCheck {
  const result = checker.check(history, {});
  // A test starts empty and has no `--initial`, which the checker's own sentences suggest.
  const warnings = result.warnings
    .filter(({ kind }) => kind !== 'unwritten-rows')
    .map((one) => (one.kind === 'guessed-initial' ? { ...one, sentence: ZERO } : one));
  const findings = result.findings.map((finding) => ({
    ...finding,
    sentence: explain(finding, omitLevels(finding), history),
  }));
  const reported = report(CLAIM, checker, { ...result, findings, warnings });
  // The page shows a cycle's edges beside the verdict, and a terminal needs them in the sentence.
  const [first] = result.findings;
  if (!first?.cycle || first.cycle.length > MAX_NAMED) return reported;
  const edges = first.cycle.map(({ sentence }) => sentence).join(' ');
  return { ...reported, sentence: explain(first, `${omitLevels(first)} ${edges}`, history) };
}

function omitLevels({ reason, sentence }: Finding): string {
  return reason ?? sentence;
}

/** Adds the anomaly's name, and the client and node of each transaction. */
function explain(finding: Finding, reason: string, history: readonly Operation[]): string {
  const { title, witness, labels = [] } = finding;
  if (witness.length > MAX_NAMED) return `${title}: ${reason}`;
  const places = witness.map(
    (one, index) => `${one.lane} sent ${labels[index]?.name} to ${findServer(history, one)}`,
  );
  return `${title}: ${reason} ${formatList(places)}.`;
}
