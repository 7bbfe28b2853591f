import { fileURLToPath } from 'node:url';

const modules = new Map<string, Promise<{ module: unknown }>>();

/** Imports a module of `src/` that Node.js cannot load, because it uses a Vite feature such as `import.meta.glob`. */
export async function importSource<Module>(path: string): Promise<Module> {
  const { runnerImport } = await import('vite');
  const loading = modules.get(path) ?? runnerImport(fileURLToPath(new URL(`../../src/${path}`, import.meta.url)));
  modules.set(path, loading);
  return (await loading).module as Module;
}
