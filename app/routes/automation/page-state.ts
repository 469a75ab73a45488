/**
 * Page state for browser automation. The body has `data-idle` while nothing is loading or
 * animating, and `data-fingerprint` while a run is open.
 */
import { galleryFilter } from '../../session/gallery-filter.ts';
import { drawOnNextFrame, onFramesIdle } from '../../ui/page/frames.ts';
import { player } from '../../session/player.ts';
import { isUrlInSync } from '../../session/address.ts';
import { current } from '../../session/current.ts';
import { live } from '../../session/live/live.ts';
import { presenting } from '../../session/presenting.ts';
import { theme } from '../../ui/controls/theme.ts';
import { onLoads, pendingLoads } from '../../ui/page/loads.ts';

export function startPageState(): void {
  current.subscribe(markBusy);
  player.subscribe(markBusy);
  live.subscribe(markBusy);
  galleryFilter.subscribe(markBusy);
  theme.subscribe(markBusy);
  presenting.subscribe(markBusy);
  onLoads(markBusy);
  onFramesIdle(markIdleIfDone);
  addEventListener('hashchange', markBusy);
  // An input may start work only after the next render. A presentation stops keys at the window.
  for (const type of ['click', 'keydown', 'input', 'change', 'drop'])
    addEventListener(type, markBusy, { capture: true });
  document.fonts.addEventListener('loading', markBusy);
  document.fonts.addEventListener('loadingdone', markBusy);
  markBusy();
}

/** Calls back once the page is idle. */
export function whenIdle(callback: () => void): void {
  if (isIdle()) {
    callback();
    return;
  }
  const observer = new MutationObserver(() => {
    if (!isIdle()) return;
    observer.disconnect();
    callback();
  });
  observer.observe(document.body, { attributeFilter: ['data-idle'] });
}

function isIdle(): boolean {
  return document.body.hasAttribute('data-idle');
}

/** Clears the idle flag. The flag is set again after a frame that leaves no work pending. */
function markBusy(): void {
  document.body.removeAttribute('data-idle');
  drawOnNextFrame(showFingerprint);
}

function showFingerprint(): void {
  const { run, place } = current.getState();
  const fingerprint = (place === 'lab' ? run : live.getState().run)?.fingerprint;
  if (fingerprint) document.body.dataset['fingerprint'] = fingerprint;
  else delete document.body.dataset['fingerprint'];
}

function markIdleIfDone(): void {
  const isWaiting = pendingLoads() > 0 || document.fonts.status !== 'loaded';
  if (!isWaiting && isUrlInSync()) document.body.setAttribute('data-idle', '');
}
