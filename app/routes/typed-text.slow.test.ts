/**
 * No typed text is lost. Three tabs, each with its own copy of the page's modules, type, reload, go
 * back and close in random order. Their writes reach each other late, and storage fills up. In the
 * end a new tab must find every word that a tab has called saved, unless the user deleted it.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { byDepth } from '../../sim-core/testing/depth.ts';
import { createDraws } from '../../sim-core/testing/authoring/random-machines.ts';
import { FakeBrowser, FakeWindow } from '../testing/fake-browser.ts';

const SEEDS = byDepth(150, 1500);
const FIRST_SEED = 1 + SEEDS * Number(process.env['LIGHTCONE_SEED'] ?? 0);
const STEPS = 80;

async function loadTab() {
  vi.resetModules();
  const window = new FakeWindow();
  window.enter();
  (await import('../ui/page/storage.ts')).startStorage();
  return {
    window,
    reset: (await import('../ui/page/state.ts')).resetState,
    answers: await import('../session/answers/notebook.ts'),
    giving: await import('../session/answers/give-answers.ts'),
    code: (await import('./assignments/drafts.ts')).getDraft('paxos'),
    course: await import('./teach/editor/draft.ts'),
    playground: await import('./playground/drafts.ts'),
    sketch: await import('../session/answers/sketch-drafts.ts'),
    typed: await import('./sketch/typed-sketches.ts'),
    /** The editor of the playground or of a sketch. */
    editor: { id: '', text: '' },
    /** True in the back/forward cache, where a page gets no events. */
    isAway: false,
  };
}

type Tab = Awaited<ReturnType<typeof loadTab>>;

interface User {
  choose<T>(items: readonly T[]): T | undefined;
  /** Returns a word that has never been typed. */
  newWord(): string;
  /** Adds a new word to a text, or deletes a word. */
  edit(text: string): string;
  /** Notes that the user deletes the words in this value on purpose. */
  delete(value: unknown): void;
  /** Notes that Undo may take back any word that was typed in this tab. */
  undo(): void;
}

interface Place {
  /** All that the user can reach. */
  read(tab: Tab): unknown;
  /** What the tab calls saved. */
  readSaved(tab: Tab): unknown;
  readonly actions: readonly ((tab: Tab, user: User) => void)[];
}

interface Store {
  getState(): unknown;
  readonly status: { getState(): { readonly problem: unknown } };
}

/** Most screens say “saved” unless their store reports a problem. */
function inStore(getStore: (tab: Tab) => Store, ...actions: Place['actions']): Place {
  const read = (tab: Tab) => getStore(tab).getState();
  const readSaved = (tab: Tab) => getStore(tab).status.getState().problem === null && read(tab);
  return { read, readSaved, actions };
}

function typeCode({ code }: Tab, user: User): void {
  code.edit(user.edit(code.getState() ?? ''));
}

function typeInStep({ course }: Tab, user: User): void {
  const row = user.choose(course.drafts.getState().draft.rows);
  if (!row) return;
  const { step } = row;
  const changed =
    'ask' in step ? { ask: user.edit(step.ask) } : 'rows' in step && { rows: user.edit(step.rows) };
  const next = { ...row, step: { ...step, ...changed } } as typeof row;
  course.updateDraft((draft) => course.replaceRow(draft, next), `${row.key}`);
}

function typeProtocol({ playground, editor }: Tab, text: string): void {
  playground.saveEdit(editor.text, text, editor.id);
  editor.text = text;
}

function typeSketch({ typed, editor }: Tab, text: string): void {
  typed.saveTyping(editor.text, text, 'diagram');
  editor.text = text;
}

