/** Ids of the standalone models (`scenarios/models`), which have no question and no story. */

/** The models' family id, and their theme in the gallery. */
export const MODELS_ID = 'models';

export function isModelId(id: string): boolean {
  return id.startsWith(`${MODELS_ID}/`);
}
