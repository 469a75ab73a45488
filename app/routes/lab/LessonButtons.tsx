/** Buttons in the toolbar: Explore and presentation mode. */
import type { OpenRecording } from '../../model/run/open-run.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { presentView } from '../../session/presenting.ts';
import { ScreenIcon } from '../../ui/controls/icons.tsx';
import { CRAMPED, PHONE, useMedia } from '../../ui/page/use-media.ts';
import { ExploreButton } from '../../panels/verdicts/ExploreButton.tsx';
import { Button } from '../../ui/controls/Button.tsx';

export function LessonButtons({ run }: { readonly run: OpenRecording }) {
  const [cramped, phone] = [useMedia(CRAMPED), useMedia(PHONE)];
  // Phones are not used for presenting, and their story has the Explore button.
  if (!hasSpec(run) || phone) return null;
  return (
    <>
      {!cramped && <ExploreButton />}
      <Button look="icon" aria-label="Present" title="Present on a projector" onClick={presentView}>
        <ScreenIcon />
      </Button>
    </>
  );
}
