/** Tabs of the Share dialog: link, embed, image, transcript and file. */
import { Tabs } from 'radix-ui';
import type { ReactNode } from 'react';
import { LONGEST_LINK, writeLink } from '../../sim-core/run/link.ts';
import { transcript } from '../../sim-core/trace/transcript.ts';
import { player } from '../session/player.ts';
import { hasRecipe, nameOf, type OpenRun, type OpenRecording } from '../run/open-run.ts';
import { Copied } from './Copied.tsx';
import { EmbedWay } from './EmbedWay.tsx';
import { FileWay } from './FileWay.tsx';
import { RecordingFile } from './RecordingFile.tsx';
import { addressOf, hashOf } from '../session/link-now.ts';
import { PictureWay } from './PictureWay.tsx';
import { fileName, save } from '../page/save.ts';
import styles from './share.module.css';
import controls from '../style/controls.module.css';

interface WayProps {
  readonly run: OpenRun;
}

interface LookProps {
  readonly run: OpenRecording;
}

interface Way {
  readonly title: string;
  readonly content: ReactNode;
}

/** An imported recording has no link or embed, because only its file can restore it. */
function waysOf(run: OpenRecording): readonly Way[] {
  const looks = [
    { title: 'Image', content: <PictureWay run={run} /> },
    { title: 'Transcript', content: <TranscriptWay run={run} /> },
  ];
  if (!hasRecipe(run)) return [{ title: 'File', content: <RecordingFile run={run} /> }, ...looks];
  return [
    { title: 'Link', content: <LinkWay run={run} /> },
    { title: 'Embed', content: <EmbedWay run={run} /> },
    ...looks,
    { title: 'File', content: <FileWay run={run} /> },
  ];
}

export default function Ways({ run }: LookProps) {
  const ways = waysOf(run);
  return (
    <Tabs.Root defaultValue={ways[0]?.title ?? ''}>
      <Tabs.List className={styles['tabs'] ?? ''} aria-label="Ways to share">
        {ways.map(({ title }) => (
          <Tabs.Trigger key={title} value={title}>
            {title}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {ways.map(({ title, content }) => (
        <Tabs.Content key={title} value={title} className={styles['way'] ?? ''} tabIndex={-1}>
          {content}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}

function LinkWay({ run }: WayProps) {
  const link = addressOf(hashOf(run, player.getState()));
  return (
    <>
      <Copied name="Link" text={link} hint="Restores exactly this view and verifies the replay." />
      {link.length > LONGEST_LINK && (
        <p role="alert" className={styles['long']}>
          This link is too long to open. Remove some edits.
        </p>
      )}
      {run.spec.interventions.length === 0 && (
        <Copied
          name="Question"
          text={addressOf(writeLink({ spec: run.spec, view: { ask: true } }))}
          hint="The same run, with the question before the outcome."
        />
      )}
      <Copied
        name="Terminal"
        text={`node lightcone replay "${link}"`}
        hint="Replays the run without a browser. Run it in Lightcone’s folder."
        rows={2}
      />
    </>
  );
}

/** A longer text would freeze the field. The download has the full transcript. */
const MOST_SHOWN = 200_000;

function TranscriptWay({ run }: LookProps) {
  const text = transcript(run.trace);
  const isLong = text.length > MOST_SHOWN;
  return (
    <>
      <Copied
        name="Transcript"
        text={isLong ? text.slice(0, text.lastIndexOf('\n', MOST_SHOWN)) : text}
        hint={isLong ? 'The beginning of the run as text.' : 'The run as text, one event per line.'}
        rows={12}
      />
      <button
        type="button"
        className={controls['button']}
        onClick={() => save(fileName(nameOf(run), 'txt'), `${text}\n`)}
      >
        Download the transcript
      </button>
    </>
  );
}
