/**
 * URL synchronization. The URL holds the run spec and the whole view state, so reload, bookmarks
 * and Back restore the screen. It is written only when the page is idle. Writes are rate-limited
 * (`address-bar.ts`), and retried if the browser rejects one.
 */
import { isGallery, readGallery, wanted, writeGallery } from './wanted.ts';
import { drawOnNextFrame, onRest } from '../page/frames.ts';
import { presenting } from './presenting.ts';
import { player } from './player.ts';
import { addressBarHashOf, exploringHashOf } from './link-now.ts';
import { APART, writeHash, type How } from './address-bar.ts';
import { current } from './current.ts';
import { follow, onMoved } from './visit.ts';
import { hasRecipe } from '../run/open-run.ts';

/** The last hash that was followed or written. A different hash in the URL is not handled yet. */
let heard = '';

/** A write that was delayed by the rate limit or rejected by the browser. */
let due: Due | null = null;

interface Due {
  readonly mode: How;
  readonly refused: boolean;
  readonly timer: ReturnType<typeof setTimeout>;
}

/**
 * True if the page and the URL agree, or the browser has rejected the write that would sync them.
 */
export function isAddressHeard(): boolean {
  return location.hash === heard && (due === null || due.refused);
}

export function startAddress(): void {
  onMoved(() => write('push'));
  onRest(() => write('replace'));
  current.subscribe(soon);
  // Starting or stopping a comparison adds a history entry.
  current.subscribe((now, before) => {
    if ((now.comparedSpec === null) !== (before.comparedSpec === null)) write('push');
  });
  player.subscribe(soon);
  presenting.subscribe(soon);
  wanted.subscribe(soon);
  // Our own writes fire no `hashchange`, so this event comes from typing, a link or Back.
  addEventListener('hashchange', hear);
  hear();
}

function hear(): void {
  heard = location.hash;
  void follow(heard);
}

function soon(): void {
  drawOnNextFrame(nothing);
}

/** Empty draw task. It forces a frame, after which the idle callbacks run. */
function nothing(): void {
  return;
}

function write(how: How): void {
  const meant = due?.mode === 'push' ? 'push' : how;
  clearTimeout(due?.timer);
  due = null;
  const hash = hashNow();
  if (hash === null || hash === location.hash) return;
  const outcome = writeHash(meant, hash);
  heard = location.hash;
  if (outcome === 'written') return;
  const refused = outcome === 'refused';
  due = { mode: meant, refused, timer: setTimeout(soon, refused ? REFUSED : APART) };
}

/**
 * Returns the hash to write, or null for no change. An invalid URL stays while its error is shown.
 */
function hashNow(): string | null {
  const { run, place, problem, pending, embed } = current.getState();
  if (problem || pending || location.hash !== heard) return null;
  // An imported recording cannot be represented in the URL.
  if (place === 'lab') {
    return run && hasRecipe(run) ? addressBarHashOf(run, player.getState(), embed) : null;
  }
  if (place === 'explore' && run && hasRecipe(run)) return exploringHashOf(run, player.getState());
  if (!isGallery(heard)) return null;
  const asked = writeGallery(wanted.getState());
  // Several URLs mean the unfiltered gallery.
  return asked === writeGallery(readGallery(heard)[0]) ? null : asked;
}

/** Delay in milliseconds before retrying a write that the browser rejected. */
const REFUSED = 1000;
