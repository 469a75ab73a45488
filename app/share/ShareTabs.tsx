/** Tabs of the Share dialog: link, embed, image, transcript and file. */
import { Tabs } from 'radix-ui';
import type { ReactNode } from 'react';
import { getMaxLinkLength, writeLink } from '../../sim-core/spec/link.ts';
import { transcript } from '../../sim-core/trace/transcript.ts';
import { player } from '../session/player.ts';
import { hasSpec, getFileNameParts, type OpenRun, type OpenRecording } from '../run/open-run.ts';
import { CopyField } from './CopyField.tsx';
import { EmbedTab } from './EmbedTab.tsx';
import { FileTab } from './FileTab.tsx';
import { RecordingFile } from './RecordingFile.tsx';
import { toFullUrl, buildHash } from '../session/build-link.ts';
import { ImageTab } from './ImageTab.tsx';
import { fileName, save } from '../page/save.ts';
import styles from './share.module.css';
import controls from '../style/controls.module.css';

interface RunTabProps {
  readonly run: OpenRun;
}

interface RecordingTabProps {
  readonly run: OpenRecording;
}

interface ShareMethod {
  readonly title: string;
  readonly content: ReactNode;
}

/** An imported recording has no link or embed, because only its file can restore it. */
function listShareMethods(run: OpenRecording): readonly ShareMethod[] {
  const exportMethods = [
    { title: 'Image', content: <ImageTab run={run} /> },
    { title: 'Transcript', content: <TranscriptTab run={run} /> },
  ];
  if (!hasSpec(run))
    return [{ title: 'File', content: <RecordingFile run={run} /> }, ...exportMethods];
  return [
    { title: 'Link', content: <LinkTab run={run} /> },
    { title: 'Embed', content: <EmbedTab run={run} /> },
    ...exportMethods,
    { title: 'File', content: <FileTab run={run} /> },
  ];
}

export default function ShareTabs({ run }: RecordingTabProps) {
  const methods = listShareMethods(run);
  return (
    <Tabs.Root defaultValue={methods[0]?.title ?? ''}>
      <Tabs.List className={styles['tabs'] ?? ''} aria-label="Ways to share">
        {methods.map(({ title }) => (
          <Tabs.Trigger key={title} value={title}>
            {title}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {methods.map(({ title, content }) => (
        <Tabs.Content key={title} value={title} className={styles['way'] ?? ''} tabIndex={-1}>
          {content}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}

function LinkTab({ run }: RunTabProps) {
  const link = toFullUrl(buildHash(run, player.getState()));
  return (
    <>
      <CopyField
        name="Link"
        text={link}
        hint="Restores exactly this view and verifies the replay."
      />
      {link.length > getMaxLinkLength(link) && (
        <p role="alert" className={styles['long']}>
          This link is too long to open. Remove some edits.
        </p>
      )}
      {run.spec.interventions.length === 0 && run.spec.code === undefined && (
        <CopyField
          name="Question"
          text={toFullUrl(writeLink({ spec: run.spec, view: { ask: true } }))}
          hint="The same run, but the reader first predicts its outcome."
        />
      )}
      <CopyField
        name="Terminal"
        text={`node lightcone replay "${link}"`}
        hint="Replays the run without a browser. Run it in Lightcone’s folder."
        rows={2}
      />
    </>
  );
}

/** A longer text would freeze the field. The download has the full transcript. */
const MAX_TRANSCRIPT_LENGTH = 200_000;

function TranscriptTab({ run }: RecordingTabProps) {
  const text = transcript(run.trace);
  const isLong = text.length > MAX_TRANSCRIPT_LENGTH;
  return (
    <>
      <CopyField
        name="Transcript"
        text={isLong ? text.slice(0, text.lastIndexOf('\n', MAX_TRANSCRIPT_LENGTH)) : text}
        hint={isLong ? 'The beginning of the run as text.' : 'The run as text, one event per line.'}
        rows={12}
      />
      <button
        type="button"
        className={controls['button']}
        onClick={() => save(fileName(getFileNameParts(run), 'txt'), `${text}\n`)}
      >
        Download the transcript
      </button>
    </>
  );
}
