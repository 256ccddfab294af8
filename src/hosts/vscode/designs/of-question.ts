/** Opens the solution of a design question and its mistakes as a document of the learner's own, and runs one of them. */
import { UserError } from '../../../shared/util/user-error.ts';
import {
  conditionsOf,
  buildQuestionDesigns,
  tellMiss,
  type QuestionDesign,
} from '../../../course/pack/design-questions/design-questions.ts';
import type { Question } from '../../../course/pack/model.ts';
import { scenarioName } from '../../../course/practice/interview.ts';
import { underConditions } from '../../../design/checks/conditions.ts';
import { withEffect } from '../../../design/flow/flow-edit.ts';
import type { VsCode } from '../host.ts';
import type { DesignSubject } from './subject.ts';

/**
 * Opens one of a question's designs. All of them are in one document, so that *Compare with…* finds the others.
 * @param index a position in `designsOf(question)`
 */
export async function showQuestionDesign(vscode: VsCode, question: Question, index: number): Promise<DesignSubject> {
  const { workspace, window, l10n } = vscode;
  const designs = buildQuestionDesigns(question);
  const conditions = conditionsOf(question);
  if (!conditions || index >= designs.length) throw new UserError(l10n.t('The question has no such design.'));
  const standalone = (text: string): string => {
    const loaded = underConditions(text, conditions);
    return (conditions.flow ? withEffect(loaded, conditions.flow) : loaded).trimEnd();
  };
  const sections = designs.map((design, index) =>
    [...introOf(vscode, design, index), `\`\`\`mermaid\n${standalone(design.text)}\n\`\`\``].join('\n\n'),
  );
  const content = `# ${scenarioName(question)}\n\n${sections.join('\n\n')}\n`;
  const isSame = (text: string): boolean => text.replaceAll('\r\n', '\n') === content;
  const document =
    workspace.textDocuments.find((open) => open.isUntitled && isSame(open.getText())) ??
    (await workspace.openTextDocument({ language: 'markdown', content }));
  const line = content.slice(0, content.indexOf(sections[index]!)).split('\n').length - 1;
  const heading = new vscode.Range(line, 0, line, 0);
  const editor = await window.showTextDocument(document, { selection: heading });
  editor.revealRange(heading, vscode.TextEditorRevealType.AtTop);
  return { file: document.uri.toString(), index };
}

function introOf({ l10n }: VsCode, { mistake }: QuestionDesign, index: number): readonly string[] {
  if (!mistake) return [`## ${l10n.t('Solution')}`];
  const hint = mistake.when === undefined ? '' : ` ${l10n.t('Press *What breaks first?* to see it.')}`;
  return [`## ${l10n.t('Mistake {0}', index)}`, mistake.answer, tellMiss(mistake) + hint];
}
