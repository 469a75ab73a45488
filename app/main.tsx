/** Application entry point. Installs the listeners and renders the page. */
import { useEffect } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './App.tsx';
import { RootErrorBoundary } from './ErrorPage.tsx';
import { startOffline } from './panels/offline/load-offline.ts';
import { startAutomation } from './routes/automation/automation.ts';
import { startPageState } from './routes/automation/page-state.ts';
import { watchUncaughtErrors } from './ui/failures/uncaught.ts';
import { keepEntryOverReload } from './ui/page/address-bar.ts';
import { load, trackPending } from './ui/page/loads.ts';
import { resetState } from './ui/page/state.ts';
import { startStorage } from './ui/page/storage.ts';
import { startPlayback } from './routes/lab/transport/playback.ts';
import { startAddress } from './session/address.ts';
import { onLiveLink, onProtocolLink } from './session/visit.ts';
import { shareCourse } from './session/course.ts';
import { onCourseRules } from './session/course-rules.ts';
import { watchShownRuns } from './session/courses/watch-runs.ts';
import { startTitle } from './session/title.ts';
import { IS_WATCHING } from './session/watching.ts';
import { startTheme } from './ui/controls/theme.ts';
import { onComparison } from './session/pair-view.ts';

startStorage();
keepEntryOverReload();
startTheme();
startPlayback();
startAutomation();
startTitle();
watchUncaughtErrors();
void startOffline();
onProtocolLink(async (link, visit) => {
  const { followProtocol } = await load(() => import('./session/protocol/follow-protocol.ts'))();
  if (!visit.aborted) await followProtocol(link, visit);
});
onComparison(load(() => import('./session/compare/comparison.ts')));
onLiveLink(async (link, visit) => {
  const { followLive } = await load(() => import('./session/live/follow-live.ts'))();
  if (!visit.aborted) await followLive(link, visit);
});
onCourseRules(load(async () => (await import('./session/courses/rules.ts')).COURSE_RULES));
for (const type of ['pointerdown', 'keydown']) addEventListener(type, shareCourse, true);
watchShownRuns();
startAddress();
if (IS_WATCHING) void import('./routes/playground/watch.ts').then(({ watchSaves }) => watchSaves());
// `lightcone open` serves files at this address. A link to a run takes precedence.
if (location.search === '?files' && location.hash.length < 3) {
  void load(async () => (await import('./panels/share/served-files.ts')).openServedFiles())();
}
/** The page is not idle until it has rendered. */
let markRendered = trackPending();
// Must come after the URL listener, because the page is idle only once the URL is written.
startPageState();

/** The startup script is async and may run before the document is parsed. */
if (document.readyState === 'loading') addEventListener('DOMContentLoaded', show, { once: true });
else show();

function show(): void {
  const element = document.getElementById('root');
  if (!element) return;
  const root = createRoot(element);
  // For `e2e/support/shared-page.ts`. This is not part of the automation API.
  Reflect.set(window, Symbol.for('lightcone.restart'), {
    unmount: () => root.unmount(),
    resetState,
    mount() {
      markRendered = trackPending();
      show();
    },
  });
  root.render(
    <>
      <RootErrorBoundary>
        <App />
      </RootErrorBoundary>
      <RenderedMarker />
    </>,
  );
}

/**
 * Reports that the page has rendered. Its effect runs after the effects of all earlier components.
 */
function RenderedMarker() {
  useEffect(markRendered, []);
  return null;
}
