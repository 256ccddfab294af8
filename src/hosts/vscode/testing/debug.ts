/** Attaches a debugger of VS Code to the process with the learner's code. */
import path from 'node:path';
import type * as vscode from 'vscode';
import type { Language } from '#course/grader/languages/language.ts';
import type { DebugAddress } from '#course/grader/verdict.ts';
import { messageOf } from '#shared/contract/messaging/errors.ts';
import { isInside } from '#shared/os/same-file.ts';
import { UserError } from '#shared/util/user-error.ts';
import { commandId } from '../commands.ts';
import { requireComputer } from '../computer.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import { inBackground } from '../errors.ts';
import type { VsCode } from '../host.ts';
import { debuggerFor } from './debuggers.ts';
import type { GradableCopy } from './items.ts';
import type { DebugSetup } from './run-types.ts';

/**
 * Creates the function that sets up a debugger for a test run.
 * @param failed the test that failed, which can also be repeated in a terminal
 * @throws UserError that says why the exercise can't be debugged here
 */
export function createDebugSetup(vscode: VsCode, log: vscode.LogOutputChannel, failed?: vscode.TestItem): DebugSetup {
  return async (run, { found, folder }, language, stop) => {
    const { l10n, extensions } = vscode;
    requireComputer(vscode, l10n.t('Debugging'));
    if (folder.scheme !== 'file') throw new UserError(l10n.t('Only exercises in a folder on disk can be debugged.'));
    const chosen = debuggerFor(language);
    const extension = chosen?.extensions.map((id) => extensions.getExtension(id)).find((each) => each !== undefined);
    if (!chosen || !extension) {
      const message = chosen
        ? l10n.t(
            'Debugging needs the extension "{0}" ({1}), which is not installed or is disabled.',
            chosen.title,
            chosen.extensions[0],
          )
        : l10n.t('VS Code has no debugger for solutions in {0}.', language?.title ?? '');
      inBackground(
        vscode,
        offerHelp(vscode, message, chosen && ['workbench.extensions.installExtension', chosen.extensions[0]], failed),
      );
      throw new UserError(message);
    }
    const tool = await chosen.toolOf?.(await extension.activate());
    if (chosen.onDemand && !path.isAbsolute(tool ?? '')) {
      const message = l10n.t(
        'Debugging needs {0}, which is not installed. Choose it from the tools of the extension "{1}", and debug again.',
        chosen.onDemand.title,
        chosen.title,
      );
      inBackground(vscode, offerHelp(vscode, message, [chosen.onDemand.command], failed));
      throw new UserError(message);
    }
    const attachTo = async (address: DebugAddress): Promise<void> => {
      const configuration = {
        ...chosen.attach(await withStepFilter(language, address, folder.fsPath, stop.signal), folder.fsPath),
        request: 'attach',
        // The code's output appears with the test, so the Debug Console would stay empty.
        internalConsoleOptions: 'neverOpen',
        name: l10n.t('Debug {0}', found.exercise.title),
      };
      await attach(vscode, run, folder, configuration, stop);
    };
    return {
      root: folder.fsPath,
      tool,
      onListening: (address) => {
        attachTo(address).catch((error: unknown) => {
          log.error('The debugger could not be attached.', messageOf(error));
          stop.abort();
        });
      },
    };
  };
}

/** Returns the address to attach to, which is that of a proxy if the debugger can't skip other code by itself. */
export async function withStepFilter(
  language: Language | undefined,
  address: DebugAddress,
  root: string,
  signal: AbortSignal,
): Promise<DebugAddress> {
  if (!debuggerFor(language)?.lacksStepFilter) return address;
  const { filterSteps } = await import('./step-filter.ts');
  // The driver's files are built beside the solution's, so they also seem to be in the learner's folder.
  const isOwn = (file: string): boolean => isInside(root, file) && !language?.beside?.includes(path.basename(file));
  return filterSteps(address, isOwn, signal);
}

/**
 * Cancels a run under the debugger if the learner moves on before its first pause, because a pause takes over the
 * window. Moving on means editing the code, or bringing a tab to the front that doesn't belong to the exercise.
 */
export function cancelOnMovingOn(vscode: VsCode, { folder, found }: GradableCopy, stop: AbortController): Disposable {
  const { window, workspace, debug, l10n, TabInputText } = vscode;
  const { title } = found.exercise;
  const listOtherTabs = (): string[] =>
    window.tabGroups.all.flatMap(({ activeTab }) => {
      if (!activeTab) return [];
      const { input, label } = activeTab;
      if (input instanceof TabInputText) return isInside(folder, input.uri) ? [] : input.uri.toString();
      return label === title ? [] : label;
    });
  const before = listOtherTabs();
  const listeners = new Disposables();
  const cancel = (message: string): void => {
    listeners.dispose();
    if (!stop.signal.aborted) void window.showInformationMessage(message);
    stop.abort();
  };
  const lookAtTabs = (): void => {
    if (listOtherTabs().some((tab) => !before.includes(tab)))
      cancel(l10n.t('Debugging "{0}" was canceled, because you opened something else before it was ready.', title));
  };
  listeners.add(window.tabGroups.onDidChangeTabs(lookAtTabs));
  listeners.add(
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && isInside(folder, document.uri))
        cancel(l10n.t('Debugging "{0}" was canceled, because you edited the code before it was ready.', title));
    }),
  );
  listeners.add(debug.onDidChangeActiveStackItem((item) => item && 'frameId' in item && listeners.dispose()));
  return listeners;
}

/** @param installer the command that installs what is missing, with its arguments */
async function offerHelp(
  { window, commands, l10n }: VsCode,
  message: string,
  installer: readonly [string, ...string[]] | undefined,
  failed: vscode.TestItem | undefined,
): Promise<void> {
  const install = l10n.t('Install');
  const repeat = l10n.t('Repeat This Run in a Terminal');
  const choice = await window.showWarningMessage(message, ...(installer ? [install] : []), ...(failed ? [repeat] : []));
  if (installer && choice === install) await commands.executeCommand(...installer);
  if (choice === repeat) await commands.executeCommand(commandId('repeatFailingRun'), failed);
}

/** Ends the run when the user ends the debug session. */
async function attach(
  { commands, debug, workspace, l10n }: VsCode,
  run: vscode.TestRun,
  folder: vscode.Uri,
  configuration: vscode.DebugConfiguration,
  stop: AbortController,
): Promise<void> {
  // The session of the previous run has the same name, and may only end now.
  const runId = crypto.randomUUID();
  const ended = debug.onDidTerminateDebugSession((session) => {
    if (session.configuration['runId'] === runId && session.parentSession === undefined) stop.abort();
  });
  run.onDidDispose(() => void ended.dispose());
  stop.signal.addEventListener('abort', () => void ended.dispose());
  const attached = await debug.startDebugging(
    workspace.getWorkspaceFolder(folder),
    { ...configuration, runId },
    { testRun: run },
  );
  if (!attached) throw new UserError(l10n.t('The debugger refused to attach.'));
  // The desk has closed the side bar. The view expands the local variables only if it is open before the pause.
  await commands.executeCommand('workbench.debug.action.focusVariablesView');
}
