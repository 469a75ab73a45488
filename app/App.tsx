/** Root component. Renders the current route: the gallery, the lab, Explore or an embedded run. */
import { useStore } from 'zustand';
import { Broken } from './Broken.tsx';
import { fetched } from './controls/fetched.tsx';
import { broken } from './failures/broken.ts';
import { pageIn } from './session/page-names.ts';
import { isGallery } from './session/wanted.ts';
import { EmbeddedProblem, isEmbedded } from './lab/EmbeddedProblem.tsx';
import { Skeleton } from './lab/Skeleton.tsx';
import { hasRecipe } from './run/open-run.ts';
import { current, type Current } from './session/current.ts';
import { DropFile } from './share/DropFile.tsx';

const Gallery = fetched(async () => (await import('./gallery/Gallery.tsx')).Gallery, null);
const Lab = fetched(async () => (await import('./lab/Lab.tsx')).Lab, <Skeleton />);
const Challenges = fetched(async () => (await import('./challenges/Challenges.tsx')).Challenges);
const Teach = fetched(async () => (await import('./teach/Teach.tsx')).Teach);
const Explore = fetched(async () => (await import('./explore/page/Explore.tsx')).Explore);
const Embed = fetched(async () => (await import('./lab/Embed.tsx')).Embed, <Skeleton />);

export function App() {
  const state = useStore(current);
  const { error } = useStore(broken);
  if (error && isEmpty(state)) return <Broken error={error} />;
  return (
    <>
      <PlaceOf state={state} />
      <DropFile framed={isEmbedded(location.hash)} />
    </>
  );
}

function PlaceOf({ state }: { readonly state: Current }) {
  const { run, place, embed, problem } = state;
  if (run && place === 'lab') return embed ? <Embed run={run} /> : <Lab run={run} />;
  if (run && place === 'explore' && hasRecipe(run)) return <Explore run={run} />;
  if (problem && isEmbedded(location.hash)) return <EmbeddedProblem problem={problem} />;
  if (place === 'challenges') return <Challenges query={state.query} />;
  if (place === 'teach') return <Teach query={state.query} />;
  return isOpening(state) ? <Skeleton /> : <Gallery />;
}

/** True if the URL names a run and no run has loaded yet. */
function isEmpty({ run }: Current): boolean {
  return run === null && !isGallery(location.hash) && !pageIn(location.hash);
}

/** True while the first run is loading and there is no error to show. */
function isOpening({ pending, problem }: Current): boolean {
  return pending !== null && problem === null;
}
