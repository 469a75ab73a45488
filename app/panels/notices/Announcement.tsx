/** Screen-reader announcement of the selected event, or of a new run's verdict. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { describeEdit } from '../editing/announce-edit.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { describeValueChange } from '../../model/trace-index/lane-values.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { describeEventFully } from '../../model/text/sentences.ts';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import { describeSolution, describeVerdictFully } from '../../model/text/claim-text.ts';
import { describeCorrectStore } from '../../model/text/correct-store.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import { shorten } from '../../model/text/shorten.ts';

export function Announcement({ run }: { readonly run: OpenRecording }) {
  const selected = useStore(player, ({ selected: event, playing }) => (playing ? null : event));
  const claim = useStore(player, (state) => state.claim);
  const before = useStore(current, (state) => state.before);
  const isNew = useIsNew(run, selected, claim);
  const text =
    isNew && before && hasSpec(run)
      ? describeEdit(before, run)
      : describeSelection(run, isNew ? null : selected, claim);
  return <span>{run.recorded ? shorten(text, MAX_RECORDED_LENGTH) : text}</span>;
}

/** A sentence from a file may be of any length. The inspector has all of it. */
const MAX_RECORDED_LENGTH = 500;

function describeSelection(
  run: OpenRecording,
  selected: number | null,
  claim: string | null,
): string {
  const { trace, verdicts } = run;
  const verdict = verdicts.find((one) => one.claim === claim);
  if (
    verdict &&
    (selected === null || selected === verdict.witness.at(-1) || selected === verdict.culprit)
  ) {
    return describeVerdictFully(verdict);
  }
  if (selected !== null && selected < trace.length) {
    // Same text as in the events table.
    const now = describeValueChange(
      getTraceIndex(trace, run.spans),
      getDiagramSettings(run),
      selected,
    );
    return describeEventFully(trace, selected).replace(/\.?$/, `${now}.`);
  }
  return describeOutcome(run);
}

/** True until the user selects something in a new run. The verdict is announced until then. */
function useIsNew(run: OpenRecording, selected: number | null, claim: string | null): boolean {
  const [arrival, setArrival] = useState({ run, selected, claim });
  if (arrival.run !== run) setArrival({ run, selected, claim });
  return arrival.run !== run || (arrival.selected === selected && arrival.claim === claim);
}

function describeOutcome(run: OpenRecording): string {
  const { verdicts, title } = run;
  const worst = verdicts[0];
  const correctStoreText = describeCorrectStore(verdicts);
  const sentences = [
    worst ? describeVerdictFully(worst) : run.recorded?.summary,
    correctStoreText && `${correctStoreText}.`,
    describeSolution(run),
  ];
  const outcome = sentences.filter(Boolean).join(' ');
  const runName = hasSpec(run) ? `${run.variant.title}, seed ${run.spec.seed}` : title;
  return `${runName}. ${outcome}`;
}
