/** Claims about the responses that clients get for merged commits. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import { serializeState, countValues } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { eventually, onOperationEnd } from '../../../../sim-core/checkers/progress/eventually.ts';
import {
  BAD_COMMIT_REJECTED,
  NUMBER_GIVEN_TWICE,
  VALID_COMMIT_REJECTED,
} from './words/merge-claim-words.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';

export function numberGivenTwice(): Claim {
  return onCommits(NUMBER_GIVEN_TWICE, (commits, onBreach) => {
    let first: Judgement | null = null;
    const given = new Map<Json, HistoryOperation>();
    for (const commit of commits.filter(({ outcome }) => outcome === 'ok')) {
      const number = (commit.value as { readonly rootseq: number }).rootseq;
      const other = given.get(number);
      if (other) {
        const sentence = `${other.node} and ${commit.node} both got version ${number}.`;
        const found = violated(sentence, [other.ended, commit.ended], commits.length);
        first = keepFirst(first, found, onBreach);
      } else given.set(number, commit);
    }
    return first ?? holds(`${count(given.size, 'version')} returned, each once.`, given.size);
  });
}

/** @param bad the client whose commit is invalid */
export function validCommitRejected(bad: NodeId): Claim {
  return onCommits(VALID_COMMIT_REJECTED, (commits, onBreach) => {
    const good = commits.filter(({ node }) => node !== bad);
    const rejected = good.filter(({ outcome }) => outcome === 'fail');
    const first = reportFirst(rejected, onBreach, ({ node, error, begun, ended }) => {
      const sentence = `${node} got ${nameError(error)} for a valid commit.`;
      return violated(sentence, [begun, ended], good.length);
    });
    return first ?? holds(`${count(good.length, 'valid commit')}, none rejected.`, good.length);
  });
}

export function badCommitRejected(bad: NodeId): Claim {
  return eventually(
    BAD_COMMIT_REJECTED,
    onOperationEnd(({ node, outcome, error, ended }) =>
      node === bad && outcome === 'fail'
        ? holds(`${bad} got ${nameError(error)}.`, 1, [ended])
        : null,
    ),
    `${bad} never got a rejection of its invalid commit.`,
  );
}

/** Creates a claim over all commits, in the order in which they ended. */
function onCommits(
  info: ClaimInfo,
  verdict: (commits: readonly HistoryOperation[], onBreach?: BreachListener) => Judgement,
): Claim {
  return {
    ...info,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      const commits: HistoryOperation[] = [];
      return {
        see(event) {
          const ended = history.see(event);
          if (ended?.name === 'commit') commits.push(ended);
        },
        state: () =>
          serializeState([
            history,
            countValues(commits.map(({ node, outcome, value }) => [node, outcome, value])),
          ]),
        verdict: () => verdict(commits, onBreach),
      };
    },
  };
}
