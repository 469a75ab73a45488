/** The captions of a run, and each change of the current one, so that a rewind is a lookup. */
import { getItem } from '../../../base/checked.ts';
import { bisect } from '../../../base/lists.ts';
import type { Micros } from '../../../base/time.ts';
import { MAX_EPISODE_HISTORY, MAX_HISTORY } from './caption.ts';
import type { Caption, CaptionText, Narration } from './caption.ts';
import type { Call, Draft, Scene, Wording } from './narrator.ts';
import { startSentence } from './node-words.ts';

/** A draft with its entry in the history. */
interface Candidate {
  readonly draft: Draft;
  readonly entry: Caption;
  readonly at: Micros;
  /** True if the entry tells an earlier event of the same topic in other words. */
  readonly isRepeat?: boolean;
}

interface Change extends Omit<Narration, 'history'> {
  readonly at: Micros;
  /** True if the change was stored before the run reached its time. */
  readonly isAhead?: boolean;
}

export class CaptionLog {
  /** An id is the index of an entry. The later versions of a tally repeat the first one's id. */
  private readonly history: Caption[] = [];
  private readonly changes: Change[];
  /** The drafts that can be current. The last has priority. */
  private candidates: Candidate[] = [];
  private readonly topics = new Map<string, Caption>();
  /** By the time of an action: the time from which the history omits it. */
  private readonly replaced = new Map<Micros, Micros>();
  /** The most important of the latest actions that were given together. */
  private lead: { readonly candidate: Candidate; readonly weight: number } | null = null;

  constructor(intro: CaptionText) {
    this.changes = [{ at: 0, intro, current: null }];
  }

  get nextId(): number {
    return this.history.length;
  }

  /** Lets the next caption replace the current one, and lets every topic be told again. */
  startEpisode(keepsFindings: boolean): void {
    this.topics.clear();
    this.candidates = this.candidates.filter(({ draft }) => {
      return keepsFindings && draft.kind === 'finding';
    });
  }

  /** Lets a call's result replace the findings so far, except violations and its own race. */
  makeWayFor(call: Call): void {
    this.candidates = this.candidates.filter(({ draft }) => {
      const { kind, tone, race } = draft;
      const isOwn = draft.call === call || [race?.first, race?.second].includes(call.begin.request);
      return kind !== 'finding' || tone === 'violated' || isOwn;
    });
  }

  /** Lets a draft replace the captions up to a time. Only a numbered step replaces a violation. */
  expire(until: Micros, { mark }: Draft): void {
    this.candidates = this.candidates.filter(({ draft, at }) => {
      return at > until || (draft.tone === 'violated' && !mark);
    });
  }

  add(draft: Draft, at: Micros): void {
    const { topic, replaces } = draft;
    if (replaces !== undefined) this.replaced.set(replaces, at);
    const known = topic === undefined ? undefined : this.topics.get(topic);
    const told = toCaption(draft, known?.id ?? this.nextId, at);
    const entry = known && !draft.isTally ? known : told;
    if (entry === told) this.history.push(entry);
    if (topic !== undefined) this.topics.set(topic, entry);
    const others = this.candidates.filter((one) => one.entry.id !== entry.id);
    this.candidates = [...others, { draft, entry, at, isRepeat: told.text !== entry.text }]
      .sort((a, b) => getRank(a.draft) - getRank(b.draft))
      .slice(-MAX_HISTORY);
  }

  /** Starts a group of actions that are given together. */
  startBurst(): void {
    this.lead = null;
  }

  /** Puts the latest action behind a weightier one of its burst, and returns true if it did. */
  weighAction(weight: number): boolean {
    const { lead, candidates } = this;
    if (!lead || weight >= lead.weight) {
      const candidate = candidates.findLast(({ draft }) => getRank(draft) === 0);
      this.lead = candidate ? { candidate, weight } : null;
      return false;
    }
    const latest = candidates.at(-1);
    if (latest?.draft.kind !== 'action' || lead.candidate.draft.call?.end) return false;
    candidates.push({ ...lead.candidate, at: latest.at });
    return true;
  }

  /** Returns the most important draft or, if that is out of date, a finding or else the latest. */
  choose(scene: Scene): Omit<Candidate, 'at'> | null {
    const weigh = ({ draft }: Candidate): number => Math.max(1, getRank(draft));
    const others = this.candidates.slice(0, -1).sort((a, b) => weigh(a) - weigh(b) || a.at - b.at);
    for (const candidate of [...others, ...this.candidates.slice(-1)].toReversed()) {
      const { draft } = candidate;
      const wording = draft.update ? draft.update(scene) : {};
      if (wording) return { ...candidate, draft: { ...draft, ...wording } };
    }
    // An action has still happened, even if its consequences are over.
    const entry = this.candidates[0]?.entry ?? this.history.at(-1);
    return entry ? { draft: { kind: entry.kind, text: entry.text, reason: '' }, entry } : null;
  }

