/**
 * The address bar is the document: whatever is on the screen is in it, so that reload, bookmark and
 * Back rebuild it. Written when everything has come to rest, never while something moves.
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

/** The hash that was last followed or written. Another one in the bar has not been heard of yet. */
let heard = '';

/** What is still to be written: put off by us, or refused by the browser. */
let due: Due | null = null;

interface Due {
  readonly how: How;
  readonly refused: boolean;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Whether the page is where the address bar says, as far as the browser lets it say so. */
export function isAddressHeard(): boolean {
  return location.hash === heard && (due === null || due.refused);
}

export function startAddress(): void {
  onMoved(() => write('push'));
  onRest(() => write('replace'));
  current.subscribe(soon);
  // To compare, and to stop, are ways that Back goes back.
  current.subscribe((now, before) => {
    if ((now.beside === null) !== (before.beside === null)) write('push');
  });
  player.subscribe(soon);
  presenting.subscribe(soon);
  wanted.subscribe(soon);
  // What we write ourselves fires no such event: this one was typed, followed or gone back to.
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

/** A frame without a drawing, after which the page is at rest. */
function nothing(): void {
  return;
}

function write(how: How): void {
  const meant = due?.how === 'push' ? 'push' : how;
  clearTimeout(due?.timer);
  due = null;
  const hash = hashNow();
  if (hash === null || hash === location.hash) return;
  const outcome = writeHash(meant, hash);
  heard = location.hash;
  if (outcome === 'written') return;
  const refused = outcome === 'refused';
  due = { how: meant, refused, timer: setTimeout(soon, refused ? REFUSED : APART) };
}

/** Null: the address should stay. A wrong one does as long as its problem is on the screen. */
function hashNow(): string | null {
  const { run, place, problem, pending, embed } = current.getState();
  if (problem || pending || location.hash !== heard) return null;
  // What came as a file is not in the address, and cannot be.
  if (place === 'lab') {
    return run && hasRecipe(run) ? addressBarHashOf(run, player.getState(), embed) : null;
  }
  if (place === 'explore' && run && hasRecipe(run)) return exploringHashOf(run, player.getState());
  if (!isGallery(heard)) return null;
  const asked = writeGallery(wanted.getState());
  // There are several ways to ask for everything.
  return asked === writeGallery(readGallery(heard)[0]) ? null : asked;
}

/** A browser that has refused is asked again after so many milliseconds. */
const REFUSED = 1000;
