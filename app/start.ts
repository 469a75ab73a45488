/**
 * Startup script. It is small, so that a link shows its diagram quickly. It starts the worker and
 * loads the gallery or the lab. The worker computes the URL's run while the page's code is still
 * loading. Only the lesson cards grow with the number of lessons, so they are a separate file with
 * its own size limit.
 */
import { startWorker } from './worker/start-worker.ts';
import './ui/style/tokens.css';
import './ui/style/base.css';

const ROUTES = {
  lab: () => import('./routes/lab/Lab.tsx'),
  live: () => import('./routes/live/Live.tsx'),
  gallery: () => import('./routes/gallery/Gallery.tsx'),
} as const;

/** True if the URL names a run: `#/raft/election?seed=7`. */
const isLink = /^#\/(?!docs\/)[\w-]+\/[\w-]+/.test(location.hash);
/** True if the link most likely opens the live screen. */
const isLive = /^#\/live\/(?!.*run\.screen=lab)/.test(location.hash);

startWorker(
  isLink && !location.hash.includes('/playground/')
    ? location.hash.replace('#/explore/', '#/')
    : '',
);
// Preloads the route before the router has started.
void ROUTES[isLive ? 'live' : isLink ? 'lab' : 'gallery']();
if (isLive) {
  void import('./session/live/follow-live.ts');
  void import('../scenarios/live-cards.ts?data');
}
// All screens but the live one start with the monospace font (`base.css`).
document.documentElement.toggleAttribute('data-preloads-mono', !isLive);
// A bare lesson link starts with its question.
if (isLink && !isLive && /^[^?]*$|[?&](?:ask|story\.stage)\b/.test(location.hash))
  void import('./routes/ask/PredictionView.tsx');
// A link with edits, code or a comparison needs the schemas (`model/run/link-parser.ts`).
if (/[?&](?:x=|code=|with-)/.test(location.hash)) void import('../sim-core/spec/schema.ts');
void import('./main.tsx');
