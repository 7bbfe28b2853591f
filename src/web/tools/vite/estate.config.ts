import { defineConfig } from 'vite';
import pages from '../../vite.config.ts';

// The community page is built separately, so that shared code does not split the poll page into more chunks.
export default defineConfig({
  ...pages,
  build: {
    ...pages.build,
    emptyOutDir: false,
    rolldownOptions: {
      input: { estate: 'estate.html' },
      output: {
        // The first screen's code compresses better as one file.
        codeSplitting: { groups: [{ name: 'main', tags: ['$initial'] }] },
        chunkFileNames: 'assets/estate-[name]-[hash].js',
        assetFileNames: ({ names }) =>
          `assets/${names.includes('estate.css') ? '[name]' : 'estate-base'}-[hash][extname]`,
      },
    },
  },
});
