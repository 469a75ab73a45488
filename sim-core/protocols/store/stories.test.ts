import { testStories } from '../../testing/stories.ts';
import { runStory } from './testing/story.ts';

testStories(new URL('./testdata/', import.meta.url), runStory);
