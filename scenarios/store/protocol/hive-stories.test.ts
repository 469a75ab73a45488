import { testStories } from '../../../sim-core/testing/stories.ts';
import { runHiveStory } from './testing/hive-story.ts';

testStories(new URL('./hive-testdata/', import.meta.url), runHiveStory);
