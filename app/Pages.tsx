/**
 * The screens that show no run. The lists of their chunks would add a kilobyte to the first load,
 * so this file loads on demand too.
 */
import { Skeleton } from './routes/lab/Skeleton.tsx';
import type { PageRoute } from './session/routes.ts';
import { lazyComponent } from './ui/controls/lazy-component.tsx';

const Challenges = lazyComponent(
  async () => (await import('./routes/challenges/Challenges.tsx')).Challenges,
);
const HandIn = lazyComponent(
  async () => (await import('./routes/teach/SubmitAnswers.tsx')).SubmitAnswers,
  null,
);
const Assignments = lazyComponent(
  async () => (await import('./routes/assignments/page/Assignments.tsx')).Assignments,
);
const Teach = lazyComponent(async () => (await import('./routes/teach/Teach.tsx')).Teach);
const Docs = lazyComponent(async () => (await import('./routes/docs/Docs.tsx')).Docs);
const Tour = lazyComponent(async () => (await import('./routes/tour/Tour.tsx')).Tour);
const Sketch = lazyComponent(async () => (await import('./routes/sketch/Sketch.tsx')).Sketch);
const Playground = lazyComponent(
  async () => (await import('./routes/lab/playground/Playground.tsx')).Playground,
  <Skeleton />,
);

export function Pages({ place, query }: PageRoute) {
  if (place === 'challenges') return <Challenges query={query} handIn={<HandIn pack={null} />} />;
  if (place === 'assignments') return <Assignments query={query} />;
  if (place === 'teach') return <Teach query={query} />;
  if (place === 'playground') return <Playground query={query} />;
  if (place === 'docs') return <Docs address={query} />;
  if (place === 'tour') return <Tour query={query} />;
  return <Sketch query={query} />;
}
