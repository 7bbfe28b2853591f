import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vite';
import pages, { first } from '../../vite.config.ts';

// The trustee's page is built separately, so that it cannot enlarge the owners' and auditors' pages.
export default defineConfig({
  plugins: [vue({ features: { optionsAPI: false } }), first()],
  build: {
    target: 'es2020',
    emptyOutDir: false,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    rolldownOptions: { input: { trustee: 'trustee.html' } },
  },
  // The auditor's workers check the record.
  worker: pages.worker ?? {},
});
