/**
 * Live region for screen readers. The region is rendered from the start, because otherwise the
 * first announcement would be missed. Its text loads after the diagram.
 */
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import type { OpenRecording } from '../../model/run/open-run.ts';
import controls from '../../ui/style/controls.module.css';

const Announcement = lazyComponent(
  async () => (await import('./Announcement.tsx')).Announcement,
  null,
);

export function Announcer({ run }: { readonly run: OpenRecording }) {
  return (
    <div className={controls['hidden']} role="status" aria-live="polite" data-announcer>
      <Announcement run={run} />
    </div>
  );
}
