/** The course's position, note and next step, above a step that has no question to carry them. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { hasSpec } from '../../model/run/open-run.ts';
import { noteOpenedView, toViewKey } from '../../session/courses/opened-views.ts';
import { findRunStop, locateStop, type Course, type CourseStop } from '../../session/course.ts';
import { current, type SessionState } from '../../session/current.ts';
import { live } from '../../session/live/live.ts';
import { presenting } from '../../session/presenting.ts';
import { findNextLink, type NextLink } from '../story/next-stop.ts';
import styles from './banners.module.css';

export function CourseStrip({ open }: { readonly open: Course }) {
  const state = useStore(current);
  useStore(live, ({ spec }) => spec?.code ?? spec?.scenario);
  const isPresented = useStore(presenting, ({ on }) => on);
  const stop = findShownStop(state, open);
  const key = stop?.kind === 'view' ? toViewKey(open.id, stop.href) : null;
  useEffect(() => {
    if (key !== null) noteOpenedView(key);
  }, [key]);
  // A lesson's stages and a presentation's slides lead to the next step themselves.
  const hasOwnWay = state.place === 'lab' && (isPresented || state.asking !== null);
  if (!stop?.kind || hasOwnWay) return null;
  return <Strip open={open} stop={stop} isPresented={isPresented} />;
}

interface StripProps {
  readonly open: Course;
  readonly stop: CourseStop;
  readonly isPresented: boolean;
}

function Strip({ open, stop, isPresented }: StripProps) {
  const next = findNextLink(open, stop);
  const onward = next.href;
  useEffect(() => {
    if (!isPresented) return undefined;
    const advance = (event: KeyboardEvent): void => {
      if (event.key !== 'PageDown') return;
      event.preventDefault();
      location.assign(onward);
    };
    addEventListener('keydown', advance);
    return () => removeEventListener('keydown', advance);
  }, [isPresented, onward]);
  return <StepPosition open={open} stop={stop} next={next} />;
}

type PositionProps = Pick<StripProps, 'open' | 'stop'> & { readonly next: NextLink };

export function StepPosition({ open, stop, next }: PositionProps) {
  const { number, of, text } = locateStop(stop, open.stops);
  return (
    <nav aria-label="Course" className={styles['course']}>
      <p>
        <a href={`#/teach?course=${open.id}`}>{open.title}</a>
        {` · Step ${number} of ${of}`}
        {text !== '' && ` · ${text}`}
      </p>
      <a href={next.href}>{next.label}</a>
    </nav>
  );
}

function findShownStop(state: SessionState, { stops }: Course): CourseStop | undefined {
  const { place, query, embed } = state;
  if (place === 'assignments') {
    const fields = new URLSearchParams(query);
    const name = fields.get('open');
    const code = fields.get('code');
    const stop = stops.find((one) => one.kind === 'assignment' && one.name === name);
    // A link with other code must not pose as the course's step.
    return code === null || stop?.href.includes(`code=${code}&`) ? stop : undefined;
  }
  const run = state.asking?.whole ?? state.run;
  const isRun = (place === 'lab' || place === 'explore') && run !== null && hasSpec(run);
  const spec = isRun ? run.spec : place === 'live' && live.getState().spec;
  return spec && !embed ? findRunStop(spec) : undefined;
}
