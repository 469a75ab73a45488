import { testStories } from '../../../sim-core/testing/stories.ts';
import { runStory } from './testing/story.ts';

testStories(new URL('./testdata/', import.meta.url), runStory);
