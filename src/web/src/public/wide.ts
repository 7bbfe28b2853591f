import { ref } from 'vue';

/** The breakpoint must match wide.css. */
const query = matchMedia('screen and (min-width: 900px)');

/** Whether the screen has room for two columns. */
export const isWide = ref(query.matches);

query.addEventListener('change', () => (isWide.value = query.matches));
