import '../crypto/old-browsers.ts';
import { createApp, type Component } from 'vue';
import App from './App.vue';
import '../base/tokens.css';
import '../guide/guide.css';
import './credentials.css';

createApp(App as Component).mount('#app');
