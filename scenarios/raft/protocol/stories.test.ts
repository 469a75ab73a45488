import { testStories } from '../../../sim-core/testing/stories.ts';
import { runRaftStory } from './testing/story.ts';

testStories(new URL('./testdata/', import.meta.url), runRaftStory);
