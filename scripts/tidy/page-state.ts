/**
 * Rule for the page's state. Browser tests share a page, so state that outlives components must be
 * registered in `app/ui/page/state.ts`.
 */
import { isSource, isTest, type Finding } from './finding.ts';

export function checkPageState(path: string, source: string): readonly Finding[] {
  const isInPage = path.startsWith('app/') && !path.startsWith('app/worker/');
  if (!isInPage || !isSource(path) || isTest(path) || path === REGISTRY) return [];
  if (PLAIN_STORE.test(source)) {
    return [{ path, line: 0, sentence: `import createStore from ${REGISTRY}` }];
  }
  if (!VARIABLE.test(source) || source.includes('onReset(') || EXEMPT.includes(path)) return [];
  const sentence = 'module state: call onReset, or list the file in scripts/tidy/page-state.ts';
  return [{ path, line: 0, sentence }];
}

const REGISTRY = 'app/ui/page/state.ts';
const PLAIN_STORE = /\bcreate(?:Store)?\b[^;]* from 'zustand/;
const VARIABLE = /^(?:export )?(?:let |const [a-z].* = new (?:Map|Set)\b)/m;

const EXEMPT = [
  // Loaded code, counters, and caches of pure functions.
  'app/panels/code/classic-source.ts',
  'app/panels/editing/apply-edit.ts',
  'app/panels/inspector/machine/layout.ts',
  'app/panels/inspector/source/protocol-files.ts',
  'app/routes/assignments/drafts.ts',
  'app/routes/explore/page/Explore.tsx',
  'app/routes/gallery/use-search.ts',
  'app/routes/lab/Drawable.tsx',
  'app/routes/playground/language/service.ts',
  'app/session/course-rules.ts',
  'app/session/courses/packs.ts',
  'app/session/pair-view.ts',
  // Listeners, and work in progress, which has ended once the page is unmounted and idle.
  'app/main.tsx',
  'app/panels/story/outcome-counts.ts',
  'app/routes/explore/task-queue.ts',
  'app/session/address.ts',
  'app/session/client.ts',
  'app/session/compare/comparison.ts',
  'app/session/protocol-store.ts',
  'app/ui/page/frames.ts',
  'app/ui/page/loads.ts',
  'app/ui/page/magnified.ts',
];
