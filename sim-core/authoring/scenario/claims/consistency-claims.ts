/** The claims of `sim.sequentiallyConsistent`, `sim.causallyConsistent` and `sim.serializable`. */
import { judgeCausal } from '../../../checkers/causal/judge.ts';
import type { Claim, Judgement } from '../../../checkers/claims/claim.ts';
import { historyClaim } from '../../../checkers/histories/history-claim.ts';
import { hasReply, type HistoryOperation } from '../../../checkers/histories/history.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { judgeSequential } from '../../../checkers/sequential/sequentially-consistent.ts';
import { judgeSerializable } from '../../../checkers/transactions/serializable.ts';
import { findHistoryModel } from '../../../checkers/protocol-models.ts';
import { markVacuity } from '../../../checkers/linearizability/vacuity.ts';
import type { ConsistencyDeclaration, Declaration } from '../../program/declaration.ts';

interface Property {
  readonly adjective: string;
  readonly source: string;
  judge(model: AnyModel, operations: readonly HistoryOperation[]): Judgement;
}

const PROPERTIES: Readonly<Record<ConsistencyDeclaration['id'], Property>> = {
  'sequentially-consistent': {
    adjective: 'sequentially consistent',
    source: 'Lamport, How to Make a Multiprocessor Computer That Correctly Executes… (1979)',
    judge: (model, operations) => judgeSequential(model, operations, {}),
  },
  'causally-consistent': {
    adjective: 'causally consistent',
    source: 'Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency (2017)',
    judge: judgeCausal,
  },
  serializable: {
    adjective: 'serializable',
    source: 'Papadimitriou, The Serializability of Concurrent Database Updates (1979)',
    judge: ({ initial }, operations) => judgeSerializable(operations, { initial }),
  },
};

export function createConsistencyClaims(declaration: Declaration): Claim[] {
  const model = findHistoryModel(declaration);
  if (model === null) return [];
  return declaration.consistency.map(({ id, initial = model.initial }) => {
    const { adjective, source, judge } = PROPERTIES[id];
    const sentence = `The history is that of a ${adjective} ${model.name}.`;
    const check = (operations: readonly HistoryOperation[]): Judgement => {
      const judged = judge({ ...model, initial }, operations);
      return operations.some(hasReply)
        ? markVacuity(judged, model, operations)
        : { ...judged, premises: 0 };
    };
    // None of these properties depends on the real-time order of different clients' calls.
    const info = { name: id, kind: 'always', sentence, source } as const;
    return historyClaim(info, check, undefined, 'those of its node');
  });
}
