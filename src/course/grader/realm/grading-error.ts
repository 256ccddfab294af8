/** An exception that says something about the learner's code. It ends the test case, and nothing may wrap it. */
export abstract class GradingError extends Error {}

/** The test uses the grading API wrongly. That isn't the learner's fault. */
export class Misuse extends GradingError {}
