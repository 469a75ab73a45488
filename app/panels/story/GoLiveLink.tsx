/** The link from a lesson, the lab or the editor to the live screen. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { LAB_STAGE } from '../../model/run/stage.ts';
import { current } from '../../session/current.ts';
import { player } from '../../session/player.ts';
import controls from '../../ui/style/controls.module.css';
import { findSelectedTime, planLiveStart } from './live-start.ts';
import { readStep } from '../../model/run/opening-step.ts';

export function GoLiveLink({ run }: { readonly run: OpenRun }) {
  const [arrived] = useState(player.getState);
  const time = useStore(player, (state) => {
    // A crowded lesson opens on a late step, which the user did not choose.
    const isOpening =
      state === arrived && state.step !== null && state.step === readStep(run, undefined);
    return isOpening ? null : findSelectedTime(state, run.trace);
  });
  const forStudents = useStore(current, (state) => state.forStudents);
  const { spec, view, about } = planLiveStart(run.spec, time);
  const href = writeLink({
    spec,
    view: { ...view, screen: 'live', ...(forStudents && { stage: LAB_STAGE }) },
  });
  return (
    <a className={controls['button']} href={href} title={about}>
      Go live
    </a>
  );
}
