/** Commands of the command palette: the edits that are currently possible, and navigation. */
import { MAX_SEED } from '../../../../sim-core/base/random/rng.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import { KEYS, READ_ONLY_KEYS, type Key } from './keys.ts';
import { showTable } from '../../../panels/open-panels.ts';
import { showVerdict, step } from '../../../session/navigate.ts';
import { presentView } from '../../../session/presenting.ts';
import {
  player,
  setAxis,
  setSpeed,
  setViewKind,
  SPEEDS,
  VIEW_KINDS,
} from '../../../session/player.ts';
import { hasTopology, listTabs, tabTitle } from '../../../session/tabs.ts';
import { describeVerdict } from '../../../model/text/claim-text.ts';
import { hasSpec, type OpenRecording } from '../../../model/run/open-run.ts';
import { findFailedClaim } from '../../../model/run/race.ts';
import { redoLast, undo, vary } from '../../../session/change-run.ts';
import { explore } from '../../../session/visit.ts';
import { getShortcut } from '../../../panels/editing/edit-keys.ts';
import {
  applyAndShowEdit,
  inspectedTarget,
  networkTarget,
} from '../../../panels/editing/apply-edit.ts';
import type { Edit, EditGroup } from '../../../panels/editing/offers/edit.ts';
import {
  flattenEdits,
  getLocalEditGroups,
  getEditGroups,
} from '../../../panels/editing/offers/offers.ts';
import { getStorySteps } from '../../../model/figure/steps.ts';
import { showStep } from '../../../session/story-steps.ts';
import { AXES } from '../../../model/axis/axis.ts';
import { hasLogicalTime } from '../../../../sim-core/trace/annotations.ts';

export interface PageCommand {
  readonly title: string;
  readonly key?: string | null;
  readonly act: () => void;
}

export interface CommandGroup {
  readonly name: string;
  readonly commands: readonly PageCommand[];
}

/**
 * Lists all commands, starting with those for the selection. The edits offered for each node apply
 * at the playhead.
 */
export function listCommands(run: OpenRecording): readonly CommandGroup[] {
  if (!hasSpec(run)) return [navigationGroup(run), keyGroup(READ_ONLY_KEYS)];
  if (findSteps(run.spec)) return [navigationGroup(run), keyGroup(KEYS, [UNDO, REDO])];
  const { trace } = run;
  const { at } = networkTarget() as { readonly at: number };
  const here = getEditGroups(run, inspectedTarget(run)).filter(({ about }) => about !== 'network');
  const lanes = trace.nodes.map((_node, lane) => ({ on: 'lane', lane, at }) as const);
  const nodes = lanes.map((target) => getLocalEditGroups(run, target));
  const network = getEditGroups(run, networkTarget());
  const groups = [
    editGroup('Here', here),
    navigationGroup(run),
    ...nodes.map((offers) => editGroup(offers[0]?.name ?? '', offers)),
    ...network.map((offer) => editGroup(offer.name, [offer])),
    keyGroup(KEYS, [UNDO, REDO]),
  ];
  return groups.filter(({ commands }) => commands.length > 0);
}

/** Turns input such as "seed 12" into a command. */
export function typedCommand(run: OpenRecording, typed: string): PageCommand | null {
  if (!hasSpec(run)) return null;
  const number = /^\s*(?:seed\s+)?(\d{1,10})\s*$/.exec(typed)?.[1];
  const seed = Number(number);
  if (number === undefined || seed > MAX_SEED || seed === run.spec.seed) return null;
  return { title: `Open seed ${seed}`, act: () => void vary(() => ({ seed })) };
}

function editGroup(name: string, offers: readonly EditGroup[]): CommandGroup {
  const titles = new Map(flattenEdits(offers).map((edit) => [edit.title, edit]));
  const commands = [...titles.values()].map((edit) => ({
    title: fullTitle(edit),
    // A shortcut applies only to the inspected event.
    key: name === 'Here' ? getShortcut(edit) : null,
    act: () => applyAndShowEdit(edit),
  }));
  return { name, commands };
}

/** Prefixes the edit's short name if the title does not contain it. */
function fullTitle({ short, title }: Edit): string {
  const [word = ''] = short.toLowerCase().split(/\W/);
  return title.toLowerCase().includes(word) ? title : `${short}: ${title}`;
}

const VIEW_LABELS = { timeline: 'Show the timeline', topology: 'Show the topology' } as const;
const AXIS_LABELS = {
  story: 'Axis: elastic time',
  physical: 'Axis: real time',
  logical: 'Axis: logical time',
  warped: 'Axis: compact time',
} as const;

function navigationGroup(run: OpenRecording): CommandGroup {
  const { verdicts, trace } = run;
  const variants = hasSpec(run)
    ? run.lesson.variants.filter(({ id }) => id !== run.spec.variant)
    : [];
  return {
    name: 'Go to',
    commands: [
      ...verdicts.map((verdict) => ({
        title: `Verdict: ${describeVerdict(verdict)}`,
        act: () => showVerdict(verdict),
      })),
      ...variants.map(({ id, title }) => ({
        title: `Variant: ${title}`,
        act: () => void vary(() => ({ variant: id })),
      })),
      ...exploreCommands(run),
      ...(hasTopology(trace) ? VIEW_KINDS : []).map((show) => ({
        title: VIEW_LABELS[show],
        act: () => player.setState(setViewKind(show)),
      })),
      ...AXES.map((axis) => ({
        title:
          axis === 'physical' && hasLogicalTime(trace.data) ? 'Axis: steps' : AXIS_LABELS[axis],
        act: () => player.setState(setAxis(axis)),
      })),
      { title: 'Present on a projector', act: presentView },
      { title: 'Playground: write your own protocol', act: () => location.assign('#/playground') },
      { title: 'Manual: guides and reference', act: () => location.assign('#/docs') },
      ...listTabs(trace).map((tab) => ({
        title: `Table: ${tabTitle(tab, trace)}`,
        act: () => showTable(tab),
      })),
      ...playbackCommands(run),
    ],
  };
}

function exploreCommands(run: OpenRecording): readonly PageCommand[] {
  if (!hasSpec(run)) return [];
  const failed = findFailedClaim(run);
  return [
    ...(failed === null ? [] : [{ title: 'Minimal counterexample', act: () => explore(failed) }]),
    { title: 'Explore: races, other seeds, model checking', act: () => explore() },
  ];
}

function playbackCommands(run: OpenRecording): readonly PageCommand[] {
  return [
    { title: 'Previous event', key: '←', act: () => step(-1) },
    { title: 'Next event', key: '→', act: () => step(1) },
    ...getStorySteps(run).map(({ number }) => ({
      title: `Story step ${number}`,
      act: () => player.setState(showStep(run, number)),
    })),
    ...SPEEDS.map((speed) => ({
      title: `Speed: ${speed}×`,
      act: () => player.setState(setSpeed(speed)),
    })),
  ];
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
