/**
 * Recording download. A recording opens without re-running the simulation, also in other programs.
 */
import { useState } from 'react';
import { recordingText } from './recording-text.ts';
import { getFileNameParts, type OpenRecording } from '../../model/run/open-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { fileName, save } from '../../ui/page/save.ts';
import styles from './share.module.css';

export function RecordingFile({ run }: { readonly run: OpenRecording }) {
  const [status, setStatus] = useState('');
  const download = () => {
    const text = recordingText(run);
    if (!text.ok) return setStatus(text.error);
    const name = fileName([...getFileNameParts(run), 'recording'], 'json');
    save(name, new Blob([text.value], { type: 'application/json' }));
    setStatus('Downloaded the recording.');
  };
  return (
    <>
      <p className={styles['hint']}>
        A recording contains all events, states and verdicts. Any later release can open it without
        re-running it, and other programs can read it.
      </p>
      <div className={styles['choices']}>
        <Button onClick={download}>Save the recording</Button>
        <span role="status" className={styles['hint']}>
          {status}
        </span>
      </div>
    </>
  );
}
