/** Card loading. The lessons' cards come with the page, and all others on demand. */
import { CARDS } from '../../../scenarios/cards.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { isModelId } from '../../../sim-core/spec/model-id.ts';
import { load } from '../../ui/page/loads.ts';

const loadModels = load(() => import('../../../scenarios/models/model-cards.ts?data'));
const loadLive = load(() => import('../../../scenarios/live-cards.ts?data'));

/** Returns the cards among which to look for this id. */
export async function loadCardsFor(id: string): Promise<readonly LessonCard[]> {
  if (isLiveId(id)) return (await loadLive()).LIVE_CARDS;
  return isModelId(id) ? (await loadModels()).MODEL_CARDS : CARDS;
}
