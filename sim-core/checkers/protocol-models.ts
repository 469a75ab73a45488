/** The models that a user's protocol can name in its claims about the history. */
import { MODELS, type AnyModel } from './models/all.ts';
import { database } from './models/database.ts';

/** The entry store belongs to one family of lessons. */
export const PUBLIC_MODELS = MODELS.filter(({ name }) => name !== 'entry-store');

export const MODELS_BY_CLAIM = {
  'sequentially-consistent': PUBLIC_MODELS,
  'causally-consistent': PUBLIC_MODELS.filter(({ name }) => name === 'register'),
  serializable: [database],
} as const;

interface HistoryClaims {
  readonly linearizable: { readonly model: string } | null;
  readonly consistency: readonly { readonly model: string }[];
}

/** Returns the model that all claims about the history share, or null if there is no such claim. */
export function findHistoryModel({ linearizable, consistency }: HistoryClaims): AnyModel | null {
  const declared = linearizable ?? consistency[0];
  return [...MODELS, database].find(({ name }) => name === declared?.model) ?? null;
}
