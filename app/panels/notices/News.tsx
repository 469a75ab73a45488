/** Screen-reader announcement of the selected event, or of a new run's verdict. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { doneSentence } from '../../editing/done.ts';
import { pictureOf } from '../../run/lesson-picture.ts';
import { nowHeld } from '../../survey/held.ts';
import { surveyOf } from '../../survey/survey.ts';
import { fullSentence } from '../../words/sentences.ts';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import { innocentWords, solvedWords, wholeVerdict } from '../../words/claim-words.ts';
import { hasRecipe, type OpenRecording } from '../../run/open-run.ts';

export function News({ run }: { readonly run: OpenRecording }) {
  const selected = useStore(player, ({ selected: event, playing }) => (playing ? null : event));
  const claim = useStore(player, (state) => state.claim);
  const before = useStore(current, (state) => state.before);
  const isNew = useIsNew(run, selected, claim);
  return (
    <span>
      {isNew && before && hasRecipe(run)
        ? doneSentence(before, run)
        : announcement(run, isNew ? null : selected, claim)}
    </span>
  );
}

function announcement(run: OpenRecording, selected: number | null, claim: string | null): string {
  const { trace, verdicts } = run;
  const verdict = verdicts.find((one) => one.claim === claim);
  if (verdict && (selected === null || selected === verdict.witness.at(-1))) {
    return wholeVerdict(verdict);
  }
  if (selected !== null && selected < trace.length) {
    // Same text as in the events table.
    const now = nowHeld(surveyOf(trace, run.spans), pictureOf(run, false), selected);
    return fullSentence(trace.event(selected)).replace(/\.?$/, `${now}.`);
  }
  return ending(run);
}

/** True until the user selects something in a new run. The verdict is announced until then. */
function useIsNew(run: OpenRecording, selected: number | null, claim: string | null): boolean {
  const [arrival, setArrival] = useState({ run, selected, claim });
  if (arrival.run !== run) setArrival({ run, selected, claim });
  return arrival.run !== run || (arrival.selected === selected && arrival.claim === claim);
}

function ending(run: OpenRecording): string {
  const { verdicts, title } = run;
  const worst = verdicts[0];
  const innocent = innocentWords(verdicts);
  const told = [worst && wholeVerdict(worst), innocent && `${innocent}.`, solvedWords(run)];
  const came = told.filter(Boolean).join(' ');
  const what = hasRecipe(run) ? `${run.variant.title}, seed ${run.spec.seed}` : title;
  return `${what}. ${came}`;
}
