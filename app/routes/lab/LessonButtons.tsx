/** Buttons beside the playback controls: Explore, the next story step and presentation mode. */
import type { OpenRecording } from '../../model/run/open-run.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { present } from '../../session/presenting.ts';
import { beginStory, stepInStory, getStorySteps } from '../../session/story-steps.ts';
import { NextStepIcon, ScreenIcon } from '../../ui/controls/icons.tsx';
import { CRAMPED, useMedia } from '../../ui/page/use-media.ts';
import { ExploreButton } from '../../panels/verdicts/ExploreButton.tsx';
import { Button } from '../../ui/controls/Button.tsx';

export function LessonButtons({ run }: { readonly run: OpenRecording }) {
  const cramped = useMedia(CRAMPED);
  if (!hasSpec(run)) return null;
  return (
    <>
      {!cramped && <ExploreButton />}
      {getStorySteps(run).length > 0 && (
        <Button
          look="icon"
          aria-label="Next step of the story"
          title="Next step of the story (N)"
          onClick={() => stepInStory(1)}
        >
          <NextStepIcon />
        </Button>
      )}
      <Button
        look="icon"
        aria-label="Present"
        title="Present on a projector"
        onClick={() => {
          present(true);
          beginStory();
        }}
      >
        <ScreenIcon />
      </Button>
    </>
  );
}
