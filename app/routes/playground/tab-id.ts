/**
 * The id of this browser tab. It survives a reload, but a duplicated tab gets its own, although it
 * inherits `sessionStorage`: only a page that began to load before the last one left takes the id.
 */
import { createTabValue } from '../../ui/page/tab-storage.ts';
import { createId } from '../../ui/page/stored-list.ts';

/** In milliseconds. Browsers round their clocks. */
const CLOCK_ERROR = 500;

const lastPage = createTabValue('lightcone.tab');
const [lastId = '', leftAt] = lastPage.get()?.split(' ') ?? [];

export const TAB_ID = performance.timeOrigin < Number(leftAt) + CLOCK_ERROR ? lastId : createId();

addEventListener('pagehide', () => lastPage.set(`${TAB_ID} ${Date.now()}`));
