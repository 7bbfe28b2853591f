import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vite';
import { first } from '../../vite.config.ts';

// The staff console is built separately, after `vite.config.ts`, so that it cannot enlarge the owners' and auditors'
// pages.
export default defineConfig({
  plugins: [vue({ features: { optionsAPI: false } }), first()],
  build: {
    target: 'es2020',
    emptyOutDir: false,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    rolldownOptions: {
      input: { desk: 'desk.html' },
      output: {
        entryFileNames: 'assets/[name]-[hash].js',
        chunkFileNames: ({ moduleIds }) =>
          `assets/desk-${moduleIds.some((id) => id.includes('/@vue/')) ? 'vue' : '[name]'}-[hash].js`,
        assetFileNames: ({ names }) =>
          `assets/${names.some((name) => /^(?:desk|start)\.css$/.test(name)) ? '[name]' : 'desk-base'}-[hash][extname]`,
      },
    },
  },
});
