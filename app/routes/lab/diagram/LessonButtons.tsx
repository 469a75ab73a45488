/** Buttons in the toolbar: Explore, Go live and presentation mode. */
import { useStore } from 'zustand';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { hasSpec } from '../../../model/run/open-run.ts';
import { presentView } from '../../../session/presenting.ts';
import { ScreenIcon } from '../../../ui/controls/icons.tsx';
import { CRAMPED, PHONE, useMedia } from '../../../ui/page/use-media.ts';
import { ExploreButton } from '../../../panels/verdicts/ExploreButton.tsx';
import { Button } from '../../../ui/controls/Button.tsx';
import { GoLiveLink } from '../../../panels/story/GoLiveLink.tsx';
import { current } from '../../../session/current.ts';
import { useIsPanelOpen } from '../../../panels/open-panels.ts';

export function LessonButtons({ run }: { readonly run: OpenRecording }) {
  const cramped = useMedia(CRAMPED);
  const phone = useMedia(PHONE);
  const isEditorOpen = useIsPanelOpen('editor');
  const forStudents = useStore(current, (state) => state.forStudents);
  const isChallenge = useStore(current, ({ challenge }) => challenge !== null);
  if (!hasSpec(run)) return null;
  // The editor has its own link, and a challenge is judged only in the lab.
  const hasEditor = isEditorOpen && run.spec.code !== undefined && !forStudents;
  const goLive = !hasEditor && !isChallenge && <GoLiveLink run={run} />;
  // Phones are not used for presenting, and their story has the Explore button.
  if (phone) return goLive;
  return (
    <>
      {!cramped && <ExploreButton />}
      {goLive}
      <Button look="icon" aria-label="Present" title="Present on a projector" onClick={presentView}>
        <ScreenIcon />
      </Button>
    </>
  );
}
