/** Grades every solution, starter and wrong variant in every language, which takes ten minutes. */
import { testAllExercises } from '../course/grader/languages/exercises.ts';

testAllExercises();
