/** Recognizes the submissions of groups, and keeps their numbers from being taken for those of students. */
import type { Sheet } from './csv.ts';
import type { Learner } from './handed-in.ts';
import { isCanvasExport } from './lms-export.ts';
import { hasGroupWork } from './matching.ts';
import { lookLikeTeams } from './platforms.ts';

/**
 * Marks the submissions as those of teams, if they are. Moodle takes grades and feedback back by the number of a
 * participant. A group's number would name somebody else, so its teams get neither an id nor a folder to upload.
 * @param sheet the class list, if there is one
 */
export function markTeams<Each extends Learner>(
  submissions: readonly Each[],
  sheet: Sheet | undefined,
  { teams = false, feedback }: { readonly teams?: boolean; readonly feedback?: string },
  complain: (text: string) => void,
): readonly Each[] {
  if (submissions.every(({ folder }) => folder === undefined)) {
    if (teams && sheet && isCanvasExport(sheet))
      complain(
        "Canvas files a group's work under one member, and its export doesn't list the groups. So the other members count as without a submission here. Give them their group's score before you import the file.",
      );
    return teams ? submissions.map((each) => ({ ...each, isTeam: true })) : submissions;
  }
  if (!teams && !lookLikeTeams(submissions) && !(sheet && hasGroupWork(sheet, submissions))) {
    if (feedback !== undefined)
      complain(
        `The folders in ${feedback} are for individual students. If this Moodle assignment is for groups, don't upload them, because pages would reach the wrong students: delete them, and grade again with --teams.`,
      );
    return submissions;
  }
  complain(
    "These are Moodle's group folders. Moodle takes grades and feedback back only by student, so the results have no ids, and the pages aren't in folders to upload. Attach each page to its team in Moodle's grader.",
  );
  return submissions.map((each) => ({ ...each, isTeam: true, id: undefined, folder: undefined }));
}
