/** The page: what it listens to, and what it shows. */
import { useEffect } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './App.tsx';
import { BrokenBoundary } from './Broken.tsx';
import { startAutomation } from './automation/automation.ts';
import { startPageState } from './automation/page-state.ts';
import { startFailures } from './failures/ours.ts';
import { wait } from './page/loads.ts';
import { startStorage } from './page/storage.ts';
import { startPlaying } from './lab/playing.ts';
import { startAsking } from './session/asking.ts';
import { startAddress } from './session/address.ts';
import { startTitle } from './session/title.ts';
import { startTheme } from './controls/theme.ts';

startStorage();
startTheme();
startPlaying();
startAsking();
startAutomation();
startTitle();
startFailures();
startAddress();
/** The page is not at rest before its elements stand there. */
const isShown = wait();
// After the address: the page is at rest once that is written.
startPageState();

/** The first script does not wait for the page's elements. */
if (document.readyState === 'loading') addEventListener('DOMContentLoaded', show, { once: true });
else show();

function show(): void {
  const root = document.getElementById('root');
  if (!root) return;
  createRoot(root).render(
    <>
      <BrokenBoundary>
        <App />
      </BrokenBoundary>
      <Last />
    </>,
  );
}

/** Its effect comes after those of all before it. */
function Last() {
  useEffect(isShown, []);
  return null;
}
