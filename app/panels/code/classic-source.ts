/** The protocols of the classic lessons as text. Each file is fetched when it is first needed. */
import { toAlgorithmSource } from '../../../sim-core/lesson/classic-source.ts';
import { load } from '../../ui/page/loads.ts';
import { memoize } from '../../ui/page/memoize.ts';

const FILES = import.meta.glob<string>('/scenarios/classics/lessons/*/protocol.ts', {
  query: '?raw',
  import: 'default',
});

const LOADERS = new Map(
  Object.entries(FILES).map(([path, fetch]) => [`classics/${path.split('/').at(-2)}`, fetch]),
);

const cache = new Map<string, Promise<string>>();

export const CLASSIC_IDS: readonly string[] = [...LOADERS.keys()];

/** Returns the algorithm, without the lesson's texts. */
export function loadClassicSource(lessonId: string): Promise<string> {
  return memoize(cache, lessonId, async () => {
    const fetch = LOADERS.get(lessonId);
    if (!fetch) throw new Error(`The lesson ${lessonId} has no protocol file.`);
    return toAlgorithmSource(await load(fetch)());
  });
}
