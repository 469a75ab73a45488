/** Claims about the responses that clients get for merged commits. */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
} from '../../checkers/claim.ts';
import { gatherHistory, type HistoryOperation } from '../../checkers/history.ts';
import { asData, inAnyOrder } from '../../checkers/kept.ts';
import { eventually, onOperationEnd } from '../../checkers/progress/eventually.ts';
import {
  BAD_COMMIT_REFUSED,
  NUMBER_GIVEN_TWICE,
  REFUSED_FOR_ANOTHER,
} from './merge-claim-words.ts';

export function numberGivenTwice(): Claim {
  return onCommits(NUMBER_GIVEN_TWICE, (commits) => {
    const given = new Map<Json, HistoryOperation>();
    for (const commit of commits.filter(({ outcome }) => outcome === 'ok')) {
      const number = (commit.value as { readonly rootseq: number }).rootseq;
      const other = given.get(number);
      if (other) {
        const sentence = `${other.node} and ${commit.node} both got version ${number}.`;
        return violated(sentence, [other.ended, commit.ended], commits.length);
      }
      given.set(number, commit);
    }
    return holds(`${count(given.size, 'version')} returned, each once.`, given.size);
  });
}

/** @param bad the client whose commit is invalid */
export function refusedForAnother(bad: NodeId): Claim {
  return onCommits(REFUSED_FOR_ANOTHER, (commits) => {
    const good = commits.filter(({ node }) => node !== bad);
    const refused = good.find(({ outcome }) => outcome === 'fail');
    if (!refused)
      return holds(`${count(good.length, 'valid commit')}, none rejected.`, good.length);
    const { node, error, begun, ended } = refused;
    const sentence = `${node} got ${error} for a valid commit.`;
    return violated(sentence, [begun, ended], good.length);
  });
}

export function badCommitRefused(bad: NodeId): Claim {
  return eventually(
    BAD_COMMIT_REFUSED,
    onOperationEnd(({ node, outcome, error, ended }) =>
      node === bad && outcome === 'fail' ? holds(`${bad} got ${error}.`, 1, [ended]) : null,
    ),
    `${bad} never got an error for its invalid commit.`,
  );
}

/** Creates a claim over all commits, in the order in which they ended. */
function onCommits(
  words: ClaimWords,
  verdict: (commits: readonly HistoryOperation[]) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const history = gatherHistory();
      const commits: HistoryOperation[] = [];
      return {
        see(event) {
          const ended = history.see(event);
          if (ended?.name === 'commit') commits.push(ended);
        },
        state: () =>
          asData([
            history,
            inAnyOrder(commits.map(({ node, outcome, value }) => [node, outcome, value])),
          ]),
        verdict: () => verdict(commits),
      };
    },
  };
}
