/** Settings of a live run: its size, its network, the system's bugs and the seed. */
import { useId } from 'react';
import { useStore } from 'zustand';
import { listVariantBugs, toBugVariant } from '../../../sim-core/lesson/live.ts';
import type { LiveAction } from '../../../sim-core/run/live/actions.ts';
import type { LiveSetup } from '../../../sim-core/run/live/view.ts';
import { showOtherOrder } from '../../panels/live/other-order.ts';
import { addNotices, current } from '../../session/current.ts';
import { perform, replayLive, restartLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { formatLatency } from './format-latency.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './popups.module.css';

export function Settings() {
  const setup = useStore(live, (state) => state.setup);
  const seed = useStore(live, ({ spec }) => spec?.seed ?? 0);
  if (!setup) return null;
  return (
    <>
      <div className={styles['fields']}>
        <Size setup={setup} />
        <Network pace={setup.pace} />
      </div>
      {setup.bugs.length > 0 ? <Bugs setup={setup} /> : <Variants setup={setup} />}
      <h2 className={controls['heading']}>Seed {seed}</h2>
      <div className={styles['buttons']}>
        <Button onClick={() => void showOtherOrder()}>Other order</Button>
        <p className={styles['hint']}>
          Repeats your actions with the next seed that changes a result.
        </p>
        <ThemeSwitch />
      </div>
    </>
  );
}

interface SetupProps {
  readonly setup: LiveSetup;
}

interface FieldProps {
  readonly name: string;
  readonly hint: string;
  readonly value: string;
  /** Labels by value. */
  readonly options: readonly (readonly [string, string])[];
  readonly onChange: (value: string) => void;
}

function Field({ name, hint, value, options, onChange }: FieldProps) {
  const id = useId();
  return (
    <>
      <label htmlFor={id}>{name}</label>
      <select
        id={id}
        className={controls['field']}
        value={value}
        aria-describedby={`${id}-hint`}
        onChange={({ target }) => onChange(target.value)}
      >
        {[...new Map(options)].map(([option, label]) => (
          <option key={option} value={option}>
            {label}
          </option>
        ))}
      </select>
      <span id={`${id}-hint`} className={styles['hint']}>
        {hint}
      </span>
    </>
  );
}

/** A longer list of sizes would not fit a menu. */
const MAX_SIZES = 20;

function Size({ setup }: SetupProps) {
  const parameters = useStore(live, ({ spec }) => spec?.parameters);
  const size = setup.lesson.parameters.find(({ name }) => name === 'size');
  if (!size || !('least' in size) || size.least === size.most) return null;
  const length = Math.min(MAX_SIZES, size.most - size.least + 1);
  const sizes = Array.from({ length }, (_, offset) => String(size.least + offset));
  const resize = (chosen: string): void => {
    const { size: _, ...others } = parameters ?? {};
    const changed = Number(chosen) === size.usual ? others : { ...others, size: Number(chosen) };
    void restartLive({ parameters: changed });
  };
  return (
    <Field
      name={size.title}
      hint="starts over"
      value={String(parameters?.['size'] ?? size.usual)}
      options={sizes.map((one) => [one, one])}
      onChange={resize}
    />
  );
}

const LOSSES = [0, 1, 5, 10, 20, 30, 50, 100];
/** In seconds on the screen at normal speed, so that each choice suits each system. */
const LATENCIES = [
  [0.1, 0.2],
  [0.5, 0.5],
  [0.5, 1],
  [0.25, 2.5],
  [2, 4],
] as const;

function Network({ pace }: { readonly pace: number }) {
  const loss = useStore(live, ({ view }) => view?.status.network.loss ?? 0);
  const latency = useStore(live, ({ view }) => {
    const range = view?.status.network.latency;
    return range ? formatLatency(range) : '';
  });
  const ranges = LATENCIES.map(([low, high]) => {
    return { low: Math.round(low * pace), high: Math.round(high * pace) };
  });
  const latencies = [...ranges.map(formatLatency), latency].map((one) => [one, one] as const);
  const findRange = (chosen: string) => ranges.find((one) => formatLatency(one) === chosen) ?? null;
  return (
    <>
      <Field
        name="Message loss"
        hint="from now on"
        value={String(loss)}
        options={[...LOSSES, loss].sort((a, b) => a - b).map((one) => [String(one), `${one}%`])}
        onChange={(chosen) => void changeNetwork({ type: 'network', loss: Number(chosen) })}
      />
      <Field
        name="Latency"
        hint="from now on"
        value={latency}
        options={[['', 'usual'], ...latencies.filter(([one]) => one !== '')]}
        onChange={(chosen) => void changeNetwork({ type: 'network', latency: findRange(chosen) })}
      />
    </>
  );
}

async function changeNetwork(action: LiveAction): Promise<void> {
  const done = await perform(action);
  if (!done.ok && done.code !== 'live-limit') current.setState(addNotices([done.error]));
}

function Bugs({ setup: { bugs } }: SetupProps) {
  const chosen = listVariantBugs(useStore(live, ({ spec }) => spec?.variant ?? ''));
  const toggle = (bug: string): void => {
    void replayLive(({ variant }) => {
      const before = listVariantBugs(variant);
      const ids = bugs.map(({ id }) => id).filter((id) => before.includes(id) !== (id === bug));
      return { variant: toBugVariant(ids) };
    });
  };
  return (
    <>
      <h2 className={controls['heading']}>Known bugs</h2>
      <p className={styles['hint']}>A switch repeats your actions with or without the bug.</p>
      <ul className={styles['bugs']}>
        {bugs.map(({ id, title, about, lesson }) => (
          <li key={id}>
            <label>
              <input
                type="checkbox"
                role="switch"
                checked={chosen.includes(id)}
                onChange={() => toggle(id)}
              />
              {title}
            </label>
            <p className={styles['hint']}>
              {about}{' '}
              <a href={`#/${lesson}`} target="_blank" aria-label={`Lesson: ${title}`}>
                Lesson
              </a>
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}

/** A user's protocol has variants in place of bugs. */
function Variants({ setup: { lesson } }: SetupProps) {
  const variant = useStore(live, ({ spec }) => spec?.variant ?? '');
  if (lesson.variants.length < 2) return null;
  return (
    <div className={styles['fields']}>
      <Field
        name="Variant"
        hint="repeats your actions"
        value={variant}
        options={lesson.variants.map(({ id, title }) => [id, title])}
        onChange={(chosen) => void replayLive(() => ({ variant: chosen }))}
      />
    </div>
  );
}
