/** The page's chunks: which modules load together. */
import type { Rolldown } from 'vite';

/** A chunk absorbs its modules' dependencies, so shared chunks must come first. */
const CHUNKS = [
  'start',
  'cards',
  'page',
  'radix',
  'radix-presence',
  'gallery',
  'lab',
  'radix-overlays',
  'views',
  'cluster',
  'live-run',
];

export function listPageChunks(): Rolldown.CodeSplittingGroup[] {
  const names = new Map<string, string | null>();
  const groups = CHUNKS.map((chunk, index) => ({
    name(id: string, graph: Rolldown.ChunkingContext): string | null {
      if (!names.has(id)) names.set(id, getChunkName(id, graph));
      return names.get(id) === chunk ? chunk : null;
    },
    priority: 10 - index,
  }));
  return [{ name: getRulesChunk, priority: 20 }, ...groups];
}

/** Entry modules, by chunk name. */
const ENTRY_MODULES = {
  page: /\/app\/main\.tsx$/,
  gallery: /\/app\/routes\/gallery\/Gallery\.tsx$/,
  lab: /\/app\/routes\/lab\/Lab\.tsx$/,
} as const;

/** The live screen has no chunk of its own, because lazy panels of the lab share much of it. */
const LIVE_ENTRY = /\/app\/routes\/live\/Live\.tsx$/;
const LIVE_OVERLAYS = /\/app\/panels\/live\/overlays\.tsx$/;
/** The code that it shares with them would be 20 small files, and delay its picture. */
const LIVE_CHUNKS = {
  views: /\/(?:sim-core\/(?!run\/live)|app\/(?:model|ui\/page|panels\/systems)\/).*\.ts$/,
  cluster: /\/app\/panels\/topology\//,
  'live-run': /\/(?:sim-core\/run|app\/session)\/live\//,
} as const;

/**
 * Assigns a module to a chunk. The page and each route get one chunk, and modules that two routes
 * share go into the page's chunk. The lesson cards grow with the number of lessons, so they get
 * their own chunk.
 *
 * By default the bundler groups modules by their importers. That split changes with every new
 * import, and many small files are larger in total than one big file.
 */
function getChunkName(id: string, graph: Rolldown.ChunkingContext): string | null {
  if (id.endsWith('/scenarios/cards.ts')) return 'cards';
  if (isStartModule(id, graph)) return 'start';
  if (LAZY_MODULES.test(id)) return null;
  if (OVERLAY_MODULES.test(id)) return 'radix-overlays';
  if (GALLERY_MODULES.test(id)) return 'gallery';
  // Tabs and overlays need this, but the gallery does not.
  if (id.includes('/@radix-ui/react-presence/')) return 'radix-presence';
  if (id.includes('/@radix-ui/')) return 'radix';
  const [route, another] = Object.entries(ENTRY_MODULES)
    .filter(([, entry]) => isNeededBy(entry, id, graph))
    .map(([name]) => name);
  if (route === undefined) {
    const [chunk] = Object.entries(LIVE_CHUNKS).find(([, modules]) => modules.test(id)) ?? [];
    return chunk !== undefined && isNeededBy(LIVE_ENTRY, id, graph) ? chunk : null;
  }
  const isLive = [LIVE_ENTRY, LIVE_OVERLAYS].some((entry) => isNeededBy(entry, id, graph));
  return another !== undefined || isLive ? 'page' : route;
}

/** Puts each protocol's raw source text, which users can read in the page, into one chunk. */
function getRulesChunk(id: string): string | null {
  const [, family, shared] =
    /\/scenarios\/(?:([\w-]+)\/protocol|shared\/([\w-]+))\/.*\?raw$/.exec(id) ?? [];
  const protocol = family ?? shared;
  return protocol === undefined ? null : `rules-${protocol}`;
}

/** True for modules of the start script, which must not depend on another chunk. */
function isStartModule(id: string, graph: Rolldown.ChunkingContext): boolean {
  return id.includes('vite/preload-helper') || isNeededBy(/\/app\/start\.ts$/, id, graph);
}

function isNeededBy(entry: RegExp, id: string, graph: Rolldown.ChunkingContext): boolean {
  const seen = new Set<string>();
  const leadsTo = (module: string): boolean => {
    if (entry.test(module)) return true;
    if (seen.has(module)) return false;
    seen.add(module);
    return graph.getModuleInfo(module)?.importers.some(leadsTo) ?? false;
  };
  return leadsTo(id);
}

/**
 * Modules that only the gallery uses, or only lazy chunks use (`LAZY_MODULES`). They are listed by
 * hand because radix-ui exports all its components from one file, so every route appears to need
 * them.
 */
const GALLERY_MODULES = /@radix-ui\/react-toggle(?:-group)?\//;
const LAZY_MODULES = /@radix-ui\/(?:react-(?:menu|dropdown-menu|tabs|slider)|number)\//;
/** Dialogs and popovers, with the packages that only they use. They share one lazy chunk. */
const OVERLAY_MODULES = new RegExp(
  `/node_modules/(?:${[
    '@radix-ui/react-(?:dialog|popover|popper|arrow|portal|dismissable-layer|focus-[a-z]+)',
    '@floating-ui/[a-z-]+',
    'react-remove-scroll(?:-bar)?|react-style-singleton|use-callback-ref|use-sidecar',
    'aria-hidden|get-nonce|tslib',
  ].join('|')})/`,
);
