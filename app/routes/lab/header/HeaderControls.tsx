/** The header's controls, which load after the first diagram. */
import type { ComponentProps } from 'react';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { Share } from '../../../panels/share/Share.tsx';
import { Help } from '../keys/Help.tsx';
import { Settings } from './Settings.tsx';
import { VariantSwitch } from './VariantSwitch.tsx';

export interface RunControlsProps extends Pick<ComponentProps<typeof VariantSwitch>, 'form'> {
  readonly run: OpenRun;
}

export function RunControls({ run, form }: RunControlsProps) {
  const { lesson, spec } = run;
  return (
    <>
      <VariantSwitch key={lesson.id} lesson={lesson} variant={spec.variant} form={form} />
      <Settings run={run} />
    </>
  );
}

export function HelpAndShare({ run }: { readonly run: OpenRun }) {
  return (
    <>
      <Help />
      <Share run={run} />
    </>
  );
}