const PLACES: Readonly<Record<string, Place>> = {
  'free text': inStore(
    ({ answers }) => answers.notebook,
    ({ answers, giving }, user) => {
      const question = user.choose(['course/why', 'course/how']) ?? '';
      const stored = answers.notebook.getState().answers;
      const before = giving.findAnswer(stored, { question, text: '' })?.text ?? '';
      giving.noteText(question, before, user.edit(before));
    },
  ),
  name: inStore(
    ({ answers }) => answers.studentName,
    ({ answers }, user) => {
      const before = answers.studentName.getState();
      answers.noteName(before, user.edit(before));
    },
  ),
  'sketch replies': inStore(
    ({ sketch }) => sketch.sketchDrafts,
    ({ sketch }, user) => {
      const subject = user.choose(['course/clocks 1', 'course/clocks 2']) ?? '';
      const cell = user.choose(['a', 'b']) ?? '';
      const before = sketch.findDraft(sketch.sketchDrafts.getState(), subject).replies[cell];
      sketch.editReply(subject, cell, before, user.edit(String(before ?? '')) || undefined);
    },
  ),
  sketches: inStore(
    ({ typed }) => typed.typedSketches,
    (tab, user) => typeSketch(tab, user.edit(tab.editor.text)),
    (tab, user) => typeSketch(tab, user.edit(tab.editor.text)),
    (tab, user) => {
      tab.editor.text = user.choose(tab.typed.typedSketches.getState())?.text ?? '';
    },
  ),
  'assignment code': inStore(
    ({ code }) => code.stored,
    typeCode,
    typeCode,
    typeCode,
    ({ code }, user) => {
      const earlier = code.stored.getState().earlier.map(({ source }) => source);
      const source = user.choose(['starter', user.newWord(), ...earlier]) ?? '';
      code.replace(source, 'starter', { sentence: 'Replaced.', base: null });
    },
    ({ code }, user) => {
      const { source = '' } = user.choose(code.stored.getState().earlier) ?? {};
      user.delete(source);
      code.deleteEarlier(source);
    },
  ),
  'course drafts': inStore(
    ({ course }) => course.drafts,
    typeInStep,
    typeInStep,
    typeInStep,
    ({ course }, user) => {
      course.updateDraft((draft) => ({ ...draft, title: user.edit(draft.title) }), 'title');
    },
    ({ course }, user) => {
      const name = user.newWord().toUpperCase();
      const word = user.newWord();
      const steps = [
        { question: name, ask: word },
        { sketch: name, rows: word },
      ];
      course.updateDraft((draft) => course.addRow(draft, user.choose(steps)!));
    },
    ({ course }, user) => {
      const row = user.choose(course.drafts.getState().draft.rows);
      user.delete(row);
      if (row) course.updateDraft((draft) => course.removeRow(draft, row.key));
    },
    ({ course }, user) => {
      const { draft, earlier } = course.drafts.getState();
      const copy = course.packToDraft({ id: draft.id, title: 'Stored', steps: [] }, draft.id);
      course.switchDraft(user.choose([course.emptyDraft(), copy, ...earlier])!);
    },
    ({ course }, user) => {
      user.undo();
      course.undoChange();
    },
  ),
  'playground drafts': {
    read: ({ playground }) => playground.drafts.getState(),
    readSaved: ({ playground, editor }) => playground.isSaved(editor.text) && editor.text,
    actions: [
      (tab, user) => typeProtocol(tab, user.edit(tab.editor.text)),
      (tab, user) => typeProtocol(tab, user.edit(tab.editor.text)),
      (tab, user) => {
        // The user opens another tab's draft, and may paste something else over it.
        const { playground, editor } = tab;
        const others = playground.drafts.getState().filter((one) => one.tab !== editor.id);
        editor.text = user.choose(others)?.source ?? '';
        playground.openDraft(editor.text, editor.id);
        if (user.choose([true, false])) typeProtocol(tab, user.newWord());
      },
    ],
  },
};

const tabs: Tab[] = [];

beforeAll(async () => {
  while (tabs.length < 3) tabs.push(await loadTab());
  vi.useFakeTimers();
});

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.resetModules();
});

function listWords(value: unknown): readonly string[] {
  return JSON.stringify(value ?? '').match(/word\d+_/g) ?? [];
}

