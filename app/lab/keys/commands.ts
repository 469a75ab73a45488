/** Commands of the command palette: the edits that are currently possible, and navigation. */
import { HIGHEST_SEED } from '../../../sim-core/base/luck.ts';
import { stepsOf } from '../../../sim-core/run/steps.ts';
import { KEYS, LOOKING, type Key } from './keys.ts';
import { showVerdict } from '../../session/navigate.ts';
import { present } from '../../session/presenting.ts';
import { openTab, player, runAlong, showAs, SHOWS } from '../../session/player.ts';
import { tabsOf, tabTitle } from '../../session/tabs.ts';
import { verdictWords } from '../../words/claim-words.ts';
import { hasRecipe, type OpenRecording } from '../../run/open-run.ts';
import { failedClaim } from '../../run/struck.ts';
import { explore, redoLast, undo, vary } from '../../session/visit.ts';
import { keyOf } from '../../editing/edit-keys.ts';
import { doEdit, inspectedTarget, networkNow } from '../../editing/do.ts';
import { holding, takeUp } from '../../editing/holding.ts';
import type { Edit, Offer } from '../../editing/offers/edit.ts';
import { editsOf, nearOffersAt, offersAt } from '../../editing/offers/offers.ts';
import { TOOLS } from '../../editing/tools.ts';
import { AXES } from '../../axis/axis.ts';

export interface PageCommand {
  readonly title: string;
  readonly key?: string | null;
  readonly act: () => void;
}

export interface CommandGroup {
  readonly name: string;
  readonly commands: readonly PageCommand[];
}

/** Lists the commands for the selection first. Edits on every node apply at the playhead. */
export function commandsOf(run: OpenRecording): readonly CommandGroup[] {
  if (!hasRecipe(run)) return [waysGroup(run), keyGroup(LOOKING)];
  if (stepsOf(run.spec)) return [waysGroup(run), keyGroup(KEYS, [UNDO, REDO])];
  const { trace } = run;
  const { at } = networkNow() as { readonly at: number };
  const here = offersAt(run, inspectedTarget(run)).filter(({ about }) => about !== 'network');
  const lanes = trace.nodes.map((_node, lane) => ({ on: 'lane', lane, at }) as const);
  const nodes = lanes.map((target) => nearOffersAt(run, target));
  const network = offersAt(run, networkNow());
  const groups = [
    editGroup('Here', here),
    waysGroup(run),
    toolGroup(),
    ...nodes.map((offers) => editGroup(offers[0]?.name ?? '', offers)),
    ...network.map((offer) => editGroup(offer.name, [offer])),
    keyGroup(KEYS, [UNDO, REDO]),
  ];
  return groups.filter(({ commands }) => commands.length > 0);
}

/** Turns input such as "seed 12" into a command. */
export function typedCommand(run: OpenRecording, typed: string): PageCommand | null {
  if (!hasRecipe(run)) return null;
  const number = /^\s*(?:seed\s+)?(\d{1,10})\s*$/.exec(typed)?.[1];
  const seed = Number(number);
  if (number === undefined || seed > HIGHEST_SEED || seed === run.spec.seed) return null;
  return { title: `Open seed ${seed}`, act: () => void vary(() => ({ seed })) };
}

function editGroup(name: string, offers: readonly Offer[]): CommandGroup {
  const titles = new Map(editsOf(offers).map((edit) => [edit.title, edit]));
  const commands = [...titles.values()].map((edit) => ({
    title: fullTitle(edit),
    // A shortcut applies only to the inspected event.
    key: name === 'Here' ? keyOf(edit) : null,
    act: () => doEdit(edit),
  }));
  return { name, commands };
}

/** Prefixes the edit's short name if the title does not contain it. */
function fullTitle({ short, title }: Edit): string {
  const [word = ''] = short.toLowerCase().split(/\W/);
  return title.toLowerCase().includes(word) ? title : `${short}: ${title}`;
}

const SHOW_WORDS = { timeline: 'Show the timeline', topology: 'Show the topology' } as const;
const AXIS_WORDS = {
  physical: 'Axis: real time',
  logical: 'Axis: logical time',
  warped: 'Axis: compressed time',
} as const;

function waysGroup(run: OpenRecording): CommandGroup {
  const { verdicts, trace } = run;
  const variants = hasRecipe(run)
    ? run.lesson.variants.filter(({ id }) => id !== run.spec.variant)
    : [];
  return {
    name: 'Go to',
    commands: [
      ...verdicts.map((verdict) => ({
        title: `Verdict: ${verdictWords(verdict)}`,
        act: () => showVerdict(verdict),
      })),
      ...variants.map(({ id, title }) => ({
        title: `Variant: ${title}`,
        act: () => void vary(() => ({ variant: id })),
      })),
      ...exploreCommands(run),
      ...SHOWS.map((show) => ({
        title: SHOW_WORDS[show],
        act: () => player.setState(showAs(show)),
      })),
      ...AXES.map((axis) => ({
        title: AXIS_WORDS[axis],
        act: () => player.setState(runAlong(axis)),
      })),
      { title: 'Present on a projector', act: () => present(true) },
      ...tabsOf(trace).map((tab) => ({
        title: `Table: ${tabTitle(tab, trace)}`,
        act: () => player.setState(openTab(tab)),
      })),
    ],
  };
}

function exploreCommands(run: OpenRecording): readonly PageCommand[] {
  if (!hasRecipe(run)) return [];
  const failed = failedClaim(run);
  return [
    ...(failed === null ? [] : [{ title: 'Minimal counterexample', act: () => explore(failed) }]),
    { title: 'Explore: races, other seeds, model checking', act: () => explore() },
  ];
}

function toolGroup(): CommandGroup {
  return {
    name: 'Select a tool',
    commands: TOOLS.map(({ id, name }) => ({
      title: `Tool: ${name.toLowerCase()}`,
      act: () => holding.setState(takeUp(id)),
    })),
  };
}

/** Lists the shortcuts whose action does not need the keyboard event. */
function keyGroup(keys: readonly Key[], others: readonly PageCommand[] = []): CommandGroup {
  const commands = keys.flatMap((key) => {
    const title = key.words.charAt(0).toUpperCase() + key.words.slice(1);
    return 'act' in key ? [{ title, key: key.shown, act: key.act }] : [];
  });
  return { name: 'Commands', commands: [...commands, ...others] };
}

const UNDO: PageCommand = { title: 'Undo the last edit', key: 'Ctrl Z', act: () => void undo() };
const REDO: PageCommand = {
  title: 'Redo the edit',
  key: 'Ctrl Shift Z',
  act: () => void redoLast(),
};
