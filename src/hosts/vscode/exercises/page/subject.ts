import * as v from 'valibot';

/** The editor column for the page. The code is in the next one, for every exercise. */
export const READING_COLUMN = 1;

/** The folder of a learner's copy, or an exercise that has none in this window. */
export const ExerciseSubject = v.union([
  v.object({ folder: v.string() }),
  v.object({ packId: v.string(), topicId: v.string(), itemId: v.string(), isPreview: v.boolean() }),
]);

export type ExerciseSubject = v.InferOutput<typeof ExerciseSubject>;

/** What a page keeps across a reload: the id by which it finds its copy if the folder has moved. */
export const SavedPage = v.object({ copy: v.string() });
