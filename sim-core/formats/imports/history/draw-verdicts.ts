/** The verdicts that the diagram shows for a history of objects, under any consistency model. */
import { capitalise } from '../../../base/text/format.ts';
import { getChecker, isCausal, nameVerdict } from '../../../checkers/consistency.ts';
import { buildEvidence, buildWitness } from '../../../checkers/linearizability/explain.ts';
import { getInitialState } from '../../../checkers/linearizability/linearizability.ts';
import { withQuotedStrings } from '../../../checkers/models/format-value.ts';
import { toWitness } from '../../../checkers/claims/stated.ts';
import { toCandidate } from '../../../checkers/causal/valid-order.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import type { DraftEvent } from '../draft.ts';
import type { ImportOptions, ReportProgress } from '../source.ts';
import { judgeKeys, toVerdicts } from './judge.ts';
import { prove } from './proof.ts';

/** The worst verdict comes first. */
export function drawVerdicts(
  checked: HistoryFile,
  events: readonly DraftEvent[],
  options: ImportOptions,
  report: ReportProgress,
): RecordedVerdict[] {
  const { consistency = 'linearizable' } = options;
  const isLocal = consistency === 'linearizable';
  const operations = checked.operations.map((one) => {
    const lane = events[one.begun]?.node ?? '';
    // Several processes may share a lane, but each has a program order of its own.
    return { ...one, node: isLocal || lane === one.node ? lane : `p${one.node}` };
  });
  const file = { ...checked, operations };
  if (!isLocal) report(`Checking ${consistency} consistency`);
  const verdicts = isLocal
    ? toVerdicts(file.model, judgeKeys(file, options, report))
    : [judgeWhole(file, consistency, options.budget)];
  const [worst] = verdicts;
  return worst?.outcome === 'holds' && !worst.evidence
    ? [addProof(worst, file, options)]
    : verdicts;
}

const SEQUENTIAL = {
  promise: 'One order of all operations keeps each client’s order, and explains every response.',
  source: 'Lamport, How to Make a Multiprocessor Computer That Correctly Executes… (1979)',
};

const CAUSAL = {
  promise: 'Each client has one causal order of all writes that explains its reads.',
  source: 'Ahamad, Neiger, Burns, Kohli and Hutto, Causal Memory (1995)',
};

const WEAK_CAUSAL = {
  promise: 'Each read returns a write that no other write in its causal past has replaced.',
  source: 'Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency (2017)',
};

const PROMISES = new Map([
  ['sequential', SEQUENTIAL],
  ['causal', CAUSAL],
  ['weak-causal', WEAK_CAUSAL],
]);

/** These models do not compose across keys, so the history has one verdict. */
function judgeWhole(file: HistoryFile, claim: string, budget?: number): RecordedVerdict {
  const checker = getChecker(claim);
  const { model, operations, initial } = file;
  const { mayNeed: _, ...judgement } = checker.judge(model, operations, { initial, budget });
  const { outcome, witness, evidence } = judgement;
  const title =
    outcome === 'unknown'
      ? `${capitalise(claim)} consistency is undecided`
      : capitalise(nameVerdict(checker, outcome));
  const { steps = [], stuck } = evidence?.orders[0] ?? {};
  const last = witness.at(-1);
  const culprit = stuck ?? operations.find(({ begun, ended }) => begun === last || ended === last);
  // An export draws the witness, which therefore needs the reads that pass a write on.
  const path = new Set(isCausal(claim) ? steps.map(({ begun }) => begun) : []);
  const passing = buildWitness(operations.filter(({ begun }) => path.has(begun)));
  return {
    claim,
    kind: 'always',
    ...PROMISES.get(claim),
    ...judgement,
    witness: toWitness([...witness, ...passing]),
    title,
    ...(outcome === 'violated' && culprit && { culprit: culprit.begun }),
  };
}

function addProof(
  verdict: RecordedVerdict,
  file: HistoryFile,
  options: ImportOptions,
): RecordedVerdict {
  const proof = prove(file, options);
  const model = withQuotedStrings(file.model, file.operations, file.initial);
  const orders = proof.orders.map((order) => toCandidate(model, order));
  const isDisputed = Object.values(proof.definitions ?? {}).includes('no');
  return {
    ...verdict,
    ...buildEvidence(model, '', orders, (key) => getInitialState(model, key, file)),
    ...(proof.remark && { sentence: `${verdict.sentence} ${proof.remark}` }),
    ...(isDisputed && { title: `${verdict.title} (definitions differ)` }),
  };
}
