// typescript-eslint's parser with one TypeScript program per project, for a run in which no file changes.
//
// The Vue parser passes on only the script of a .vue file. typescript-eslint takes that for an edit of the file, and
// works out all types again for each component. These programs hold the scripts from the start.
import { dirname } from 'node:path';
import typescript from 'typescript';
import tslint from 'typescript-eslint';

const SCRIPT = /<script\b[^>]*>(.*?)<\/script>/s;
const VUE = { extension: 'vue', isMixedContent: false, scriptKind: typescript.ScriptKind.Deferred };

function createProgram(project) {
  const { config, error } = typescript.readConfigFile(project, typescript.sys.readFile);
  const { options, fileNames, errors } = typescript.parseJsonConfigFileContent(
    config,
    typescript.sys,
    dirname(project),
    { allowNonTsExtensions: true },
    project,
    [],
    [VUE],
  );
  const fault = error ?? errors[0];
  if (fault) throw new Error(`${project}: ${typescript.flattenDiagnosticMessageText(fault.messageText, '\n')}`);

  const host = typescript.createCompilerHost(options, true);
  host.readFile = (file) => {
    const text = typescript.sys.readFile(file);
    return file.endsWith('.vue') ? SCRIPT.exec(text ?? '')?.[1] : text;
  };
  return typescript.createProgram(fileNames, options, host);
}

/**
 * Returns a parser for the files of these `tsconfig.json`. It uses a program only if that holds the same text as
 * ESLint.
 */
export function createParser(projects) {
  const programs = projects.map(createProgram);
  return {
    meta: tslint.parser.meta,
    parseForESLint(code, options) {
      const program = options.project && programs.find((each) => each.getSourceFile(options.filePath)?.text === code);
      return tslint.parser.parseForESLint(code, program ? { ...options, project: null, programs: [program] } : options);
    },
  };
}
