/** The title of the suggestion that the user last started in each system. It survives a reload. */
import { memoize } from '../../ui/page/memoize.ts';
import { createTabValue, type TabValue } from '../../ui/page/tab-storage.ts';
import { onReset } from '../../ui/page/state.ts';

const titles = new Map<string, TabValue>();
onReset(() => titles.clear());

export function getChosenSuggestion(scenario: string): TabValue {
  return memoize(titles, scenario, () => createTabValue(`lightcone.suggestion.${scenario}`));
}
