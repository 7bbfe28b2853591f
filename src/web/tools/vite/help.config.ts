import { defineConfig } from 'vite';
import { manual } from '../manual.ts';

// The manual. Its pages have no script, so the style is the only entry.
export default defineConfig({
  plugins: [manual()],
  build: {
    target: 'es2020',
    emptyOutDir: false,
    assetsInlineLimit: 0,
    rolldownOptions: { input: { help: 'src/help/help.css' } },
  },
});