/** One random history of the tabs. */
class Trial {
  readonly saved = new Set<string>();
  readonly deleted = new Set<string>();
  private readonly browser = new FakeBrowser();
  private readonly authors = new Map<string, Tab>();
  private readonly below: (limit: number) => number;
  private readonly place: Place;

  constructor(place: Place, seed: number) {
    this.place = place;
    this.below = createDraws(seed);
    vi.spyOn(Math, 'random').mockImplementation(() => this.below(2 ** 30) / 2 ** 30);
    vi.stubGlobal('crypto', {
      getRandomValues: (array: Uint32Array) => array.map(() => this.below(2 ** 30)),
    });
    for (const tab of tabs) this.open(tab);
  }

  /** Returns the words that a new tab finds after all tabs have closed. */
  run(): readonly string[] {
    const used = tabs.slice(this.below(2));
    for (let step = 0; step < STEPS; step++) {
      const tab = used[this.below(used.length)]!;
      vi.setSystemTime(Date.now() + this.below(2));
      tab.window.enter();
      this.act(tab);
      for (const word of listWords(this.place.readSaved(tab))) this.saved.add(word);
    }
    this.browser.acceptAll();
    this.open(tabs[0]!);
    return listWords(this.place.read(tabs[0]!));
  }

  private act(tab: Tab): void {
    const { below, browser, place } = this;
    const { window } = tab;
    const kind = below(20);
    if (kind < 4) return browser.accept(below(100), 1 + below(8));
    if (kind < 9) {
      if (below(2) === 0) browser.acceptAll();
      window.localStorage.receive(1 + below(12));
      if (!tab.isAway && below(4) > 0) window.fire('storage');
    } else if (kind === 9) {
      browser.setQuota(below(2) === 0 ? Infinity : window.localStorage.size + below(400) - 100);
    } else if (kind === 10) {
      if (below(2) === 0) window.fire('pagehide');
      this.open(tab);
    } else if (kind === 11) {
      window.fire('pagehide');
      if (below(2) === 0) this.load(tab);
      else tab.isAway = true;
    } else if (tab.isAway) {
      tab.isAway = false;
      window.fire('pageshow');
    } else {
      place.actions[below(place.actions.length)]!(tab, this.createUser(tab));
    }
  }

  private open(tab: Tab): void {
    tab.window.localStorage = this.browser.openCache();
    tab.window.sessionStorage.items.clear();
    this.load(tab);
  }

  private load(tab: Tab): void {
    tab.window.enter();
    tab.reset();
    tab.editor = { id: `tab ${this.below(2 ** 30)}`, text: '' };
    tab.isAway = false;
    tab.window.fire('pageshow');
  }

  private createUser(tab: Tab): User {
    const { below, authors, deleted } = this;
    const user: User = {
      choose: (items) => (items.length > 0 ? items[below(items.length)] : undefined),
      newWord() {
        const word = `word${authors.size}_`;
        authors.set(word, tab);
        return word;
      },
      edit(text) {
        const words = text.match(/\S+/g) ?? [];
        const index = below(words.length + 1);
        if (below(5) > 0) return words.toSpliced(index, 0, user.newWord()).join(' ');
        user.delete(words[index]);
        return words.toSpliced(index, 1).join(' ');
      },
      delete: (value) => listWords(value).forEach((word) => deleted.add(word)),
      undo: () => authors.forEach((author, word) => author === tab && deleted.add(word)),
    };
    return user;
  }
}

test.each(Object.entries(PLACES))('no saved word is lost from %s', (_, place) => {
  let checked = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
    const trial = new Trial(place, seed);
    const found = trial.run();
    const kept = [...trial.saved].filter((word) => !trial.deleted.has(word));
    checked += kept.length;
    expect({ seed, lost: kept.filter((word) => !found.includes(word)) }).toEqual({
      seed,
      lost: [],
    });
  }
  expect(checked).toBeGreaterThan(SEEDS);
});
