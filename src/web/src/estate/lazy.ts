import { defineAsyncComponent, type Component } from 'vue';
import LoadFailed from './parts/LoadFailed.vue';
import type { Loader } from './registry.ts';

const made = new Map<Loader, Component>();

/** The component of a loader, the same one each time. */
export function toComponent(loader: Loader): Component {
  const component = made.get(loader) ?? defineAsyncComponent({ loader, errorComponent: LoadFailed });
  made.set(loader, component);
  return component;
}
