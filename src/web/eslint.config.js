// `npm run lint`: the recommended rules for TypeScript, with types, and for Vue, without those on layout. Types
// themselves are checked by `npm run check`.
//
// Files older than this check are left as they are. They are listed by name in eslint.older.txt, so that no new file
// can be left out by a pattern. A renamed file counts as old: write its new name into the list.
import { existsSync, readFileSync } from 'node:fs';
import js from '@eslint/js';
import vue from 'eslint-plugin-vue';
import { defineConfig, globalIgnores } from 'eslint/config';
import ts from 'typescript-eslint';
import { createParser } from './tools/lint-parser.mjs';

const root = import.meta.dirname;
const older = readFileSync(`${root}/eslint.older.txt`, 'utf8')
  .split('\n')
  .filter((line) => line !== '');
const gone = older.filter((file) => !existsSync(`${root}/${file}`));
if (gone.length > 0) {
  throw new Error(
    `eslint.older.txt lists files that are gone: remove them, or write their new names if they were renamed: ${gone.join(', ')}`,
  );
}

const project = [`${root}/tsconfig.json`, `${root}/test/tsconfig.json`];
// An editor keeps this module while files change, so it gets the usual parser.
const parser = process.env.npm_lifecycle_event === 'lint' ? createParser(project) : ts.parser;

export default defineConfig(
  // Made by a program: the build, and the types of the API.
  globalIgnores(['dist/', 'src/api/types.ts', ...older]),
  // AssemblyScript, which only looks like TypeScript; its compiler checks it.
  globalIgnores(['wasm/']),
  {
    files: ['**/*.ts', '**/*.vue'],
    extends: [
      js.configs.recommended,
      ts.configs.recommendedTypeChecked,
      vue.configs['flat/recommended'],
      vue.configs['no-layout-rules'],
    ],
    languageOptions: {
      parserOptions: {
        // Of the scripts in .vue files; the files themselves are read by the parser that the Vue rules bring.
        parser,
        project,
        tsconfigRootDir: root,
        extraFileExtensions: ['.vue'],
      },
    },
    rules: {
      // TypeScript knows which names exist.
      'no-undef': 'off',
      // An optional property that is left out is undefined, and its type says so.
      'vue/require-default-prop': 'off',
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '/api\\.ts$',
              importNames: ['json'],
              message: 'Use fetchJson, which takes the type of the response from the API description.',
            },
          ],
        },
      ],
    },
  },
  // .ts files use the same parser, so that the types are worked out once.
  { files: ['**/*.ts'], languageOptions: { parser } },
);
