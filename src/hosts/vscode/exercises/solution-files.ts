/**
 * The file system that serves a pack's solutions. VS Code restores its tabs after a window reload, which it doesn't do
 * for virtual documents. Language servers leave its files alone, whose imports only resolve in the learner's copy.
 */
import type * as vscode from 'vscode';
import type { CourseService } from '../course/course-service.ts';
import { Disposables } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import { SOLUTION_SCHEME } from './solution-scheme.ts';

export function solutionFiles(vscode: VsCode, course: CourseService): vscode.Disposable {
  const readFile = async (uri: vscode.Uri): Promise<Uint8Array> =>
    (await import('./solutions.ts')).readSolution(vscode, course, uri);
  const refuse = (uri: vscode.Uri): never => {
    throw vscode.FileSystemError.NoPermissions(uri);
  };
  const provider: vscode.FileSystemProvider = {
    onDidChangeFile: () => new Disposables(),
    watch: () => new Disposables(),
    stat: async (uri) => ({ type: vscode.FileType.File, ctime: 0, mtime: 0, size: (await readFile(uri)).length }),
    readFile,
    readDirectory: () => [],
    writeFile: refuse,
    createDirectory: refuse,
    delete: refuse,
    rename: refuse,
  };
  return vscode.workspace.registerFileSystemProvider(SOLUTION_SCHEME, provider, {
    isCaseSensitive: true,
    isReadonly: true,
  });
}
