/**
 * Page state for browser automation. The body has `data-idle` while nothing is loading or
 * animating, and `data-fingerprint` while a run is open.
 */
import { wanted } from '../session/wanted.ts';
import { drawOnNextFrame, onRest } from '../page/frames.ts';
import { player } from '../session/player.ts';
import { isAddressHeard } from '../session/address.ts';
import { onAnswered, pendingAnswers } from '../session/client.ts';
import { current } from '../session/current.ts';
import { presenting } from '../session/presenting.ts';
import { theme } from '../controls/theme.ts';
import { onLoads, pendingLoads } from '../page/loads.ts';

export function startPageState(): void {
  current.subscribe(stir);
  player.subscribe(stir);
  wanted.subscribe(stir);
  theme.subscribe(stir);
  presenting.subscribe(stir);
  onAnswered(stir);
  onLoads(stir);
  onRest(settle);
  addEventListener('hashchange', stir);
  document.addEventListener('click', stir, { capture: true });
  document.addEventListener('keydown', stir, { capture: true });
  document.fonts.addEventListener('loading', stir);
  document.fonts.addEventListener('loadingdone', stir);
  stir();
}

/** Calls back once the page is idle. */
export function whenIdle(callback: () => void): void {
  if (isIdle()) {
    callback();
    return;
  }
  const watch = new MutationObserver(() => {
    if (!isIdle()) return;
    watch.disconnect();
    callback();
  });
  watch.observe(document.body, { attributeFilter: ['data-idle'] });
}

function isIdle(): boolean {
  return document.body.hasAttribute('data-idle');
}

/** Clears the idle flag. The flag is set again after a frame that leaves no work pending. */
function stir(): void {
  document.body.removeAttribute('data-idle');
  drawOnNextFrame(showFingerprint);
}

function showFingerprint(): void {
  const { run, place } = current.getState();
  const print = place === 'lab' ? run?.fingerprint : null;
  if (print) document.body.dataset['fingerprint'] = print;
  else delete document.body.dataset['fingerprint'];
}

function settle(): void {
  const asked = pendingAnswers() + pendingLoads() > 0;
  const waits = asked || document.fonts.status !== 'loaded';
  if (!waits && isAddressHeard()) document.body.setAttribute('data-idle', '');
}
