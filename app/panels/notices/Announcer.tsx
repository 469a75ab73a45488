/**
 * Live region for screen readers. It is rendered from the start, or the first announcement would be
 * missed. Its text loads after the diagram.
 */
import { fetched } from '../../controls/fetched.tsx';
import type { OpenRecording } from '../../run/open-run.ts';
import controls from '../../style/controls.module.css';

const News = fetched(async () => (await import('./News.tsx')).News, null);

export function Announcer({ run }: { readonly run: OpenRecording }) {
  return (
    <div className={controls['hidden']} role="status" aria-live="polite" data-announcer>
      <News run={run} />
    </div>
  );
}
