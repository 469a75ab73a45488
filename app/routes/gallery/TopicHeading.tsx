/** The heading of a gallery section, which opens and folds the section. */
import { useStore } from 'zustand';
import type { Theme } from '../../../sim-core/lesson/lesson.ts';
import { ChevronIcon } from '../../ui/controls/icons.tsx';
import { createStore } from '../../ui/page/state.ts';

export interface TopicHeadingProps {
  readonly id: string;
  readonly theme: Theme;
  readonly title: string | undefined;
  readonly canFold: boolean;
}

export function TopicHeading({ id, theme, title, canFold }: TopicHeadingProps) {
  const isOpen = useIsTopicOpen(theme, canFold);
  const toggle = (): void => openTopics.setState({ [theme]: !isOpen });
  return (
    <h3 id={id}>
      {canFold ? (
        <button type="button" aria-expanded={isOpen} onClick={toggle}>
          {title}
          <ChevronIcon down={!isOpen} />
        </button>
      ) : (
        title
      )}
    </h3>
  );
}

export function useIsTopicOpen(theme: Theme, canFold: boolean): boolean {
  return useStore(openTopics, (open) => !canFold || open[theme] === true);
}

/** Kept outside the component, so that a topic is still open after a visit to a lesson. */
const openTopics = createStore<Readonly<Record<Theme, boolean>>>(() => ({}));
