/** The Share dialog of a live run: its link, an image, an embed, a test and the run file. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { Choice } from '../../panels/share/Choice.tsx';
import { CopyField } from '../../panels/share/CopyField.tsx';
import { buildSnippet } from '../../panels/share/EmbedTab.tsx';
import { ImageTab } from '../../panels/share/ImageTab.tsx';
import { SaveLiveTest } from '../../panels/share/SaveLiveTest.tsx';
import { ShareMethods } from '../../panels/share/ShareTabs.tsx';
import { StudentsLinks } from '../../panels/share/StudentsLinks.tsx';
import { toFullUrl } from '../../session/build-link.ts';
import { getLiveLink } from '../../session/live/controls.ts';
import { buildLiveHash, getLiveFields, live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { downloadRunFile } from './run-file.ts';
import { LocalAddress, LocalRunAddress } from '../../panels/share/LocalAddress.tsx';

export function LiveShare() {
  const { spec, view, run, setup } = useStore(live);
  if (!spec || !view || !run) return null;
  const methods = [
    { title: 'Link', content: <LinkTab link={getLiveLink()} /> },
    { title: 'Image', content: <ImageTab run={run} /> },
    { title: 'Embed', content: <EmbedTab spec={spec} title={run.title} /> },
    {
      title: 'Save as a test',
      content: (
        <SaveLiveTest
          spec={spec}
          verdicts={run.verdicts}
          fingerprint={view.fingerprint}
          notApplied={view.notApplied}
        />
      ),
    },
  ];
  return (
    <>
      {setup && spec.code !== undefined && <StudentsLinks lesson={setup.lesson} />}
      <ShareMethods methods={methods} />
    </>
  );
}

function LinkTab({ link }: { readonly link: string }) {
  return (
    <>
      <CopyField name="Link" text={link} hint="Restores exactly this run, and verifies it." />
      <LocalRunAddress />
      <CopyField
        name="Terminal"
        text={`node lightcone replay "${link}"`}
        hint="Replays the run without a browser. Run it in Lightcone’s folder."
        rows={2}
      />
      <div>
        <Button onClick={downloadRunFile}>Download the run file</Button>
      </div>
    </>
  );
}

const SIZES = { medium: { width: 720, height: 520 }, large: { width: 960, height: 640 } } as const;
const SIZE_LABELS = { medium: 'Medium', large: 'Large', fill: 'Fill' } as const;
const START_LABELS = { here: 'This run', fresh: 'A new run' } as const;

function EmbedTab({ spec, title }: { readonly spec: RunSpec; readonly title: string }) {
  const [size, setSize] = useState<keyof typeof SIZE_LABELS>('large');
  const [start, setStart] = useState<keyof typeof START_LABELS>('here');
  const { time: _, ...timeless } = { ...getLiveFields(), embed: true };
  const { ends: __, open: ___, ...settings } = spec;
  const hash =
    start === 'here'
      ? buildLiveHash({ ...getLiveFields(), embed: true })
      : writeLink({ spec: { ...settings, interventions: [] }, view: timeless });
  const dimensions = size === 'fill' ? null : SIZES[size];
  return (
    <>
      <Choice name="Size" words={SIZE_LABELS} value={size} onChange={setSize} />
      <Choice name="Start" words={START_LABELS} value={start} onChange={setStart} />
      <CopyField
        name="Embed"
        text={buildSnippet(toFullUrl(hash ?? ''), `Lightcone: ${title}, live`, dimensions)}
        hint="For slides, web pages and courses. The reader can act on the cluster."
        rows={4}
      />
      <LocalAddress />
    </>
  );
}