  /** Enters an outcome in the history. No earlier caption becomes current again. */
  addOutcome(draft: Draft, at: Micros): Caption {
    const entry = toCaption(draft, this.nextId, at);
    this.history.push(entry);
    this.candidates = [];
    return entry;
  }

  /** The opening follows the scene only until the first caption. It is then part of the past. */
  show(change: Change): void {
    const { current, stall } = change;
    const last = getItem(this.changes, this.changes.length - 1);
    const { intro } = current === null ? change : last;
    const isSame =
      last.stall === stall &&
      last.current?.tone === current?.tone &&
      last.current?.id === current?.id &&
      last.current?.at === current?.at &&
      isWordedAlike(last.current, current);
    if (!isSame || !isWordedAlike(last.intro, intro)) this.changes.push({ ...change, intro });
  }

  /** @param from the start of the timeline's episode */
  read(at: Micros, from: Micros = Infinity): Narration {
    const {
      intro,
      current: chosen,
      stall,
    } = getItem(this.changes, countUntil(this.changes, at) - 1);
    // Even an outranked entry is current at its own instant, so that a rewind to it shows it.
    const current = chosen?.at === at ? chosen : (this.findEntry(at) ?? chosen);
    const recent = new Map<number, Caption>();
    for (let index = countUntil(this.history, at); index > 0; index--) {
      const entry = getItem(this.history, index - 1);
      if (recent.size >= (entry.at < from ? MAX_HISTORY : MAX_EPISODE_HISTORY)) break;
      const isReplaced = entry.kind === 'action' && (this.replaced.get(entry.at) ?? Infinity) <= at;
      if (!isReplaced && !recent.has(entry.id)) recent.set(entry.id, entry);
    }
    if (current && !recent.has(current.id))
      recent.set(current.id, getItem(this.history, current.id));
    return { intro, current, history: [...recent.values()].toReversed(), ...(stall && { stall }) };
  }

  /** Returns the time of the next result, finding or change of the current caption, or null. */
  findNext(after: Micros): Micros | null {
    const change = this.findChange(after);
    const end = countUntil(this.history, change ?? Infinity);
    const skipped = this.history.slice(countUntil(this.history, after), end);
    return skipped.find((entry) => getRank(entry) > 0)?.at ?? change;
  }

  /** Returns the time at which the next outcome is told or reworded, perhaps between events. */
  findNextOutcome(after: Micros): Micros | null {
    const change = this.changes[countUntil(this.changes, after)];
    return change?.current?.isOutcome ? change.at : null;
  }

  /** Returns the most important entry of an instant. */
  private findEntry(at: Micros): Caption | undefined {
    const { history } = this;
    const entries = history.slice(countUntil(history, at - 1), countUntil(history, at));
    return entries.sort((a, b) => getRank(a) - getRank(b)).at(-1);
  }

  private findChange(after: Micros): Micros | null {
    const first = countUntil(this.changes, after);
    const shown = getItem(this.changes, first - 1).current;
    const end = this.changes.length - (this.changes.at(-1)?.isAhead ? 1 : 0);
    for (let index = first; index < end; index++) {
      const { at, current } = getItem(this.changes, index);
      // Actions that were given together are a microsecond apart.
      if (index + 1 < end && getItem(this.changes, index + 1).at <= at + 1) continue;
      if (current?.id !== shown?.id || current?.text !== shown?.text) return at;
    }
    return null;
  }
}

export function toCaption(draft: Draft, id: number, at: Micros): Caption {
  const { kind, tone, claim, mark, events, race, isWait, isBeat, isOutcome } = draft;
  const text = startSentence(draft.text);
  const reason = startSentence(draft.reason);
  const finding = { ...(tone && { tone }), ...(claim !== undefined && { claim }) };
  const evidence = { ...(mark && { mark }), ...(events && { events }), ...(race && { race }) };
  const pacing = { ...(isWait && { isWait }), ...(isBeat && { isBeat }) };
  return {
    id,
    at,
    kind,
    text,
    reason,
    ...finding,
    ...evidence,
    ...pacing,
    ...(isOutcome && { isOutcome }),
  };
}

function getRank({ kind, tone }: Draft): number {
  if (kind === 'finding') return tone === 'violated' ? 3 : 2;
  return kind === 'result' ? 1 : 0;
}

function isWordedAlike(a: Wording | null, b: Wording | null): boolean {
  return a?.text === b?.text && a?.reason === b?.reason && a?.isWait === b?.isWait;
}

function countUntil(items: readonly { readonly at: Micros }[], at: Micros): number {
  return bisect(items.length, (index) => getItem(items, index).at <= at);
}
